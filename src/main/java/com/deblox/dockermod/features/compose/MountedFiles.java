package com.deblox.dockermod.features.compose;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Brings the files of a project to the containers that mount them. The folder on the host
 * does not have these files, so each one becomes a mount from one of the
 * {@link FileVolumes}. While a host is too old for that, they become {@link FileCopies}.
 */
final class MountedFiles {

	private static final int OCTAL = 8;

	/** The mode that Docker gives to a secret. */
	private static final int READABLE = 0b100_100_100;

	/**
	 * The variables and labels that let a container run on another host than the home.
	 */
	static final List<String> LEAVING = List.of("reschedule:", "constraint:", "affinity:", "whitelist:",
			"com.docker.swarm.", Labels.FAILOVER_POLICY);

	private final ProjectId project;

	private final ComposeModel model;

	/** The contents of the files, by their paths on the host. */
	private final Map<String, String> files = new TreeMap<>();

	private final Findings findings = new Findings();

	private final DeployOptions options;

	/** Whether the project has all files of the folders that it mounts read-only. */
	private final boolean hasFolders;

	/** The snapshots, by the same paths. */
	private final Map<String, SnapshotId> snapshots = new HashMap<>();

	/** The versions of the cluster's secrets, by their keys in the model. */
	private final Map<String, String> secrets = new HashMap<>();

	/** The files that containers mount already. */
	private final List<MountedFile> mounted;

	MountedFiles(ProjectId project, ComposeModel model, Map<String, String> files, List<MountedFile> mounted) {
		this.mounted = mounted;
		this.project = project;
		this.model = model;
		this.options = DeployOptions.of(files);
		this.hasFolders = files.containsKey(DeployOptions.FILE);
		this.options.snapshotsOf(project)
			.forEach((path, id) -> this.snapshots.put(UnixPaths.resolve(model.folder(), path), id));
		files.forEach((name, text) -> this.files.put(Path.of(model.folder(), name).toString(), text));
		this.files.remove(Path.of(model.folder(), DeployOptions.FILE).toString());
	}

	/** Replaces the mounts of project files in the model, and returns what it finds. */
	Findings embed(FileHosts hosts) {
		List<Use> uses = new ArrayList<>();
		this.model.services().forEach((name, service) -> {
			uses.addAll(take(service, "volumes", (mount) -> ofBind(name, new ComposeMount(mount))));
			uses.addAll(take(service, "configs", (use) -> of(name, "configs", "/", use)));
			uses.addAll(take(service, "secrets", (use) -> of(name, "secrets", "/run/secrets/", use)));
		});
		boolean spans = !uses.isEmpty() && hosts.spans(this.model);
		boolean mountsFolder = uses.stream().anyMatch((use) -> !this.files.containsKey(use.source()));
		String obstacle = uses.isEmpty() ? null : hosts.findObstacle(spans || uses.stream().anyMatch(this::mayLeave));
		if (obstacle != null && mountsFolder) {
			throw BadRequests
				.badRequest("The project mounts a secret of the cluster, a folder or a file that is no small text, and "
						+ obstacle + ": upgrade that host, or mount only text files, each by its own name");
		}
		for (Use use : uses) {
			if (obstacle == null) {
				mount(use, isData(use, uses.stream().filter((other) -> other.source().equals(use.source())).toList(),
						spans));
			}
			else {
				new FileCopies(this.model, obstacle).add(use, this.findings.of(FindingKind.UNSAVED_WRITES));
			}
		}
		return this.findings;
	}

	private boolean mayLeave(Use use) {
		JsonNode service = this.model.entry("services", use.service());
		return Stream.of(service.path("environment"), service.path("labels"))
			.flatMap((entries) -> entries.propertyNames().stream())
			.anyMatch((name) -> LEAVING.stream().anyMatch(name::startsWith));
	}

	/**
	 * Decides whether a file goes into the volume for data. That volume ties its
	 * containers to the home, as a file of the host would.
	 * @param all all uses of this file
	 * @param spans whether the project spans hosts
	 */
	private boolean isData(Use use, List<Use> all, boolean spans) {
		if (all.stream().noneMatch(Use::isWritable)) {
			return false;
		}
		boolean isData = all.stream().noneMatch(this::mayLeave);
		String writes = "The service " + use.service() + " may write to " + use.source();
		if (use.isWritable() && !isData) {
			this.findings.report(FindingKind.UNSAVED_WRITES, writes
					+ ", and a service with this file can run on another host. Each host has its own file, "
					+ "so a failover, a move or a removal loses what it writes. Add :ro, or use a volume for data.");
		}
		else if (use.isWritable() && spans) {
			this.findings.report(FindingKind.TIED_SERVICE,
					writes + ", so it stays on " + this.project.node() + ". Add :ro to let it spread.");
		}
		if (use.isWritable() && all.stream().anyMatch((other) -> !ownerOf(other).equals(ownerOf(use)))) {
			this.findings.report(FindingKind.UNSAVED_WRITES,
					writes + ", and the services of other owners get a file of their own. "
							+ "Give them one owner if they must see what it writes.");
		}
		return isData;
	}

	private String ownerOf(Use use) {
		String named = this.model.service(use.service()).label(Caller.OWNER);
		return named.isEmpty() ? this.project.owner() : named;
	}

	/** Removes the entries of a list that name a file of the project. */
	private static List<Use> take(ObjectNode service, String list, Function<JsonNode, @Nullable Use> reader) {
		List<Use> uses = new ArrayList<>();
		if (service.path(list) instanceof ArrayNode entries) {
			entries.removeIf((entry) -> {
				Use use = reader.apply(entry);
				return use != null && uses.add(use);
			});
		}
		return uses;
	}

	private @Nullable Use ofBind(String service, ComposeMount mount) {
		String source = mount.source();
		ObjectNode entry = JsonNodeFactory.instance.objectNode()
			.put("target", mount.json().path("target").asString(""));
		boolean isWritable = !mount.isReadOnly();
		if (this.snapshots.containsKey(source)) {
			return use(service, source, entry, isWritable);
		}
		if (source.startsWith(this.model.folder())
				&& this.files.keySet().stream().anyMatch((file) -> file.startsWith(source + "/"))) {
			if (this.hasFolders && !isWritable) {
				return new Use(service, source, "", entry, false);
			}
			this.findings.report(FindingKind.UNSENT_FOLDER, "The service " + service + " mounts the folder " + source
					+ " of the host, which does not get the files of this project. Mount each file that it needs by its own name.");
		}
		return use(service, source, entry, isWritable);
	}

	private @Nullable Use of(String service, String section, String folder, JsonNode entry) {
		String name = entry.path("source").asString("");
		String target = entry.path("target").asString(name);
		ObjectNode mount = ((ObjectNode) entry).deepCopy()
			.put("target", target.startsWith("/") ? target : folder + target);
		Secret secret = section.equals("secrets")
				? this.model.secrets().useFile(service, name, this.model.entry(section, name)) : null;
		if (secret != null) {
			this.secrets.put(name, secret.id());
			return new Use(service, name, "", mount, false);
		}
		return use(service, ComposeText.of(this.model.entry(section, name).path("file")), mount, false);
	}

	private @Nullable Use use(String service, String source, ObjectNode entry, boolean isWritable) {
		String text = this.files.getOrDefault(source, this.snapshots.containsKey(source) ? "" : null);
		return (text != null) ? new Use(service, source, text, entry, isWritable) : null;
	}

	private void mount(Use use, boolean isData) {
		// give each owner a separate volume, because users may mount only their own, and
		// must not see the files of others
		String owner = ownerOf(use);
		String key = (owner.equals(this.project.owner()) ? "" : plain(owner) + "_")
				+ (isData ? FileVolumes.WRITTEN : FileVolume.KEY);
		String volume = this.project.name() + "_" + key;
		List<MountedFile> files = new ArrayList<>();
		SnapshotId snapshot = this.files.containsKey(use.source()) ? null : this.snapshots.get(use.source());
		if (snapshot != null) {
			files.add(new MountedFile(volume, owner, "", UnixPaths.relativize(this.model.folder(), use.source()), "",
					number(use.entry().path("mode"), OCTAL, -1), number(use.entry().path("uid"), 10, -1),
					number(use.entry().path("gid"), 10, -1), snapshot, null));
		}
		String secret = this.secrets.get(use.source());
		if (secret != null) {
			files.add(new MountedFile(volume, owner, "", use.source(), "",
					number(use.entry().path("mode"), OCTAL, READABLE), number(use.entry().path("uid"), 10, 0),
					number(use.entry().path("gid"), 10, 0), null, secret));
		}
		this.files.keySet()
			.stream()
			.filter((path) -> UnixPaths.isIn(path, List.of(use.source())))
			.forEach((path) -> files.add(describe(path, use, volume, owner)));
		String subpath = findSubpath(files).orElseGet(() -> ((snapshot != null) ? FileVolume.SNAPSHOTS + "/"
				: (secret != null) ? FileVolume.SECRETS + "/" : "")
				+ (isData ? versionOf(files) : RequestId.random().spanId()) + "-"
				+ plain(use.source().substring(use.source().lastIndexOf('/') + 1)));
		files.forEach((file) -> this.model.add(key, file.in(subpath)));
		ObjectNode mount = this.model.entry("services", use.service()).withArrayProperty("volumes").addObject();
		mount.put("type", "volume")
			.put("source", key)
			.put("read_only", !use.isWritable())
			.set("target", use.entry().path("target"));
		mount.putObject("volume").put("nocopy", true).put("subpath", subpath);
	}

	/**
	 * Finds the path under which containers mount the same files already. Other files get
	 * a new path, so compose notices the change. It is random, because whoever may
	 * inspect a container could guess a password against a hash.
	 */
	private Optional<String> findSubpath(List<MountedFile> files) {
		return Stream.concat(this.mounted.stream(), this.model.files().stream())
			.filter((file) -> file.volume().equals(files.getFirst().volume()))
			.collect(Collectors.groupingBy(MountedFile::subpath, LinkedHashMap::new, Collectors.toSet()))
			.entrySet()
			.stream()
			.filter((known) -> known.getValue()
				.equals(files.stream().map((file) -> file.in(known.getKey())).collect(Collectors.toSet())))
			.map(Map.Entry::getKey)
			.findFirst();
	}

	/**
	 * The path of a file with data follows from its first content, so a rollback and a
	 * restore find what a service has written.
	 */
	private static String versionOf(List<MountedFile> files) {
		return Sha256
			.hex(files.stream()
				.map((file) -> String.join("\0", file.name(),
						Optional.ofNullable(file.snapshot()).map(SnapshotId::index).orElse(file.text()),
						file.mode() + " " + file.user() + " " + file.group()))
				.collect(Collectors.joining("\0")))
			.substring(0, 16);
	}

	/** Describes one file of a mount. Its path is relative to the source of the mount. */
	private MountedFile describe(String path, Use use, String volume, String owner) {
		String name = path.substring(this.model.folder().length() + 1);
		String text = this.files.getOrDefault(path, "");
		DeployOptions.Mode own = this.options.modeOf(name, text);
		JsonNode entry = use.entry();
		return new MountedFile(volume, owner, path.substring(use.source().length()), name, text,
				number(entry.path("mode"), OCTAL, own.mode()) & DeployOptions.PERMISSIONS,
				number(entry.path("uid"), 10, Objects.requireNonNullElse(own.user(), 0L)),
				number(entry.path("gid"), 10, Objects.requireNonNullElse(own.group(), 0L)), null, null);
	}

	private static String plain(String name) {
		return name.replaceAll("[^\\w.-]", "_");
	}

	/** Compose prints a mode as a number, or as octal digits in a string. */
	private static long number(JsonNode value, int radix, long otherwise) {
		String digits = value.asString("");
		return value.isNumber() ? value.asLong() : digits.matches((radix == OCTAL) ? "[0-7]{1,6}" : "\\d{1,9}")
				? Long.parseLong(digits, radix) : otherwise;
	}

	/**
	 * A service's use of a file, or of a folder of files.
	 *
	 * @param source the path that the file would have on the host, or the key of a secret
	 * of the cluster
	 * @param text its content
	 * @param entry the {@code target}, and perhaps {@code uid}, {@code gid} and
	 * {@code mode}
	 * @param isWritable whether the service may write to it
	 */
	record Use(String service, String source, String text, ObjectNode entry, boolean isWritable) {
	}

}
