package com.deblox.dockermod.core.provisioning;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives a node the volumes that hosts share, such as those on a network file system,
 * before a container there uses them. Without this, the daemon would create an empty
 * volume on its own disk.
 */
public record VolumeSupply(ResourceIndex resources, FanOut fanOut, OperationDeadlines deadlines) {

	/** The driver of a volume may have to contact a server. */
	private static final Duration CREATE_TIME = Duration.ofSeconds(30);

	/**
	 * Creates the shared volumes of an order on a node that lacks them.
	 * @throws EngineException if no node that has such a volume answers, or the daemon
	 * cannot create it
	 */
	void ensure(CreateOrder order, NodeName node) {
		for (String volume : order.volumes()) {
			Set<NodeName> holders = this.resources.nodes(ResourceEntry.Kind.VOLUME, volume, order.caller());
			if (!holders.contains(node) && this.resources.storage(volume, holders).kind() != VolumeStorage.Kind.HOST) {
				create(spec(find(volume, List.copyOf(holders), order.context())), node, order.context());
			}
		}
	}

	/**
	 * Turns an inspected volume into a create spec for another daemon.
	 */
	public static ObjectNode spec(JsonNode shown) {
		VolumeDetails volume = new VolumeDetails(shown);
		ObjectNode spec = JsonNodeFactory.instance.objectNode();
		spec.set("Name", shown.path("Name"));
		spec.set("Driver", shown.path("Driver"));
		spec.set("DriverOpts", volume.options());
		spec.set("Labels", volume.labels());
		return spec;
	}

	/**
	 * The options can contain passwords, so they are not in the index, and come from a
	 * daemon.
	 */
	private JsonNode find(String volume, List<NodeName> holders, RequestContext context) {
		EngineRequest inspect = EngineRequest.of("GET", DockerPath.of("volumes", volume), context.privileged(),
				this.deadlines.quick());
		return this.fanOut.askNames(holders, inspect)
			.stream()
			.map(NodeResponse::json)
			.filter(Objects::nonNull)
			.findFirst()
			.orElseThrow(() -> new EngineException(ErrorCode.NOT_ALL_ASKED, holders.getFirst(),
					"The volume " + volume + " is on " + holders + ", and no daemon there answers"));
	}

	private void create(ObjectNode spec, NodeName node, RequestContext context) {
		EngineRequest create = EngineRequest
			// the user may use the volume: the index has shown that
			.of("POST", DockerPath.of("volumes", "create"), context.privileged(), Deadline.in(CREATE_TIME))
			.withBody(spec.toString().getBytes(StandardCharsets.UTF_8));
		switch (this.fanOut.askOne(node, create)) {
			case NodeResponse.Failed failed -> throw failed.failure();
			case NodeResponse.Answered refused when refused.isError() ->
				throw new EngineException(ErrorCode.CONFLICT, node, "The volume " + new VolumeDetails(spec).exactName()
						+ " is not on " + node + ", and cannot be made there: " + refused.errorMessage());
			case NodeResponse.Answered _ -> {
			}
		}
	}

}
