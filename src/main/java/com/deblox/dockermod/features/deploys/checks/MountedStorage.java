package com.deblox.dockermod.features.deploys.checks;

import java.util.Map;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.projectfiles.FileVolumes;

/**
 * What a container has at one of its paths.
 *
 * @param source the name of a volume, or the path of a folder
 * @param subpath the part of a volume, or an empty string
 * @param device where a volume keeps its data outside Docker, or an empty string
 */
record MountedStorage(Kind kind, String source, String subpath, String device, boolean isWritable) {

	static final MountedStorage NONE = new MountedStorage(Kind.NONE, "", "", "", false);

	static final MountedStorage ANONYMOUS = new MountedStorage(Kind.ANONYMOUS, "", "", "", true);

	static MountedStorage folder(String source, boolean isWritable) {
		String path = UnixPaths.clean(source);
		return new MountedStorage(Kind.FOLDER, path, "", "", isWritable && !HostPaths.isOfHost(path));
	}

	static MountedStorage volume(String name, String subpath, Map<String, String> options, boolean isWritable) {
		if (FileVolume.isName(name) || name.endsWith("_" + FileVolumes.WRITTEN)) {
			return new MountedStorage(Kind.FILES, "", "", "", false);
		}
		if ("tmpfs".equals(options.get("type"))) {
			return NONE;
		}
		String device = options.getOrDefault("device", "");
		String flags = options.getOrDefault("o", "");
		return new MountedStorage(Kind.VOLUME, name, UnixPaths.clean(subpath),
				(device.isEmpty() || flags.contains("bind")) ? device : flags + " " + device, isWritable);
	}

	/** Finds what some mounts, by their paths, show at a path. */
	static MountedStorage at(String path, Map<String, MountedStorage> mounts) {
		for (String above = path; above.length() > 1; above = UnixPaths.parent(above)) {
			MountedStorage mounted = mounts.get(above);
			if (mounted != null) {
				return mounted.below(path.substring(above.length()));
			}
		}
		return NONE;
	}

	private MountedStorage below(String rest) {
		return switch (this.kind) {
			case FOLDER -> new MountedStorage(this.kind, UnixPaths.clean(this.source + rest), "", "", this.isWritable);
			case VOLUME -> new MountedStorage(this.kind, this.source, UnixPaths.clean("./" + this.subpath + rest),
					this.device, this.isWritable);
			default -> this;
		};
	}

	/** Whether a service can have written something to it that outlives a container. */
	boolean holdsData() {
		return this.isWritable && (this.kind == Kind.VOLUME || this.kind == Kind.FOLDER);
	}

	boolean isAnonymousVolume() {
		return this.kind == Kind.VOLUME && DockerFormat.isId(this.source);
	}

	boolean showsSameFiles(MountedStorage other) {
		return location().equals(other.location());
	}

	private String location() {
		return UnixPaths.clean((this.device.isEmpty() ? this.source : this.device) + "/" + this.subpath);
	}

	String describe() {
		return switch (this.kind) {
			case VOLUME -> (this.subpath.isEmpty() ? "" : this.subpath + " of ")
					+ (isAnonymousVolume() ? "the anonymous volume " : "the volume ") + this.source;
			case FOLDER -> "the folder " + this.source;
			case ANONYMOUS -> "a new anonymous volume";
			case FILES -> "your files";
			case NONE -> "no volume";
		};
	}

	/** The sorts of storage. */
	enum Kind {

		VOLUME, FOLDER,

		/** An anonymous volume that the deploy has yet to choose or to create. */
		ANONYMOUS,

		/** The files of the project that the cluster keeps. */
		FILES,

		/** The container's own files, its memory, or an image. */
		NONE

	}

}
