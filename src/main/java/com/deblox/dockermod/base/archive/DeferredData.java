package com.deblox.dockermod.base.archive;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Chooses the files that a partial backup needs from an earlier one, and then adds them
 * to its manifest. Whatever the earlier one lacks becomes an error. For one join.
 */
final class DeferredData {

	private static final String FOLDERS = "folders";

	private final BackupManifest manifest;

	/** The deferred volume or path that each tree of an archive would have. */
	private final Map<String, String> sources = new HashMap<>();

	private final List<String> ownDumps;

	/** The trees that the earlier backup has turned out to have. */
	private final Set<String> found = new HashSet<>();

	private final Set<String> errors = new LinkedHashSet<>();

	DeferredData(BackupManifest partial) {
		this.manifest = partial;
		this.errors.addAll(partial.unexpectedErrors());
		this.ownDumps = partial.dumps().stream().flatMap((one) -> Stream.of(one.tree(), one.settingsTree())).toList();
		for (String source : partial.deferred()) {
			if (source.startsWith("/")) {
				this.sources.put(FOLDERS + source, source);
			}
			else {
				this.sources.put(treeOf(source), source);
				this.sources.put(treeOf(SavedVolume.nameOfCopy(source)), source);
			}
		}
		partial.volumes().forEach((own) -> this.sources.remove(treeOf(own.name())));
	}

	private static String treeOf(String volume) {
		return "volumes/" + volume;
	}

	/**
	 * Takes all dumps that can be needed, because only the manifest says what they are.
	 */
	boolean takes(String name, String hardLink) {
		List<String> trees = this.sources.keySet()
			.stream()
			.filter((tree) -> name.equals(tree) || name.startsWith(tree + "/"))
			.toList();
		if (trees.isEmpty()) {
			return name.startsWith("dumps/") && !UnixPaths.isIn(name, this.ownDumps);
		}
		if (!hardLink.isEmpty() && !UnixPaths.isIn(hardLink, this.sources.keySet())) {
			this.errors.add("The backup lacks files of " + this.sources.get(trees.getFirst())
					+ " that are hard links to other data: take them from the last nightly backup.");
			return false;
		}
		this.found.addAll(trees);
		return true;
	}

	/**
	 * Returns the manifest of the joined archive.
	 * @param earlier is empty if there is no such backup
	 */
	BackupManifest join(BackupManifest earlier) {
		addVolumes(earlier);
		addFolders(earlier);
		List<SavedMount> mounts = earlier.mounts().stream().filter((one) -> isFound(one.copy())).toList();
		this.manifest.json().path("mounts").forEach((mount) -> addCopy((ObjectNode) mount, mounts));
		// no dump may be loaded on top of the files of its database
		this.manifest.json()
			.withArrayProperty("dumps")
			.removeIf((dump) -> DockerFormat.texts(dump.path("replaces")).stream().anyMatch(this::isFound));
		earlier.dumps().forEach((dump) -> addDump(dump, mounts));
		// a mount behind a link has its data at another path
		List<String> present = Stream
			.concat(this.found.stream().map(this.sources::get), mounts.stream().map(SavedMount::source))
			.toList();
		Map<Boolean, List<String>> isPresent = this.manifest.deferred()
			.stream()
			.collect(Collectors.groupingBy(present::contains));
		if (isPresent.containsKey(true)) {
			this.manifest
				.addNote("The data of " + String.join(", ", isPresent.get(true)) + " is from " + timeOf(earlier)
						+ ", because its copy needs a stop. All other data is from " + timeOf(this.manifest) + ".");
			earlier.notes().forEach((note) -> this.manifest.addNote("At " + timeOf(earlier) + ": " + note));
		}
		if (isPresent.containsKey(false)) {
			this.errors.add("The backup lacks " + String.join(", ", isPresent.get(false))
					+ ", whose copy needs a stop, and "
					+ (earlier.hasKnownFormat() ? "which the complete backup from " + timeOf(earlier) + " does not have"
							: "which no night has saved yet")
					+ ". A service that has lost this data starts without it.");
		}
		this.manifest.json().remove(List.of(BackupManifest.DEFERRED, BackupManifest.CHECKSUMS));
		this.manifest.setErrors(List.copyOf(this.errors));
		return this.manifest;
	}

	private static String timeOf(BackupManifest manifest) {
		return manifest.time().replaceFirst("\\.\\d+Z$", "Z");
	}

	private boolean isFound(String tree) {
		return UnixPaths.isIn(tree, this.found);
	}

	private void addVolumes(BackupManifest earlier) {
		for (SavedVolume volume : earlier.volumes()) {
			if (isFound(treeOf(volume.name()))) {
				if (volume.isCopy()) {
					this.manifest.addCopyOf(volume.copyOf());
				}
				else {
					this.manifest.addVolume(volume.name(), volume.labels());
				}
			}
		}
	}

	private void addFolders(BackupManifest earlier) {
		// a folder comes before all that lies in it
		for (String path : this.manifest.deferred()
			.stream()
			.filter((one) -> one.startsWith("/") && isFound(FOLDERS + one))
			.sorted()
			.toList()) {
			if (!UnixPaths.isIn(path, this.manifest.folders())) {
				this.manifest.addFolders(List.of(path));
				this.manifest.addWrittenFolder(path);
			}
		}
		Predicate<JsonNode> isAdded = (left) -> isFound(FOLDERS + left.path("path").asString(""));
		ArrayNode leftOut = this.manifest.json().withArrayProperty("leftOut").removeIf(isAdded);
		earlier.json().path("leftOut").valueStream().filter(isAdded).forEach(leftOut::add);
	}

	/** Describes a mount as the earlier backup has saved its source. */
	private static void addCopy(ObjectNode json, List<SavedMount> earlier) {
		SavedMount mount = SavedMount.of(json);
		earlier.stream()
			.filter((one) -> one.source().equals(mount.source()) && mount.copy().isEmpty() && !mount.isLeftByLabel())
			.max(Comparator.comparing((one) -> one.container().equals(mount.container())))
			.ifPresent((saved) -> {
				json.put("copy", saved.copy()).put("reason", saved.reason()).put("database", saved.database());
				Stream.of("reason", "database")
					.filter((field) -> json.path(field).asString().isEmpty())
					.forEach(json::remove);
			});
	}

	/**
	 * A database that needs a stop today can have had a dump, and so has no files in the
	 * earlier backup.
	 */
	private void addDump(SavedDump dump, List<SavedMount> mounts) {
		if (!this.ownDumps.contains(dump.tree()) && dump.replaces().stream().allMatch(this::isFound)
				&& mounts.stream().anyMatch((one) -> one.container().equals(dump.container()))) {
			this.manifest.addDump(dump);
		}
		else if (dump.replaces().stream().anyMatch(this::isFound)) {
			this.errors.add("The backup lacks a part of the database of " + dump.container()
					+ ", whose labels have changed since the last night: restore that night's backup.");
		}
	}

}
