package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * This host's engine as a reader sees it: only the containers of one compose project
 * exist, with their logs. A reader sees no more of a container than a viewer.
 *
 * @param viewer this host's engine as a viewer sees it
 */
record ReaderEngine(UserObjects objects, Engine viewer) implements Engine {

	@Override
	public EngineResponse execute(EngineRequest sent) {
		EngineRequest request = UserRequests.check(sent);
		UnaryOperator<String> find = (reference) -> container(reference, request);
		Engine daemon = this.objects.engine();
		return switch (request.operation().name()) {
			case "GET /_ping", "GET /version", "GET /events" -> this.viewer.execute(request);
			case "GET /info" -> new UserLists(this.objects).info(request,
					() -> this.objects.labelled(Labels.PROJECT, project(request), request)
						.stream()
						.filter((row) -> isShared(row, request))
						.map(ContainerSummary::new)
						.toList());
			case "GET /containers/json" ->
				new UserLists(this.objects).select(this.viewer.execute(DockerFilters.of(request)
					.replace("since", (reference) -> List.of(find.apply(reference)))
					.replace("before", (reference) -> List.of(find.apply(reference)))
					.add("label", Labels.PROJECT + "=" + project(request))
					.write()), (row) -> isShared(row, request));
			case "GET /containers/{id}/json" -> this.viewer.execute(UserRequests.withIds(request, find));
			default -> daemon.execute(UserRequests.withIds(request, find));
		};
	}

	private static String project(EngineRequest request) {
		return Objects.requireNonNull(request.caller().share()).project();
	}

	private boolean isShared(JsonNode row, EngineRequest request) {
		ContainerSummary container = new ContainerSummary(row);
		return request.caller().sees(this.objects.owners().ownerOf(container.id()), projectIn(container.labels()));
	}

	/** Compose also writes the project into the images that it builds, but no hash. */
	private static @Nullable String projectIn(JsonNode labels) {
		return labels.has(Labels.CONFIG_HASH) ? labels.path(Labels.PROJECT).asString(null) : null;
	}

	private String container(String reference, EngineRequest request) {
		JsonNode inspected = this.objects.get(DockerPath.of("containers", reference, "json"), request);
		if (inspected == null || !request.caller()
			.sees(this.objects.owners().remember(inspected), projectIn(new ContainerDetails(inspected).labels()))) {
			throw UserRefusals.noContainer(reference);
		}
		return new ContainerDetails(inspected).id();
	}

}
