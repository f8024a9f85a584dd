package com.deblox.dockermod.cli.backups.cluster;

import java.io.InputStream;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.backups.archives.BackupInput;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Storage;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests of the nightly run, and of the restores from its repository.
 */
public final class NightlyClient {

	/** The restore of a cluster begins before there is a node. */
	private final Supplier<NodeClient> node;

	public NightlyClient(Supplier<NodeClient> node) {
		this.node = node;
	}

	public NodeClient node() {
		return this.node.get();
	}

	public ClusterObjects objects() {
		return new ClusterObjects(node());
	}

	/** Returns the id in the cluster's snapshots, or an empty string before a setup. */
	public String clusterId() {
		return CliJson.text(show(), "cluster");
	}

	/**
	 * Says whether a backup is due each night, or the cluster wants none, and returns the
	 * cluster's id.
	 */
	public String expect(boolean expected) {
		return CliJson.text(ask("POST", path("nightly").with("expected", String.valueOf(expected)), null), "cluster");
	}

	/** Takes the lease, or returns who has it. */
	Optional<LeaseHolder> acquireLease(String holder) {
		return otherHolder(ask("POST", path("lease").with("holder", holder), null));
	}

	/** Like {@link #acquireLease}, but gives up before the lease would expire. */
	Optional<LeaseHolder> renewLease(String holder) {
		return otherHolder(node().post(path("lease").with("holder", holder)));
	}

	private static Optional<LeaseHolder> otherHolder(JsonNode answer) {
		return answer.path("acquired").asBoolean(false) ? Optional.empty()
				: Optional.of(new LeaseHolder(CliJson.text(answer, "holder")));
	}

	void releaseLease(String holder) {
		node().post(path("lease").with("holder", holder).with("release", true));
	}

	JsonNode exportState() {
		return ask("POST", path("export"), null);
	}

	public void previewImport(JsonNode state) {
		ask("POST", path("import").with("preview", true), state);
	}

	/** Returns the errors. */
	public List<String> importState(JsonNode state) {
		return CliJson.texts(ask("POST", path("import"), state), "errors");
	}

	public Map<String, String> successors() {
		Map<String, String> successors = new TreeMap<>();
		show().path("successors").forEachEntry((former, next) -> successors.put(former, next.asString("")));
		return successors;
	}

	public void addSuccessors(Map<String, String> successors) {
		ask("POST", path("successors"), JsonMapper.shared().valueToTree(successors));
	}

	public List<BackupSubject> present() {
		return subjects(ask("GET", DockerPath.of("cluster", "backups"), null).path("subjects"));
	}

	public List<BackupSubject> changing() {
		return subjects(ask("GET", DockerPath.of("cluster", "backups"), null).path("changing"));
	}

	public List<BackupSubject> restored() {
		return subjects(show().path("restored"));
	}

	public List<BackupSubject> awaited() {
		return subjects(show().at("/recovery/awaited"));
	}

	/**
	 * Finds the time of a restore that is not finished. It goes on with the same backups,
	 * although the new cluster has made later ones.
	 */
	public Optional<String> findUnfinishedRestore() {
		return Optional.of(show().path("recovery"))
			.filter((recovery) -> !recovery.path("awaited").isEmpty())
			.map((recovery) -> CliJson.text(recovery, "at"));
	}

	/** Finds the time up to which the last restore of the cluster took the backups. */
	Optional<Instant> findRestoreTime() {
		return Optional.ofNullable(TextFormat.instant(show().at("/recovery/at")));
	}

	public ClusterHosts clusterHosts() {
		return JsonMapper.shared().treeToValue(CliJson.printableCopy(show().path("clusterHosts")), ClusterHosts.class);
	}

	/** Whether a cluster with nightly backups has replaced data of a lost host. */
	public boolean hasReplacedData() {
		return !clusterId().isEmpty() && show().path("state").asString("expected").equals("expected")
				&& clusterHosts().losses().stream().anyMatch((loss) -> loss.gone() && !loss.replaced().isEmpty());
	}

	/** Tells the time of each replaced host's last backup, or 0 if the host is back. */
	void reportReplaced(Map<String, Long> last) {
		ask("POST", path("report"), JsonMapper.shared().valueToTree(Map.of("replaced", last)));
	}

	public void reportNight(String error) {
		ask("POST", path("report"), JsonNodeFactory.instance.objectNode().put("error", error));
	}

	public JsonNode previewStops(BackupSubject subject) {
		return DryRun.preview(node(), path("preview").with("stop", true).with("empty", true), subject.toOrder());
	}

	public void reportSetup(Storage storage, boolean hourly) {
		reportHost(storage, JsonNodeFactory.instance.objectNode().put("hourly", hourly));
	}

	public void reportStorage(Storage storage) {
		reportHost(storage, JsonNodeFactory.instance.objectNode());
	}

	/** Tells which projects this host's repository has, and from when. */
	public void reportSaved(Stream<StoredBackup> backups) {
		ObjectNode fields = JsonNodeFactory.instance.objectNode();
		ObjectNode saved = fields.putObject("saved");
		List<StoredBackup> all = backups.filter((one) -> one.counts() && one.subject().isProject())
			.sorted(Comparator.comparing(StoredBackup::time))
			.toList();
		for (StoredBackup one : all) {
			saved.remove(one.subject().partialKey());
			if (one.isPartial()) {
				saved.put(one.subject().partialKey(), one.time().toEpochMilli());
			}
			// without its base, it must not rank above another repository that has one
			if (one.isComplete() || saved.has(one.subject().key())) {
				saved.put(one.subject().key(), one.time().toEpochMilli());
			}
		}
		reportHost(null, fields);
	}

	/** Returns the name of the node. */
	public String host() {
		return CliJson.text(show(), "dockerInstance");
	}

	public HostRepositories repositories() {
		return new HostRepositories(CliJson.printableCopy(show().path("hosts")).valueStream().toList());
	}

	public void reportHour(String error) {
		reportHost(null, JsonNodeFactory.instance.objectNode().put("hourError", error));
	}

	public void reportDisabled() {
		reportHost(null, JsonNodeFactory.instance.objectNode().put("disabled", true));
	}

	private void reportHost(@Nullable Storage storage, ObjectNode fields) {
		if (storage != null) {
			fields.put("live", storage.settings().has(NightlySettings.LIVE));
			storage.findFolder()
				.filter((folder) -> node().address().isLocal())
				.ifPresent((folder) -> fields.put("folder", folder));
			// a machine outside the cluster can make the backups, too
			fields.put("storage", storage.findNode(node().address().isLocal() ? host() : "",
					() -> node().get(DockerPath.of("cluster", "nodes")).path("nodes")));
		}
		ask("POST", path("report"), JsonNodeFactory.instance.objectNode().set("setup", fields));
	}

	/** Lets each night miss some subjects until they are restored. */
	public void reportAwaited(Instant at, Stream<BackupSubject> subjects) {
		ObjectNode report = JsonNodeFactory.instance.objectNode();
		subjects.map(BackupSubject::toJson)
			.forEach(report.putObject("recovery").put("at", at.toString()).putArray("awaited")::add);
		ask("POST", path("report"), report);
	}

	public void reportRestore(BackupSubject subject, boolean worked, String error, String untried) {
		ask("POST", path("report"),
				JsonNodeFactory.instance.objectNode()
					.put("worked", worked)
					.put("error", error)
					.put("untried", untried)
					.set("restore", subject.toJson()));
	}

	/** Records the copy for a try before it exists, and returns its name. */
	public String addCopy(String owner, String host) {
		return CliJson.text(ask("POST", path("copy").with("owner", owner).with("node", host), null), "name");
	}

	/** Removes all recorded copies, also those of another run. */
	public void removeCopies() {
		ask("DELETE", path("copy"), null);
	}

	public Restored restoreCopy(InputStream archive, String host, String copy) {
		return upload(archive,
				path("restore").with("node", host).with("as", copy).with("skip", BackupTrailer.SKIP_AS_NEEDED));
	}

	public Restored restore(InputStream archive, @Nullable String host, boolean starts, List<String> leave) {
		DockerPath path = path("restore").with("node", host).with("folders", true).with("start", starts ? true : null);
		for (String left : leave) {
			path = path.with("leave", left);
		}
		return upload(archive, path);
	}

	/**
	 * Starts a project that still has a part, and writes only the data that no host has.
	 */
	public Restored fill(InputStream archive) {
		return upload(archive, path("restore").with("replace", true).with("service", BackupTrailer.NO_SERVICE));
	}

	/** Compares the archive with its checksums on the way. */
	private Restored upload(InputStream archive, DockerPath path) {
		JsonNode result = BackupInput.read(archive, (checked) -> node().upload(path, "application/x-tar", checked));
		return new Restored(result.path("complete").asBoolean(false), result.path("started").asBoolean(false),
				CliJson.texts(result, "warnings"), CliJson.text(result, "dockerInstance"));
	}

	private JsonNode show() {
		return ask("GET", path("nightly"), null);
	}

	private JsonNode ask(String method, DockerPath path, @Nullable JsonNode body) {
		return node().exchange(method, path, body, DryRun.TIME);
	}

	private static DockerPath path(String verb) {
		return DockerPath.of("cluster", "backups", verb);
	}

	private static List<BackupSubject> subjects(JsonNode array) {
		return BackupSubject.allOf(CliJson.printableCopy(array));
	}

	/** The result of a restore. */
	public record Restored(boolean complete, boolean started, List<String> warnings, String host) {
	}

}
