package com.deblox.dockermod.cli.backups;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupChecksums;
import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.base.docker.TarReader;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.features.backups.save.HourlySplit;
import com.deblox.dockermod.features.backups.unpacked.RestoreReport;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A cluster of one host, which remembers what backups and restores do to it. The data of
 * a project is a text in its manifest.
 */
final class FakeBackupCluster implements AutoCloseable {

	final FakeNode node = new FakeNode();

	/** The data of each project, and of each copy. */
	final Map<String, String> projects = new ConcurrentSkipListMap<>();

	/** The projects whose backups and restores are refused. */
	final Set<String> refused = new CopyOnWriteArraySet<>();

	/** The projects whose archives lack data. */
	final Set<String> incomplete = new CopyOnWriteArraySet<>();

	/** The projects whose backups need a stop. */
	final Set<String> unlabelled = new CopyOnWriteArraySet<>();

	/** The content of each volume whose copy needs a stop, as in {@code shop_files}. */
	final Map<String, String> stopped = new ConcurrentSkipListMap<>();

	/** What the host has said of its setup and its hourly runs. */
	final List<String> setups = new CopyOnWriteArrayList<>();

	final Set<String> changing = new CopyOnWriteArraySet<>();

	final Set<String> withCommands = new CopyOnWriteArraySet<>();

	/** Further fields of each manifest. */
	final ObjectNode fields = JsonMapper.shared().createObjectNode();

	final List<String> networks = new CopyOnWriteArrayList<>();

	final List<String> ingressHosts = new CopyOnWriteArrayList<>();

	/** What has happened to the projects, as in {@code save shop}. */
	final List<String> steps = new CopyOnWriteArrayList<>();

	/** The error of each night, or an empty string. */
	final List<String> nights = new CopyOnWriteArrayList<>();

	final Set<String> restored = new CopyOnWriteArraySet<>();

	final Set<String> awaited = new CopyOnWriteArraySet<>();

	/** Sees each request, and says whether the node dies before it. */
	volatile Predicate<String> isDown = (request) -> false;

	volatile Supplier<Instant> time = () -> Instant.EPOCH;

	volatile String holder = "";

	volatile String secret = "";

	/** The hosts that it has given up. */
	final List<ClusterHosts.Loss> losses = new CopyOnWriteArrayList<>();

	/** The last backup of each replaced host that a run has reported. */
	final Map<String, Long> replacedWriters = new ConcurrentSkipListMap<>();

	/** Empty if it has never answered. */
	volatile String daemon;

	private final String host;

	volatile String id = "";

	private volatile String recoveryTime = "";

	FakeBackupCluster(String host) {
		this.host = host;
		this.daemon = "daemon-" + host;
		serveObjects();
		serveRecords();
		on("/cluster/backups",
				(call) -> call.method().equals("GET") ? Map.of("subjects", subjects(this.projects.keySet()), "changing",
						subjects(this.changing), "withCommands", subjects(this.withCommands)) : save(call));
		on("/cluster/backups/preview", (call) -> preview(call.text("project")));
		on("/cluster/backups/restore", this::restore);
		on("/cluster/backups/result", (call) -> this.steps
			.add((call.query("error").isEmpty() ? "confirm " : "miss ") + call.text("project")));
		on("/cluster/backups/copy", (call) -> {
			if (call.method().equals("DELETE") && this.projects.remove("try-1") != null) {
				this.steps.add("remove try-1");
			}
			return Map.of("name", "try-1");
		});
	}

	private void serveObjects() {
		on("/cluster/nodes", (call) -> Map.of("nodes", List.of(Map.of("dockerInstance", this.host, "state", "up"))));
		on("/containers/json", (call) -> List.of());
		on("/volumes", (call) -> Map.of());
		on("/networks",
				(call) -> this.networks.stream().map((name) -> Map.of("Name", name, "Driver", "bridge")).toList());
		on("/networks/create", (call) -> this.networks.add(call.text("Name")));
		on("/cluster/ingress", (call) -> Map.of("hosts",
				this.ingressHosts.stream().map((name) -> Map.of("name", name, "state", "serving")).toList()));
		on("/cluster/ingress/hosts", (call) -> {
			this.ingressHosts.removeAll(CliJson.texts(call.json(), "nodes"));
			return this.ingressHosts.addAll(CliJson.texts(call.json(), "nodes"));
		});
	}

	private void serveRecords() {
		on("/cluster/backups/nightly", (call) -> {
			if (call.method().equals("POST") && this.id.isEmpty()) {
				this.id = "of-" + this.host;
			}
			return Map.of("cluster", this.id, "dockerInstance", this.host, "restored", subjects(this.restored),
					"recovery", Map.of("at", this.recoveryTime, "awaited", subjects(this.awaited)), "clusterHosts",
					this.daemon.isEmpty() ? new ClusterHosts(Map.of(), List.of(), List.of())
							: new ClusterHosts(Map.of(this.host, this.daemon), List.of(this.daemon), this.losses));
		});
		on("/cluster/backups/lease", (call) -> {
			if (this.holder.isEmpty() || this.holder.equals(call.query("holder"))) {
				this.holder = call.query("release").isEmpty() ? call.query("holder") : "";
			}
			return Map.of("acquired", this.holder.equals(call.query("holder")), "holder", this.holder);
		});
		on("/cluster/backups/export", (call) -> Map.of("id", this.id, "secret", this.secret));
		on("/cluster/backups/import", (call) -> {
			if (call.query("preview").isEmpty()) {
				this.id = call.text("id");
				this.secret = call.text("secret");
			}
			return Map.of();
		});
		on("/cluster/backups/successors", (call) -> Map.of());
		on("/cluster/backups/report", this::report);
	}

	private Object report(Call call) {
		JsonNode report = call.json();
		if (report.has("recovery")) {
			this.recoveryTime = report.at("/recovery/at").asString();
			this.awaited.clear();
			this.awaited.addAll(report.findValuesAsString("name"));
		}
		else if (report.has("setup")) {
			this.setups.add(report.path("setup").toString());
		}
		else if (report.has("replaced")) {
			report.path("replaced").forEachEntry((name, time) -> this.replacedWriters.put(name, time.asLong()));
		}
		else if (!report.has("restore")) {
			this.nights.add(call.text("error"));
		}
		else if (report.path("worked").asBoolean()) {
			this.restored.add(report.at("/restore/name").asString());
			this.awaited.remove(report.at("/restore/name").asString());
		}
		return Map.of();
	}

	private List<String> stoppedOf(String project) {
		return this.stopped.keySet().stream().filter((volume) -> volume.startsWith(project + "_")).toList();
	}

	private Object preview(String project) {
		List<Object> stops = List.of(Map.of("stops", true, "stopped", List.of(project + "-db-1")));
		return stoppedOf(project).isEmpty() ? Map.of("nodes", this.unlabelled.contains(project) ? stops : List.of())
				: Map.of("nodes", stops, "split",
						new HourlySplit(stoppedOf(project), !this.unlabelled.contains(project), ""));
	}

	private Object save(Call call) throws IOException {
		String project = call.text("project");
		if (this.refused.contains(project)) {
			return new Refusal(project + " is refused");
		}
		this.steps.add("save " + project);
		ObjectNode manifest = JsonMapper.shared()
			.valueToTree(Map.of("format", 1, "kind", "project", "name", project, "dockerInstance", this.host, "project",
					Map.of(), "data", this.projects.getOrDefault(project, ""), "errors",
					this.incomplete.contains(project) ? List.of("A volume is missing") : List.of()));
		BackupManifest saved = new BackupManifest(manifest.put("time", this.time.get().toString()).setAll(this.fields));
		List<String> left = CliJson.texts(call.json(), "leave");
		BackupChecksums checksums = new BackupChecksums();
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		for (String volume : stoppedOf(project).stream().filter((one) -> !left.contains(one)).toList()) {
			saved.addVolume(volume, manifest.objectNode());
			archive.writeBytes(checksums.pass(BackupChecksums.file("volumes/" + volume + "/file",
					this.stopped.getOrDefault(volume, "").getBytes(StandardCharsets.UTF_8))));
		}
		if (!call.query("partial").isEmpty()) {
			saved.defer(left);
		}
		archive.writeBytes(checksums.end(manifest));
		return archive.toByteArray();
	}

	private Object restore(Call call) throws IOException {
		String tar = call.body();
		JsonNode manifest = CliJson.read(tar.substring(tar.indexOf('{'), tar.lastIndexOf('}') + 1));
		String project = CliJson.text(manifest, "name");
		if (this.refused.contains(project) || !call.query("node").equals(this.host)) {
			return new Refusal(project + " is refused");
		}
		boolean isCopy = !call.query("as").isEmpty();
		this.steps.add((isCopy ? "try " : "restore ") + project);
		this.projects.put(isCopy ? call.query("as") : project, CliJson.text(manifest, "data"));
		TarReader files = new TarReader(new ByteArrayInputStream(tar.getBytes(StandardCharsets.UTF_8)));
		for (TarArchiveEntry file = files.next(); file != null && !isCopy; file = files.next()) {
			if (file.getName().startsWith("volumes/")) {
				this.stopped.put(file.getName().split("/", -1)[1],
						new String(files.content().readAllBytes(), StandardCharsets.UTF_8));
			}
		}
		RestoreReport report = new RestoreReport(new NodeName(this.host), BackupManifest.of(manifest));
		report.put("started", isCopy || !call.query("start").isEmpty());
		return report.toJson();
	}

	private static List<Map<String, String>> subjects(Set<String> projects) {
		return projects.stream()
			.map((name) -> Map.of("kind", "project", "name", name, "owner", name.startsWith("anns") ? "ann" : ""))
			.toList();
	}

	private void on(String path, Route route) {
		this.node.on(path, (exchange) -> {
			Call call = new Call(exchange.getRequestMethod(), Objects.toString(exchange.getRequestURI().getQuery(), ""),
					new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			if (this.isDown.test(call.method() + " " + path)) {
				throw new IOException("The node is down");
			}
			Object answer = route.answer(call);
			byte[] bytes = (answer instanceof byte[] archive) ? archive : JsonMapper.shared().writeValueAsBytes(answer);
			exchange.sendResponseHeaders((answer instanceof Refusal) ? 409 : 200, bytes.length);
			exchange.getResponseBody().write(bytes);
		});
	}

	@Override
	public void close() {
		this.node.close();
	}

	private interface Route {

		Object answer(Call call) throws IOException;

	}

	/** The body of an error. */
	record Refusal(String error) {
	}

	private record Call(String method, String parameters, String body) {

		JsonNode json() {
			return CliJson.read(this.body);
		}

		String text(String field) {
			return CliJson.text(json(), field);
		}

		String query(String name) {
			return Stream.of(this.parameters.split("&", -1))
				.filter((pair) -> pair.startsWith(name + "="))
				.map((pair) -> pair.substring(name.length() + 1))
				.collect(Collectors.joining(","));
		}

	}

}
