package com.deblox.dockermod.features.helpers;

import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.base.linux.UnixPaths;

/**
 * The paths of a host that belong to its kernel, its system or its daemon.
 */
public final class HostPaths {

	/** The kernel generates these trees, so they have no files on a disk. */
	private static final List<String> OF_KERNEL = List.of("/proc", "/sys", "/dev");

	/** The places for sockets, and for other files that describe a running host. */
	private static final List<String> OF_RUNTIME = List.of("/run", "/var/run", "/dev/shm");

	private static final String REMOVABLE_DISKS = "/run/media/";

	/** With userns-remap, the daemon has a folder for its range of ids. */
	private static final String DATA_ROOT = "/var/lib/docker(/[0-9]+\\.[0-9]+)?";

	/** Lists the daemon's folders by name, because people keep their own beside them. */
	private static final Pattern OF_DAEMON = Pattern
		.compile(DATA_ROOT + "(/(btrfs|buildkit|containerd|containers|engine-id|"
				+ "fuse-overlayfs|image|network|overlay2|plugins|rootfs|runtimes|swarm|tmp|vfs|volumes|zfs)(/.*)?)?",
				Pattern.DOTALL);

	private static final Pattern VOLUMES = Pattern.compile(DATA_ROOT + "/volumes/");

	private static final List<String> OF_SYSTEM = List.of("/etc", "/usr", "/lib", "/lib64", "/bin", "/sbin", "/boot",
			"/var/log");

	private HostPaths() {
	}

	/** Whether a path describes a running host, or belongs to its daemon. */
	public static boolean isOfHost(String path) {
		return path.equals("/") || isOfKernel(path) || isOfRuntime(path) || OF_DAEMON.matcher(path).matches();
	}

	public static boolean isOfKernel(String path) {
		return UnixPaths.isIn(path, OF_KERNEL) && !isOfRuntime(path);
	}

	public static boolean isOfRuntime(String path) {
		return UnixPaths.isIn(path, OF_RUNTIME) && !path.startsWith(REMOVABLE_DISKS);
	}

	public static boolean isInVolume(String path) {
		return VOLUMES.matcher(path).lookingAt();
	}

	/** Whether a path belongs to the system, so that a reader can use any host's copy. */
	public static boolean isOfSystem(String path) {
		return UnixPaths.isIn(path, OF_SYSTEM);
	}

	/**
	 * Returns the named volume or the folder with a mount's data, or an empty string.
	 * @param volume the volume that the mount's source names, which can be missing
	 */
	public static String dataOf(ComposeMount mount, ComposeVolume volume) {
		if (mount.isBind()) {
			String path = UnixPaths.clean(mount.source());
			return (isOfHost(path) || (isOfSystem(path) && mount.isReadOnly())) ? "" : path;
		}
		return volume.isTmpfs() ? "" : volume.folder().orElseGet(volume::name);
	}

}
