package com.deblox.dockermod.base.settings;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Generates the settings reference, and the list of the settings' names, from the build's
 * metadata.
 */
final class SettingsPage {

	private static final Path DESCRIPTION = Path.of("target/classes/META-INF/spring-configuration-metadata.json");

	/** Title, and the beginnings of the names below it. */
	private static final Map<String, List<String>> GROUPS = new LinkedHashMap<>();

	static {
		GROUPS.put("Where clients are served", List.of("server.address", "server.port", "dockermod.socket"));
		GROUPS.put("This node", List.of("dockermod.node.", "dockermod.templates"));
		GROUPS.put("The Docker daemon of this host", List.of("dockermod.docker.", "dockermod.engine-patience"));
		GROUPS.put("The cluster", List.of("dockermod.cluster-address", "dockermod.join", "dockermod.members.",
				"dockermod.tracking-interval", "dockermod.lost-node-retention", "spring.hazelcast."));
		GROUPS.put("Secret and tokens", List.of("dockermod.security."));
		GROUPS.put("The web UI", List.of("dockermod.page.", "dockermod.history."));
		GROUPS.put("Users", List.of("dockermod.users.", "dockermod.limits.", "dockermod.builders."));
		GROUPS.put("Sign-in with a provider", List.of("dockermod.oidc."));
		GROUPS.put("TLS for clients", List.of("dockermod.tls.", "server.ssl."));
		GROUPS.put("Requests",
				List.of("dockermod.task-timeout", "dockermod.new-container-timeout", "dockermod.max-instances"));
		GROUPS.put("Deploys", List.of("dockermod.compose."));
		GROUPS.put("Backups", List.of("dockermod.backups."));
		GROUPS.put("Placement", List.of("dockermod.placement."));
		GROUPS.put("Failover", List.of("dockermod.restart."));
		GROUPS.put("Updates", List.of("dockermod.update."));
		GROUPS.put("The bus", List.of("dockermod.bus."));
		GROUPS.put("The webhook", List.of("dockermod.webhook."));
		GROUPS.put("Logs", List.of("logging.", "dockermod.audit.", "dockermod.kept-logs."));
		GROUPS.put("Traces", List.of("management.opentelemetry.", "management.tracing."));
		GROUPS.put("Health and metrics", List.of("management."));
		GROUPS.put("More", List.of(""));
	}

	private static final Map<String, String> TYPES = Map.of("java.lang.Integer", "number", "java.lang.Double", "number",
			"java.time.Duration", "time", "java.nio.file.Path", "path", "java.lang.Boolean", "`true` or `false`",
			"java.net.URI", "address", "org.springframework.util.unit.DataSize", "size");

	private final Map<String, JsonNode> settings = new TreeMap<>();

	SettingsPage() {
		for (JsonNode property : new JsonMapper().readTree(DESCRIPTION).path("properties")) {
			this.settings.put(name(property), property);
		}
		for (JsonNode property : new JsonMapper().readTree(Path.of("src/test/resources/settings/spring.json"))) {
			this.settings.put(name(property), property);
		}
	}

	private static String name(JsonNode property) {
		return property.path("name").asString() + (isMap(property) ? ".*" : "");
	}

	private static boolean isMap(JsonNode property) {
		return property.path("type").asString("").startsWith("java.util.Map");
	}

	/** The names that begin with {@code dockermod}, one a line. */
	String names() {
		return String.join("\n",
				this.settings.keySet().stream().filter((name) -> name.startsWith("dockermod.")).toList()) + "\n";
	}

	Map<String, JsonNode> settings() {
		return this.settings;
	}

	String text() {
		StringBuilder text = new StringBuilder(HEAD);
		List<String> left = new ArrayList<>(this.settings.keySet());
		GROUPS.forEach((title, beginnings) -> {
			List<String> rows = beginnings.stream()
				.flatMap((beginning) -> left.stream().filter((name) -> name.startsWith(beginning)))
				.distinct()
				.toList();
			left.removeAll(rows);
			if (!rows.isEmpty()) {
				text.append("\n## ")
					.append(title)
					.append("\n\n| setting | type | default | meaning |\n|---|---|---|---|\n");
				rows.forEach((name) -> text.append(row(name, Objects.requireNonNull(this.settings.get(name)))));
			}
		});
		return text.toString();
	}

	private static String row(String name, JsonNode property) {
		String value = property.path("defaultValue").asString("");
		String variable = name.replace("-", "").replace('.', '_').toUpperCase(Locale.ROOT).replace("*", "NAME");
		return "| `" + name + "`<br>`" + variable + "` | " + type(property) + " | "
				+ (value.isEmpty() ? "" : "`" + value + "`") + " | " + described(property) + " |\n";
	}

	private static String type(JsonNode property) {
		String type = property.path("type").asString("");
		return isMap(property) || type.startsWith("java.util.List") ? "texts" : TYPES.getOrDefault(type, "text");
	}

	private static String described(JsonNode property) {
		String text = property.path("description")
			.asString("")
			.replaceAll("\\{@code ([^}]*)}", "`$1`")
			.replace("|", "\\|");
		return text.substring(0, 1).toUpperCase(Locale.ROOT) + text.substring(1) + (text.endsWith(".") ? "" : ".");
	}

	private static final String HEAD = """
			# Settings

			All settings are optional. A node reads them from these places. If a setting has several values, the first place wins:

			1. the command line: `--dockermod.task-timeout=5s`, and the [options of DockerMod 1](compare.md#from-dockermod-1)
			2. Java's system properties (`-D`), then environment variables. The table shows their names below the names of the settings
			3. DockerMod 1's `conf.json`, if `-conf` names it
			4. `config/application.yaml`, then `application.yaml`, in the working directory of the node (with the package: `/etc/dockermod`)
			5. `limits.yaml` and `cluster.yaml` in that directory. The package writes the first, and `dockermod cluster create` and `join` the second
			6. the defaults

			`hazelcast.yaml`, Hazelcast's own configuration file, can also define how the nodes find each other.

			A time is a number with a unit: `500ms`, `10s`, `5m`, `2h`, `1d`. Relative paths begin at the working directory of the node.

			If a setting is wrong, the node does not start. The last line of its log names the setting, its value and the allowed values, and the exit status is 78,
			so a service manager does not try again. The same happens with an unknown name that begins with `dockermod.`. The node refuses an unknown environment variable
			only if its name is almost that of a setting, because other variables may belong to other programs. If a port is in use, or the host does not have the address,
			the exit status is 1, because this can change.

			A test makes this page from the descriptions in the code.
			""";

}
