package com.deblox.dockermod.features.helpers;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One host, as a move or a backup uses it. Each method waits for the daemon, and throws a
 * {@link DaemonError} if the daemon refuses.
 *
 * @param check throws if a long wait for this host must be aborted
 */
public record DataHost(NodeName name, EngineClient client, Runnable check) {

	public JsonNode get(String... path) {
		return this.client.get(DockerPath.of(path));
	}

	/** Deletes an object, unless it is gone already. */
	public void delete(String... path) {
		this.client.executeIfFound("DELETE", DockerPath.of(path));
	}

	/** Asks the node of this host, and not its daemon. */
	public JsonNode ask(String verb, @Nullable Object body) {
		return this.client.post(DockerPath.of("host", "move", verb),
				(body != null) ? JsonMapper.shared().valueToTree(body) : null);
	}

	public List<ContainerSummary> listContainers() {
		return withVerifiedOwners(this.client.list());
	}

	public List<ContainerSummary> listContainers(String filter, String value) {
		return withVerifiedOwners(this.client.list(filter, value));
	}

	/**
	 * Verifies the owner of each container that has an owner label or a reserved name,
	 * and writes the result into its label.
	 */
	private List<ContainerSummary> withVerifiedOwners(List<ContainerSummary> rows) {
		List<ContainerSummary> verified = new ArrayList<>();
		for (ContainerSummary row : rows) {
			if (!row.label(Caller.OWNER).isEmpty() || Provenance.isReserved(row.name())) {
				ContainerDetails inspected = this.client.find(row.id());
				if (inspected == null) {
					continue;
				}
				row.json().withObjectProperty("Labels").put(Caller.OWNER, inspected.owner());
			}
			verified.add(row);
		}
		return verified;
	}

	public List<VolumeDetails> listVolumes() {
		return VolumeDetails.allOf(get("volumes"));
	}

	/** Lists the networks or images with a label. */
	public JsonNode list(DockerPath path, String label) {
		return this.client.get(path.withFilter("label", List.of(label)));
	}

	/** Sends a request whose body or response is a stream. The caller closes it. */
	EngineResponse stream(DockerPath path, @Nullable JsonNode body, StreamOptions streaming) {
		return EngineClient.of(this.client.engine(), this.client.context(), () -> Deadline.in(HelperCommand.SILENCE))
			.stream("POST", path, body, streaming);
	}

	/**
	 * Returns the owner of an object, or an empty string for the administrators. A listed
	 * container must come from this class, which has verified its owner label.
	 */
	public static String owner(DockerObject object) {
		return (object instanceof ContainerDetails container) ? container.owner() : object.label(Caller.OWNER);
	}

	public static EngineException refusedStep(NodeName node, DaemonError cause) {
		return new EngineException(ErrorCode.CONFLICT, node, "A Docker engine refused a step: " + cause.getMessage(),
				cause);
	}

	public static EngineException refusal(String message) {
		return new EngineException(ErrorCode.CONFLICT, null, message);
	}

}
