package com.deblox.dockermod.features.secrets;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.server.web.BadRequests;
import org.springframework.http.HttpStatus;
import tools.jackson.databind.JsonNode;

/**
 * Answers {@code docker secret}. There, the secret of one project has the name
 * {@code PROJECT/NAME}.
 */
public record SecretRoutes(NodeName self, Secrets secrets) {

	private static final int LONGEST_LABELS = 4096;

	/** Returns the handlers by the names of their operations. */
	public Map<String, Engine> handlers() {
		return Map.of("GET /secrets", this::list, "GET /secrets/**",
				(request) -> EngineResponse.json(this.self, describe(find(request))), "POST /secrets/create",
				(request) -> EngineResponse.json(this.self, HttpStatus.CREATED.value(),
						Map.of("ID", create(request).id())),
				"DELETE /secrets/**", this::remove);
	}

	private EngineResponse list(EngineRequest request) {
		return EngineResponse.json(this.self,
				this.secrets.list(null, null, request.context())
					.stream()
					.filter(filter(DockerFilters.of(request)))
					.map(SecretRoutes::describe)
					.toList());
	}

	private EngineResponse remove(EngineRequest request) {
		this.secrets.remove(find(request).name(), request.caller());
		return EngineResponse.of(this.self, HttpStatus.NO_CONTENT.value(), Map.of(), new byte[0]);
	}

	/**
	 * An administrator reaches the secret of a user only by its id, or by the first
	 * twelve digits of that.
	 */
	private Secret find(EngineRequest request) {
		String reference = request.path().segments().stream().skip(1).collect(Collectors.joining("/"));
		return this.secrets.list(null, null, request.context())
			.stream()
			.filter((one) -> (reference.length() >= DockerFormat.SHORT_ID && one.id().startsWith(reference))
					|| (one.name().toString().equals(reference) && one.name().equals(name(reference, request))))
			.findFirst()
			.orElseThrow(() -> Secrets.notFound(reference));
	}

	private SecretName name(String text, EngineRequest request) {
		int slash = text.indexOf('/');
		return this.secrets.name(null, text.substring(0, Math.max(0, slash)), text.substring(slash + 1),
				request.context());
	}

	private Secret create(EngineRequest request) {
		JsonNode spec = DockerFormat.readLeniently(request.body());
		SecretName name = name(spec.path("Name").asString(""), request);
		if (spec.hasNonNull("Driver") || spec.hasNonNull("Templating")
				|| spec.path("Labels").toString().length() > LONGEST_LABELS) {
			throw BadRequests
				.badRequest("A secret has no driver and no template here, and at most 4 KiB of labels: leave them out");
		}
		if (this.secrets.list(null, null, request.context()).stream().anyMatch((one) -> one.name().equals(name))) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The secret " + name + " exists already: change it with 'dockermod secret set'");
		}
		Map<String, String> labels = new TreeMap<>();
		spec.path("Labels").forEachEntry((key, value) -> labels.put(key, value.asString("")));
		return this.secrets.set(name, SecretsController.decode(spec, "Data"), labels, request.caller());
	}

	private static Predicate<Secret> filter(DockerFilters filters) {
		List<String> ids = filters.remove("id");
		List<String> prefixes = filters.remove("name");
		List<String> names = filters.remove("names");
		List<String> labels = filters.remove("label");
		if (!filters.names().isEmpty()) {
			throw BadRequests.badRequest("The filter " + BadRequests.shown(filters.names().getFirst())
					+ " is unknown: use id, label, name or names");
		}
		return (secret) -> (ids.isEmpty() || ids.stream().anyMatch(secret.id()::startsWith))
				&& (prefixes.isEmpty() || prefixes.stream().anyMatch(secret.name().toString()::startsWith))
				&& (names.isEmpty() || names.contains(secret.name().toString()))
				&& labelsOf(secret).entrySet()
					.stream()
					.flatMap((label) -> Stream.of(label.getKey(), label.getKey() + "=" + label.getValue()))
					.toList()
					.containsAll(labels);
	}

	private static Map<String, String> labelsOf(Secret secret) {
		Map<String, String> labels = new TreeMap<>(secret.labels());
		labels.compute(Caller.OWNER, (key, sent) -> ProjectName.labelOf(secret.name().owner()));
		return labels;
	}

	private static Map<String, Object> describe(Secret secret) {
		String time = Instant.ofEpochMilli(secret.created()).toString();
		return Map.of("ID", secret.id(), "Version", Map.of("Index", secret.created()), "CreatedAt", time, "UpdatedAt",
				time, "Spec", Map.of("Name", secret.name().toString(), "Labels", labelsOf(secret)));
	}

}
