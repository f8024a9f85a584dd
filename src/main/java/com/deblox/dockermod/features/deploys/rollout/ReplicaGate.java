package com.deblox.dockermod.features.deploys.rollout;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.KernelMemory;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.LostReplicas;
import com.deblox.dockermod.features.deploys.plan.AnonymousVolumes;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Filters the requests of compose while it creates and starts some replicas of one
 * service. Compose sees none of the service's containers, and so changes none. Each new
 * one gets the number and the anonymous volumes of the one that it replaces, and a
 * temporary name as in compose's own recreate. Thread-safe.
 */
final class ReplicaGate implements UnaryOperator<Engine> {

	private static final int NO_CONTENT = 204;

	private final Template template;

	private final Set<String> hidden;

	private final List<Slot> slots;

	private final List<Created> created = new CopyOnWriteArrayList<>();

	/** Runs before the first start. A later start repeats it only if it has failed. */
	private final SingletonSupplier<Boolean> preparation;

	private volatile boolean isPrepared;

	/**
	 * Creates the gate for one call of compose.
	 * @param hidden the ids of the containers that compose must not see
	 * @param slots the places of the new replicas, which compose counts from 1
	 * @param beforeStart runs when all are created, and none has started
	 */
	ReplicaGate(Template template, Set<String> hidden, List<Slot> slots, Consumer<List<Created>> beforeStart) {
		this.template = template;
		this.hidden = hidden;
		this.slots = slots;
		this.preparation = SingletonSupplier.of(() -> {
			beforeStart.accept(created());
			return true;
		});
	}

	List<Created> created() {
		return List.copyOf(this.created);
	}

	/** Whether only the start of the replicas was left. */
	boolean isPrepared() {
		return this.isPrepared;
	}

	@Override
	public Engine apply(Engine next) {
		return (request) -> switch (request.operation().name()) {
			case "GET /containers/json" -> hide(next.execute(request));
			case "POST /containers/create" -> create(request, next);
			case "POST /containers/{id}/start" -> start(request, next);
			default -> next.execute(request);
		};
	}

	private EngineResponse hide(EngineResponse list) {
		if (list.isError()) {
			return list;
		}
		ArrayNode rows = JsonMapper.shared().readValue(list.takeBody(), ArrayNode.class);
		rows.removeIf((row) -> this.hidden.contains(new ContainerSummary(row).id()));
		return list.withBody(JsonMapper.shared().writeValueAsBytes(rows));
	}

	/**
	 * Compose runs {@code pre_start} in a container that is no replica, and can have
	 * another image.
	 */
	static EngineResponse createForPreStart(EngineRequest request, ObjectNode spec, Engine next) {
		spec.withObjectProperty("HostConfig").put("OomScoreAdj", KernelMemory.DIES_FIRST);
		return next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		ObjectNode spec = JsonMapper.shared().readValue(request.body(), ObjectNode.class);
		ObjectNode labels = spec.withObjectProperty("Labels");
		if (!labels.has(Labels.NUMBER)) {
			return createForPreStart(request, spec, next);
		}
		int index = labels.path(Labels.NUMBER).asInt(0) - 1;
		if (index < 0 || index >= this.slots.size()) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"Somebody else changes the containers of the project at the same time: deploy it again");
		}
		Slot slot = this.slots.get(index);
		String given = Objects.toString(request.path().parameter("name"), "");
		String name = this.template.hasFixedName() ? given : given.replaceFirst("\\d+$", String.valueOf(slot.number()));
		labels.put(Labels.NUMBER, String.valueOf(slot.number()))

			// compose leaves out the dependencies if it starts one service alone
			.put(Labels.DEPENDS_ON, Dependency.toLabel(this.template.dependencies()));
		if (this.template.hash() != null) {
			labels.put(Labels.CONFIG_HASH, this.template.hash());
		}
		for (JsonNode endpoint : new CreateRequest(spec).endpoints()) {
			if (endpoint.path("Aliases") instanceof ArrayNode aliases) {
				aliases.removeIf((alias) -> alias.asString("").equals(given)).insert(0, name);
			}
		}
		AnonymousVolumes.restore(this.template.formerVolumes(), spec);
		ContainerDetails old = slot.old();
		if (old != null) {
			AnonymousVolumes.inherit(old, this.template.image().details(), spec);
			if (slot.stopsFirst()) {
				labels.put(Labels.COMPOSE_REPLACE, old.id());
			}
		}

		this.template.earlyChecks().accept(spec, old);
		String temporary = (old != null) ? old.id().substring(0, DockerFormat.SHORT_ID) + "_" + name : name;
		NodeResponse.Answered response = this.template.image()
			.create(request.withPath(request.path().without("name").with("name", temporary))
				.withHeader(LostReplicas.PLANNED, "1")
				.withContext(new RequestContext(request.caller(), new RequestId(this.template.deploy()))), spec, next);
		String id = response.createdId();
		if (id != null) {
			this.created.add(new Created(id, response.node(), name, old));
		}
		return response.toResponse();
	}

	private EngineResponse start(EngineRequest request, Engine next) {
		try {
			this.isPrepared = this.preparation.obtain();
		}
		catch (DaemonError ex) {
			throw new EngineException(ErrorCode.CONFLICT, null, ex.getMessage(), ex);
		}
		// with --no-start, compose would not copy the configs and secrets into them
		if (!this.template.starts() && !this.created.isEmpty()) {
			return EngineResponse.of(this.created.getFirst().host(), NO_CONTENT, Map.of(), new byte[0]);
		}
		return next.execute(request);
	}

	/**
	 * What all new replicas of a service have in common.
	 *
	 * @param deploy the request id of the deploy, which becomes a label
	 * @param image the image of the plan
	 * @param hash what a whole {@code compose up} expects, if that can differ: before
	 * 2.29.3, the hash covers the dependencies, which compose drops for a single service
	 * @param hasFixedName whether the service has {@code container_name}
	 * @param starts whether the daemon gets their starts
	 * @param earlyChecks gets each spec, and the replica that it replaces
	 */
	record Template(String deploy, List<Dependency> dependencies, PlannedImage image, @Nullable String hash,
			boolean hasFixedName, Map<String, Map<String, String>> formerVolumes, boolean starts,
			BiConsumer<ObjectNode, @Nullable ContainerDetails> earlyChecks) {

	}

	/**
	 * The place of one replica.
	 *
	 * @param old the container that has it now, or {@code null}
	 * @param stopsFirst whether that one stops before the new one starts, which can then
	 * have its address
	 */
	record Slot(int number, @Nullable ContainerDetails old, boolean stopsFirst) {

	}

	/**
	 * A new replica.
	 *
	 * @param name the name that it has, or gets from the old one
	 */
	record Created(String id, NodeName host, String name, @Nullable ContainerDetails old) {

	}

}
