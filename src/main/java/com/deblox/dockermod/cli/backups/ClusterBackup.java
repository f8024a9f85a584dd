package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.nodes.ClusterSettings;
import com.deblox.dockermod.cli.output.CliJson;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The file {@code cluster.json}: what a cluster has beside the archives of its projects.
 * It has all secrets, so it exists only in memory and in the repository.
 */
public record ClusterBackup(JsonNode json) {

	private static final int FORMAT = 1;

	/**
	 * Asks the cluster.
	 * @param folder has the settings of this host
	 * @param subjects what a restore brings back
	 */
	static ClusterBackup collect(DockerModCommand command, Path folder, Collection<BackupSubject> subjects)
			throws IOException {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", FORMAT);
		json.set("state", new NightlyRoutes(command).ask("POST", NightlyRoutes.path("export"), null));
		subjects.stream().map(BackupSubject::toJson).forEach(json.putArray("subjects")::add);
		ingressHostsOf(command).forEach(json.putArray("ingressHosts")::add);
		command.node()
			.get(DockerPath.of("cluster", "nodes"))
			.path("nodes")
			.valueStream()
			.map((node) -> CliJson.text(node, "dockerInstance"))
			.forEach(json.putArray("hosts")::add);
		containersOf(command).forEach(json.putObject("containers")::put);
		networksOf(command).values().forEach(json.putArray("networks")::add);
		if (Files.isReadable(folder.resolve("cluster.yaml"))) {
			ClusterSettings settings = ClusterSettings.read(folder.resolve("cluster.yaml"));
			json.put("name", settings.cluster()).put("port", settings.port()).put("memberPort", settings.memberPort());
		}
		if (Files.isReadable(folder.resolve("application.yaml"))) {
			json.put("settings",
					new String(Files.readAllBytes(folder.resolve("application.yaml")), StandardCharsets.UTF_8));
		}
		return new ClusterBackup(json);
	}

	/** Returns the image of each running container outside projects, by its name. */
	static Map<String, String> containersOf(DockerModCommand command) {
		Map<String, String> images = new TreeMap<>();
		// a name with more parts is that of a link
		command.node()
			.get(DockerPath.of("containers", "json"))
			.valueStream()
			.filter((row) -> Stream
				.of(Labels.PROJECT, Labels.BUILDER, Labels.HELPER, Labels.MOVE, Labels.FILES, Labels.INGRESS,
						Labels.RUNS_NODE)
				.noneMatch(row.path("Labels")::has))
			.forEach((row) -> CliJson.texts(row, "Names")
				.stream()
				.min(Comparator.comparingInt((name) -> name.split("/", -1).length))
				.ifPresent((name) -> images.put(name.replaceFirst(".*/", ""), CliJson.text(row, "Image"))));
		return images;
	}

	static List<String> ingressHostsOf(DockerModCommand command) {
		return command.node().get(DockerPath.of("cluster", "ingress")).path("hosts").findValuesAsString("name");
	}

	/**
	 * Returns the create requests of the bridge networks outside projects, by their
	 * names. Their subnets are left out, because fewer hosts could not have them all.
	 */
	static Map<String, JsonNode> networksOf(DockerModCommand command) {
		Map<String, JsonNode> networks = new TreeMap<>();
		for (JsonNode network : command.node().get(DockerPath.of("networks").withFilter("type", List.of("custom")))) {
			JsonNode labels = network.path("Labels");
			boolean spans = labels.has(Labels.OVERLAY);
			if ((spans || CliJson.text(network, "Driver").equals("bridge"))
					&& Stream.of(Labels.PROJECT, Labels.BUILDER, Labels.HELPER).noneMatch(labels::has)) {
				// a name that several hosts have can be listed as node/name
				String name = CliJson.text(network, "Name").replaceFirst(".*/", "");
				ObjectNode spec = ((ObjectNode) network)
					.retain("Internal", "Attachable", "EnableIPv6", "Options", "Labels")
					.put("Name", name);
				spec.withObjectProperty("Labels")
					.properties()
					.removeIf((label) -> label.getKey().startsWith("dockermod.")
							&& !List.of(Caller.OWNER, Labels.PLACEMENT).contains(label.getKey()));
				if (spans) {
					spec.without("Options").withObjectProperty("Labels").put(Labels.PLACEMENT, "spread");
				}
				networks.put(name, spec);
			}
		}
		return networks;
	}

	static ClusterBackup read(Repository repository, StoredBackup backup) {
		try (InputStream file = repository.open(backup)) {
			JsonNode json = DockerFormat.readLeniently(file.readAllBytes());
			if (json.path("format").asInt(0) != FORMAT) {
				throw new IOException("This version of DockerMod cannot read the backup " + backup.shortId()
						+ " of the cluster: install the version that made it");
			}
			return new ClusterBackup(json);
		}
		catch (IOException ex) {
			throw Repository.failure(ex);
		}
	}

	List<BackupSubject> subjects() {
		return BackupSubject.allOf(CliJson.printableCopy(this.json.path("subjects")));
	}

	/**
	 * Finds the volumes and containers of the hosts that a later backup no longer has.
	 * The nodes themselves miss only projects.
	 * @param present what the cluster has now, on whichever host
	 */
	Stream<BackupSubject> lostWithHosts(ClusterBackup later, List<BackupSubject> present) {
		return subjects().stream()
			.filter((one) -> !one.isProject() && hosts().contains(one.from()) && !later.hosts().contains(one.from()))
			.filter((one) -> countNamesakes(one, present) < countNamesakes(one, subjects()));
	}

	private static long countNamesakes(BackupSubject subject, List<BackupSubject> all) {
		return all.stream()
			.filter((one) -> one.kind().equals(subject.kind()) && one.name().equals(subject.name()))
			.count();
	}

	List<String> hosts() {
		return CliJson.texts(this.json, "hosts");
	}

	/** Finds the value of a project's secret, if it has one of some versions. */
	Optional<byte[]> findSecret(String name, List<String> versions) {
		return DockerFormat.texts(this.json.at("/state/maps/compose-secrets"))
			.stream()
			.map((text) -> DockerFormat.readLeniently(text.getBytes(StandardCharsets.UTF_8)))
			.filter((secret) -> versions.contains(CliJson.text(secret, "id"))
					&& CliJson.text(secret.path("name"), "name").equals(name))
			.map((secret) -> Base64.getDecoder().decode(secret.path("data").asString("")))
			.filter((value) -> value.length > 0)
			.findFirst();
	}

	/** Returns the lines of the file {@code secret}. A node alone can have none. */
	public List<String> secrets() {
		return DockerFormat.texts(this.json.at("/state/credentials/secrets"));
	}

	public List<String> tokens() {
		return DockerFormat.texts(this.json.at("/state/credentials/tokens"));
	}

	public String limitsYaml() {
		DumperOptions options = new DumperOptions();
		options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
		JsonNode limits = this.json.at("/state/limits");
		return "# The limits of users and groups, from the backup of the cluster: see docs/users.md.\n"
				+ (limits.isEmpty() ? "" : new Yaml(options).dump(
						Map.of("dockermod", Map.of("limits", JsonMapper.shared().treeToValue(limits, Object.class)))));
	}

	/** Never shows the secrets. */
	@Override
	public String toString() {
		return "ClusterBackup";
	}

}
