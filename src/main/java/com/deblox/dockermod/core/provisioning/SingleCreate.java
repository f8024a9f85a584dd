package com.deblox.dockermod.core.provisioning;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PlacementRules;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.NameClaims;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates one container on one node: provides its image and networks, claims its name,
 * sends the create to the daemon, and adds the container to the index.
 */
public final class SingleCreate {

	private static final Logger logger = LoggerFactory.getLogger(SingleCreate.class);

	private final FanOut fanOut;

	private final NameClaims names;

	private final ContainerIndex index;

	private final OperationDeadlines deadlines;

	private final VolumeSupply volumes;

	public SingleCreate(FanOut fanOut, NameClaims names, ContainerIndex index, OperationDeadlines deadlines,
			VolumeSupply volumes) {
		this.fanOut = fanOut;
		this.names = names;
		this.index = index;
		this.deadlines = deadlines;
		this.volumes = volumes;
	}

	/** Whether the node was unavailable, so that the create certainly did not happen. */
	static boolean isUnavailable(NodeResponse response) {
		return response instanceof NodeResponse.Failed failed && switch (failed.failure().errorCode()) {
			case NODE_LOST, ENGINE_DOWN, BUSY -> true;
			default -> false;
		};
	}

	/**
	 * Creates the container.
	 * @param name the name, or {@code null} if the daemon chooses one
	 * @param permit closed as soon as the daemon has answered, so that the next create
	 * does not wait for the index
	 */
	NodeResponse create(SharedOrder shared, @Nullable String name, NodeName node, PermitPool.Permit permit) {
		CreateOrder order = shared.order();
		try {
			NodeResponse missing = shared.images().ensure(node);
			if (missing != null) {
				return missing;
			}
			// before the name is claimed: a malformed spec must not block the name
			byte[] spec = shared.images().named(shared.spec(), node);
			shared.networks().ensure(node);
			List<String> warnings = shared.networks().findSeparate(node);
			this.volumes.ensure(order, node);
			NameClaims.Claimed claimed = (name != null) ? this.names.claim(name,
					new NameClaims.Claimant(node, order.project(), shared.home()), order.context(), shared.isPatient())
					: null;
			NodeResponse response = this.fanOut.askOne(node,
					EngineRequest
						.of("POST",
								DockerPath.of("containers", "create")
									.with("name", name)
									.with("platform", order.platform())
									.withVersion(order.version()),
								order.context(),
								shared.isPatient() ? this.deadlines.waiting() : this.deadlines.create())
						.withBody(spec));
			permit.close();
			publishQuietly(shared, name, claimed, response);
			return new UserOrders.Prepared(order, warnings).warn(response);
		}
		catch (EngineException ex) {
			return new NodeResponse.Failed(node, ex);
		}
		catch (RuntimeException ex) {
			return new NodeResponse.Failed(node,
					new EngineException(ErrorCode.INTERNAL, node, "The create on " + node + " failed", ex));
		}
	}

	/**
	 * Checks whether a container could have its name on a node.
	 * @throws EngineException as the create, if it could not
	 */
	void check(SharedOrder shared, @Nullable String name, NodeName node) {
		if (name != null) {
			this.names.check(name, new NameClaims.Claimant(node, shared.order().project(), shared.home()),
					shared.order().context());
		}
	}

	/**
	 * The shared maps can be out of reach for a moment. The container exists
	 * nevertheless, its node adds it to the index, and a claim of a name expires by
	 * itself.
	 */
	private void publishQuietly(SharedOrder shared, @Nullable String name, NameClaims.@Nullable Claimed claimed,
			NodeResponse response) {
		try {
			publish(shared, name, claimed, response);
		}
		catch (HazelcastException | HazelcastInstanceNotActiveException ex) {
			logger.warn("The answer of {} to a create is not in the shared maps yet: {}", response.node(),
					ex.toString());
		}
	}

	/** Adds a created container to the index, or releases the name of a failed one. */
	private void publish(SharedOrder shared, @Nullable String name, NameClaims.@Nullable Claimed claimed,
			NodeResponse response) {
		if (response instanceof NodeResponse.Answered created && created.status() == 201) {
			String id = idOf(created);
			CreateOrder order = shared.order();
			this.index.add(new ContainerEntry(id, created.node(), (name != null) ? List.of(name) : List.of(),
					order.request().image(), "created", null, null, 0, shared.labels(), 0,
					List.copyOf(order.networks()), List.copyOf(order.files())));
			if (claimed != null) {
				this.names.confirm(claimed, created.node(), id);
			}
		}
		else if (claimed != null && !mayHaveHappened(response)) {
			this.names.release(claimed);
		}
	}

	private static String idOf(NodeResponse.Answered created) {
		try {
			return DockerObject.of(JsonMapper.shared().readTree(created.body())).id();
		}
		catch (JacksonException ex) {
			throw EngineException.brokeOff(created.node(), ex);
		}
	}

	private static boolean mayHaveHappened(NodeResponse response) {
		return response instanceof NodeResponse.Failed failed && failed.failure().errorCode().mayHaveHappened();
	}

	/**
	 * The parts that all containers of one order share. Thread-safe.
	 */
	static final class SharedOrder {

		private final CreateOrder order;

		private final ImageSupply images;

		private final NetworkSupply.ForOrder networks;

		private final @Nullable NodeName home;

		private final DaemonPings pings;

		private byte @Nullable [] spec;

		/**
		 * Takes the home of the compose project, or {@code null} if there is no project.
		 */
		SharedOrder(CreateOrder order, ImageSupply images, NetworkSupply.ForOrder networks, @Nullable NodeName home,
				DaemonPings pings) {
			this.order = order;
			this.images = images;
			this.networks = networks;
			this.home = home;
			this.pings = pings;
		}

		@Nullable NodeName home() {
			return this.home;
		}

		/**
		 * Returns the labels that the index stores. An administrator can send the label
		 * of an image as the owner, so the container's own node adds the verified one.
		 */
		Map<String, String> labels() {
			Map<String, String> labels = new LinkedHashMap<>();
			for (Map.Entry<String, JsonNode> label : this.order.request().labels().properties()) {
				if (ContainerEntry.LABELS.contains(label.getKey())) {
					labels.put(label.getKey(), ContainerEntry.indexed(label.getValue().asString("")));
				}
			}
			String owner = labels.remove(Caller.OWNER);
			if (!this.order.caller().isAdmin()) {
				labels.put(Caller.OWNER, String.valueOf(this.order.caller().ownerOfNew(owner)));
			}
			if (this.home != null) {
				labels.put(Labels.HOME, this.home.value());
			}
			return Map.copyOf(labels);
		}

		CreateOrder order() {
			return this.order;
		}

		/** Whether the client waits for a slow daemon, as those of the Docker API do. */
		boolean isPatient() {
			return this.order.asked() != null;
		}

		ImageSupply images() {
			return this.images;
		}

		NetworkSupply.ForOrder networks() {
			return this.networks;
		}

		DaemonPings pings() {
			return this.pings;
		}

		/**
		 * Returns the create spec as the daemons get it, with the id of the request as a
		 * label. Written once, since the containers differ only in their names, which are
		 * not part of it.
		 */
		synchronized byte[] spec() {
			byte[] written = this.spec;
			if (written == null) {
				written = write();
				this.spec = written;
			}
			return written;
		}

		private byte[] write() {
			ObjectNode copy = this.order.spec().deepCopy();
			JsonNode labels = copy.get("Labels");
			if (labels != null && !labels.isNull() && !labels.isObject()) {
				throw new EngineException(ErrorCode.BAD_REQUEST, null, "Labels must be an object of texts");
			}
			ObjectNode labelled = (labels instanceof ObjectNode object) ? object : copy.putObject("Labels");
			PlacementRules.moveToLabels(copy);
			ReschedulePolicy.moveToLabels(copy);
			labelled.put(RequestId.LABEL, this.order.context().id().value());
			if (this.home != null) {
				labelled.put(Labels.HOME, this.home.value());
			}
			return JsonMapper.shared().writeValueAsBytes(copy);
		}

	}

}
