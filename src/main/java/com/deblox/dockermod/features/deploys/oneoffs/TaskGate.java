package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.checks.TaskSettings;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Filters the requests of {@code compose run}, so that it creates one container with its
 * configs, does not start it, and changes nothing that exists.
 */
final class TaskGate implements UnaryOperator<Engine> {

	private static final int NO_CONTENT = 204;

	/** The labels that the placement and the rules for users' folders read. */
	private static final List<String> OF_CREATE = List.of("com.docker.swarm.constraints", "com.docker.swarm.affinities",
			"com.docker.swarm.whitelists", Labels.PROJECT + ".working_dir");

	/** Changes the spec, and returns the paths that it has made read-only. */
	private final Function<ObjectNode, List<String>> change;

	private volatile TaskContainers.@Nullable Created created;

	TaskGate(Function<ObjectNode, List<String>> change) {
		this.change = change;
	}

	Optional<TaskContainers.Created> created() {
		return Optional.ofNullable(this.created);
	}

	@Override
	public Engine apply(Engine next) {
		return (request) -> switch (request.operation().name()) {
			case "POST /containers/create" -> create(request, next);
			case "POST /containers/{id}/start" -> EngineResponse
				.of(new NodeName(created().orElseThrow().dockerInstance()), NO_CONTENT, Map.of(), new byte[0]);
			default -> {
				if (request.method().equals("DELETE")
						|| List.of("stop", "disconnect").contains(request.path().segments().getLast())) {
					throw new EngineException(ErrorCode.CONFLICT, null,
							"A network or a volume differs from the deployed files: deploy the project");
				}
				yield next.execute(request);
			}
		};
	}

	private EngineResponse create(EngineRequest request, Engine next) {
		ObjectNode spec = JsonMapper.shared().readValue(request.body(), ObjectNode.class);
		ObjectNode kept = spec.withObjectProperty("Labels").deepCopy();
		kept.properties()
			.removeIf((label) -> !OF_CREATE.contains(label.getKey()) && !TaskSettings.isPassedOn(label.getKey()));
		String hostname = new CreateRequest(spec).hostname();
		List<String> readOnly = this.change.apply(spec);
		spec.put("Hostname", hostname).withObjectProperty("Labels").setAll(kept);
		NodeResponse.Answered response = NodeResponse.Answered
			.of(next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec))));
		String id = response.createdId();
		if (id != null) {
			this.created = new TaskContainers.Created(id, response.node().value(), readOnly);
		}
		return response.toResponse();
	}

}
