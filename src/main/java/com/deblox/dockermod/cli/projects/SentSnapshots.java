package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.SnapshotLimit;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Sends the mounted paths of a project that are no small texts. In the project's own
 * folder, a path that cannot be sent is no obstacle: a digest then shows the node whether
 * it has changed.
 */
final class SentSnapshots {

	private static final int IDS_AT_ONCE = 2000;

	private final NodeClient client;

	private final LocalProject project;

	private final DeployFiles files;

	private final @Nullable String node;

	private final Map<Path, LocalSnapshot> snapshots = new TreeMap<>();

	/** Why each of the other paths cannot be sent. */
	private final Map<Path, String> unsent = new TreeMap<>();

	private long count;

	private long bytes;

	/**
	 * Reads the files within the limit of the node, and sends the indexes, which a
	 * preview needs.
	 */
	SentSnapshots(NodeClient client, LocalProject project, DeployFiles files, @Nullable String node) {
		this.client = client;
		this.project = project;
		this.files = files;
		this.node = node;
		if (!files.trees().isEmpty()) {
			SnapshotLimit limit = askLimit();
			// a large folder must not take the room of the others
			files.trees()
				.stream()
				.map((path) -> Map.entry(path, files.list(path, limit.files())))
				.sorted(Comparator.comparingLong((tree) -> tree.getValue().size()))
				.forEach((tree) -> add(tree.getKey(), tree.getValue(), limit));
			upload((snapshot) -> Stream.of(snapshot.id()));
		}
	}

	private SnapshotLimit askLimit() {
		JsonNode limit = ask(List.of()).path("limit");
		return new SnapshotLimit(limit.path("files").asLong(0), limit.path("bytes").asLong(0));
	}

	private void add(Path path, LocalTree tree, SnapshotLimit limit) {
		String fault = limit.allows(this.count + tree.items().size(), this.bytes + tree.size()) ? tree.fault()
				: limit.explain();
		if (fault != null) {
			this.unsent.put(path, fault);
			return;
		}
		try {
			this.snapshots.put(path, new LocalSnapshot(tree));
			this.count += tree.items().size();
			this.bytes += tree.size();
		}
		catch (IOException ex) {
			this.unsent.put(path, String.valueOf(ex.getMessage()));
		}
	}

	/** Returns a sentence for each path that cannot be sent. */
	List<String> problems() {
		return this.unsent.entrySet()
			.stream()
			.map((path) -> CliJson
				.printable(this.project.nameOf(path.getKey()) + " cannot be sent, because " + path.getValue()))
			.toList();
	}

	/**
	 * Writes the snapshots into the options of a request. In the own folder, a file that
	 * a service writes to is its data, and stays there.
	 */
	void addTo(ObjectNode options, boolean isSameFolder) {
		this.snapshots.keySet().removeIf((path) -> isSameFolder && this.files.isWritable(path));
		options.remove(List.of("snapshots", "unsent"));
		this.snapshots.forEach((path, snapshot) -> options.withObjectProperty("snapshots")
			.put(this.project.nameOf(path), snapshot.id()));
		watched().forEach((path) -> options.withObjectProperty("unsent")
			.put(this.project.nameOf(path), isSameFolder ? this.files.list(path, Long.MAX_VALUE).digest() : ""));
	}

	private List<Path> watched() {
		return this.unsent.keySet().stream().filter((path) -> !this.files.isWritable(path)).toList();
	}

	void print(LinePrinter out, boolean isSameFolder) {
		if (!this.snapshots.isEmpty()) {
			out.printNow(
					"Stored files: " + names(this.snapshots.keySet()) + " (" + TextFormat.memory(this.bytes) + ")");
		}
		if (isSameFolder && !watched().isEmpty()) {
			out.printNow("Only in this folder, so no rollback brings them back: " + names(watched()));
		}
	}

	private String names(Collection<Path> paths) {
		return CliJson.printable(paths.stream().map(this.project::nameOf).collect(Collectors.joining(", ")));
	}

	/** Sends the contents that the node lacks. */
	void send(ObjectNode options, boolean isSameFolder, LinePrinter out) {
		Function<LocalSnapshot, Stream<String>> all = (snapshot) -> Stream.concat(Stream.of(snapshot.id()),
				snapshot.chunks().stream());
		Set<String> lacking = Set.copyOf(missing(upload(all)));
		List<Path> changed = this.snapshots.entrySet()
			.stream()
			.filter((each) -> all.apply(each.getValue()).anyMatch(lacking::contains))
			.map(Map.Entry::getKey)
			.toList();
		if (changed.isEmpty()) {
			return;
		}
		if (!isSameFolder) {
			throw new CommandException(ExitStatus.FAILED, "A program has changed " + names(changed)
					+ " during this deploy, so nothing is deployed: deploy again");
		}
		changed.forEach((path) -> this.unsent.put(path, "it changes"));
		changed.forEach(this.snapshots::remove);
		addTo(options, true);
		out.printNow("A program is changing " + names(changed) + ", so no rollback brings that back.");
	}

	/** Returns the blobs that the node has lacked. */
	private List<String> upload(Function<LocalSnapshot, Stream<String>> blobs) {
		Map<String, LocalSnapshot> sources = new LinkedHashMap<>();
		this.snapshots.values().forEach((snapshot) -> blobs.apply(snapshot).forEach((id) -> sources.put(id, snapshot)));
		List<String> missing = missing(sources.keySet()).stream().filter(sources::containsKey).toList();
		if (!missing.isEmpty()) {
			this.client.upload(
					DockerPath.of("cluster", "projects", this.project.name(), "blobs").with("node", this.node),
					"application/x-tar",
					TarStream.ofBlobs("", missing, (id) -> Objects.requireNonNull(sources.get(id)).read(id)));
		}
		return missing;
	}

	private List<String> missing(Collection<String> ids) {
		return ids.stream()
			.gather(Gatherers.windowFixed(IDS_AT_ONCE))
			.flatMap((some) -> CliJson.texts(ask(some), "missing").stream())
			.toList();
	}

	private JsonNode ask(List<String> ids) {
		ArrayNode body = JsonNodeFactory.instance.arrayNode();
		ids.forEach(body::add);
		return this.client.exchange("POST",
				DockerPath.of("cluster", "projects", this.project.name(), "blobs", "missing").with("node", this.node),
				body, DryRun.TIME);
	}

}
