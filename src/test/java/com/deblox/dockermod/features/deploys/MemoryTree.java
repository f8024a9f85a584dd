package com.deblox.dockermod.features.deploys;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.HostTree;

/**
 * Snapshots, and a helper that swaps paths in the folder of a {@link DeployHost} in the
 * steps of {@code copy.sh}. A folder exists while it has a file.
 */
final class MemoryTree {

	private static final String CHANGED = "/.dockermod-changed";

	private final Map<String, Map<String, String>> snapshots = new ConcurrentHashMap<>();

	private final Map<String, String> folder;

	/** Precedes each change, and can fail. */
	private final Runnable step;

	MemoryTree(Map<String, String> folder, Runnable step) {
		this.folder = folder;
		this.step = step;
	}

	/** Stores the files at and below a root as a snapshot, and returns its id. */
	String store(Map<String, String> files, String root) {
		Map<String, String> content = below(files, root);
		String id = Sha256.hex(content.toString());
		this.snapshots.put(id, content);
		return id;
	}

	/** Returns the files at and below a root, by the rest of their paths. */
	static Map<String, String> below(Map<String, String> files, String root) {
		Map<String, String> found = new TreeMap<>();
		files.forEach((name, text) -> {
			if (UnixPaths.isIn(name, List.of(root))) {
				found.put(name.substring(root.length()), text);
			}
		});
		return found;
	}

	Snapshots snapshots() {
		return DeployHost.fake(Snapshots.class, (call) -> switch (call.getMethod().getName()) {
			case "secure" -> true;
			case "open" -> entries(Objects.requireNonNull(this.snapshots.get(call.<SnapshotId>getArgument(0).index())),
					call.getArgument(1));
			default -> new Snapshot(List.of(TreeFile.of(new byte[0], call.<SnapshotId>getArgument(0).index()).entry()),
					List.of());
		});
	}

	private static Map<String, TreeFile> entries(Map<String, String> files, String prefix) {
		Map<String, TreeFile> entries = new TreeMap<>();
		files.forEach((name, text) -> {
			entries.put(prefix + name, TreeFile.of(text));
			for (String path = prefix + name; !path.equals("."); path = UnixPaths.parent(path)) {
				entries.put(UnixPaths.parent(path), TreeFile.FOLDER);
			}
		});
		return entries;
	}

	HostTree.Opener opener() {
		HostTree tree = DeployHost.fake(HostTree.class, (call) -> switch (call.getMethod().getName()) {
			case "describe" -> describe(call.getArgument(0));
			case "changedBy" ->
				Objects.requireNonNull(this.folder.get(kept(call.getArgument(0)) + CHANGED)).lines().toList();
			case "swap" -> swap(call.getArgument(0), stage(call.getArgument(1)), call.getArgument(2));
			case "swapBack" ->
				swap(call.getArgument(0), below(this.folder, kept(call.getArgument(1))), call.getArgument(2));
			default -> throw new UnsupportedOperationException(call.getMethod().getName());
		});
		return DeployHost.fake(HostTree.Opener.class, (call) -> call.<Function<HostTree, ?>>getArgument(1).apply(tree));
	}

	private NavigableMap<String, Snapshot.Entry> describe(Set<String> paths) {
		NavigableMap<String, Snapshot.Entry> found = new TreeMap<>();
		entries(this.folder, "./").forEach((path, file) -> {
			if (paths.contains(path) || paths.contains(UnixPaths.parent(path))) {
				found.put(path, file.entry());
			}
		});
		return found;
	}

	private static Map<String, String> stage(Map<String, TreeFile> files) {
		Map<String, String> staged = new TreeMap<>();
		files.forEach((path, file) -> {
			if (file.entry().type() == Snapshot.Type.FILE) {
				staged.put(path.substring(1), new String(file.content().apply(0), StandardCharsets.UTF_8));
			}
		});
		return staged;
	}

	private String swap(Collection<String> paths, Map<String, String> staged, String copies) {
		String kept = Stream.iterate(1, (number) -> number + 1)
			.map((number) -> kept(copies) + ((number > 1) ? "." + number : ""))
			.filter((name) -> !this.folder.containsKey(name + CHANGED))
			.findFirst()
			.orElseThrow();
		this.step.run();
		this.folder.put(kept + CHANGED, String.join("\n", paths));
		for (String path : paths) {
			String name = path.substring(2);
			Map<String, String> old = below(this.folder, name);
			Map<String, String> fresh = below(staged, "/" + name);
			this.step.run();
			old.forEach((rest, text) -> this.folder.put(kept + "/" + name + rest, text));
			// only a file replaces a file in one step
			if (!old.containsKey("") || !fresh.containsKey("")) {
				old.keySet().forEach((rest) -> this.folder.remove(name + rest));
			}
			this.step.run();
			fresh.forEach((rest, text) -> this.folder.put(name + rest, text));
		}
		return kept;
	}

	private static String kept(String copies) {
		return ".dockermod-kept/" + copies;
	}

}
