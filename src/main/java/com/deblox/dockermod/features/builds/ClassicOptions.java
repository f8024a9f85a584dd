package com.deblox.dockermod.features.builds;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a {@code POST /build} into the options of BuildKit's own command,
 * {@code buildctl}. Options for the containers of the classic builder have no effect: the
 * limits of the builder apply.
 */
record ClassicOptions(EngineRequest request) {

	/**
	 * Returns the arguments of {@code buildctl build}.
	 * @throws EngineException if the user may not use a parameter
	 */
	List<String> arguments() {
		refuseWhatNeedsTheHost();
		List<String> options = new ArrayList<>(List.of("filename=" + dockerfile().replaceFirst(".*/", "")));
		Map.of("target", "target", "platform", "platform", "shmsize", "shm-size").forEach((parameter, option) -> {
			if (!List.of("", "0").contains(parameter(parameter))) {
				options.add(option + "=" + parameter(parameter));
			}
		});
		Map.of("buildargs", "build-arg:", "labels", "label:")
			.forEach((parameter, prefix) -> json(parameter(parameter), parameter).properties()
				.stream()
				.filter((entry) -> !entry.getValue().isNull())
				.forEach((entry) -> options.add(prefix + entry.getKey() + "=" + entry.getValue().asString(""))));
		String hosts = this.request.path()
			.values("extrahosts")
			.stream()
			.map((host) -> host.replaceFirst("[:=]", "="))
			.collect(Collectors.joining(","));
		Map.of("add-hosts=" + hosts, !hosts.isEmpty(), "no-cache=", this.request.flag("nocache"),
				"image-resolve-mode=pull", this.request.flag("pull"), "force-network-mode=none",
				parameter("networkmode").equals("none"))
			.forEach((option, isWanted) -> {
				if (isWanted) {
					options.add(option);
				}
			});
		String output = SolveRequest.UNCOMPRESSED.entrySet()
			.stream()
			.map((option) -> "," + option.getKey() + "=" + option.getValue())
			.collect(Collectors.joining("", "--output=type=image", ""));
		return Stream.concat(options.stream().map("--opt="::concat), Stream.of(output)).toList();
	}

	private void refuseWhatNeedsTheHost() {
		if (parameter("version").equals("2")) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"This docker command has an older BuildKit than builders need: set DOCKER_BUILDKIT=0, or install buildx");
		}
		if (!parameter("remote").isEmpty()) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					"The classic builder takes an address as its context only from administrators: use a folder, or buildx");
		}
		if (!List.of("", "default", "bridge", "none").contains(parameter("networkmode"))) {
			throw new EngineException(ErrorCode.FORBIDDEN, null, "The option --network " + parameter("networkmode")
					+ " (compose: build.network) is for administrators only: leave it out");
		}
	}

	/** Returns the environment for {@code builder.sh}. */
	List<String> environment() {
		ObjectNode config = JsonNodeFactory.instance.objectNode();
		ObjectNode logins = config.putObject("auths");
		for (Map.Entry<String, JsonNode> login : sentLogins().properties()) {
			String pair = login.getValue().path("username").asString("") + ":"
					+ login.getValue().path("password").asString("");
			logins.putObject(login.getKey())
				.put("auth", Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)))
				.put("identitytoken", login.getValue().path("identitytoken").asString(""));
		}
		return List.of("LOGINS=" + config, "DOCKERFILE_FOLDER=" + dockerfile().replaceFirst("[^/]*$", ""));
	}

	/** A daemon ignores a header that it cannot read. */
	private JsonNode sentLogins() {
		String header = Objects.requireNonNullElse(this.request.header("X-Registry-Config"), "");
		try {
			return JsonMapper.shared()
				.readTree(Base64.getUrlDecoder().decode(header.replace('+', '-').replace('/', '_')));
		}
		catch (IllegalArgumentException | JacksonException ex) {
			return MissingNode.getInstance();
		}
	}

	private String dockerfile() {
		String file = parameter("dockerfile").isEmpty() ? "Dockerfile" : parameter("dockerfile");
		if (("/" + file).contains("/../")) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The Dockerfile is outside the build context: name a file in it");
		}
		return file;
	}

	private String parameter(String name) {
		return Objects.requireNonNullElse(this.request.path().parameter(name), "");
	}

	private static JsonNode json(String text, String name) {
		try {
			return JsonMapper.shared().readTree(text);
		}
		catch (JacksonException ex) {
			// the cause would quote a build argument
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"The parameter " + name + " is not JSON: use an object of texts");
		}
	}

}
