package com.deblox.dockermod.base.formats;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import tools.jackson.databind.JsonNode;

/**
 * Compares two outputs of {@code docker compose config} that two machines have made. It
 * leaves out the settings that versions of compose print in different ways, and the paths
 * that depend on the folder.
 */
public final class ModelDigest {

	private static final List<String> WHOLE = List.of("image", "command", "entrypoint", "environment", "labels", "user",
			"hostname", "working_dir", "container_name", "network_mode", "restart", "healthcheck/test",
			"deploy/replicas");

	private ModelDigest() {
	}

	/**
	 * Returns the text of each setting that has one, by names such as
	 * {@code web.environment}.
	 */
	public static Map<String, String> settings(JsonNode model) {
		Map<String, String> settings = new TreeMap<>();
		model.path("services").forEachEntry((name, service) -> {
			settings.put(name, name);
			WHOLE.forEach((key) -> settings.put(name + "." + key.replace('/', '.'), text(service.at("/" + key))));
			settings.put(name + ".ports",
					sorted(service.path("ports")
						.valueStream()
						.map((port) -> text(port.path("published")) + ":" + text(port.path("target")))));
			settings.put(name + ".volumes",
					sorted(service.path("volumes")
						.valueStream()
						.map((mount) -> text(model.path("volumes").path(text(mount.path("source"))).path("name")) + ":"
								+ text(mount.path("target")).replaceFirst("/+$", ""))));
		});
		settings.values().removeIf(String::isEmpty);
		return settings;
	}

	private static String text(JsonNode value) {
		if (value.isObject()) {
			return sorted(value.propertyStream()
				.filter((entry) -> !entry.getValue().isNull())
				.map((entry) -> entry.getKey() + "=" + text(entry.getValue())));
		}
		return value.isArray() ? value.valueStream().map(ModelDigest::text).collect(Collectors.joining("\0"))
				: value.isNull() ? "" : value.asString("");
	}

	private static String sorted(Stream<String> texts) {
		return texts.sorted().distinct().collect(Collectors.joining("\0"));
	}

	/**
	 * Returns the digest of a setting.
	 * @param folder the project's folder on that machine, which {@code $PWD} can have put
	 * into it
	 */
	public static String of(String setting, String folder) {
		return Sha256.hex(setting).substring(0, 12) + " " + Sha256.hex(setting.replace(folder, "")).substring(0, 12);
	}

	/**
	 * Returns the names of the settings that differ from the digests of another machine.
	 */
	public static List<String> differences(Map<String, String> settings, String folder, JsonNode digests) {
		return Stream.concat(settings.keySet().stream(), digests.propertyNames().stream())
			.distinct()
			.filter((name) -> Stream.of(of(settings.getOrDefault(name, ""), folder).split(" ", -1))
				.noneMatch(digests.path(name).asString("")::contains))
			.toList();
	}

}
