package com.deblox.dockermod.features.helpers;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.linux.UnixPaths;
import org.jspecify.annotations.Nullable;

/**
 * A folder or a file of the source that is copied to the same path on the target.
 *
 * @param path its path on both hosts
 * @param isNew whether the move creates it at the target. Otherwise, the target has an
 * empty folder there, perhaps on a disk of its own
 */
public record MovedFolder(String path, boolean isNew) {

	public String tree() {
		return "folders" + this.path;
	}

	public static List<String> treesOf(Collection<String> paths) {
		return paths.stream().map((path) -> new MovedFolder(path, false).tree()).toList();
	}

	/** Returns the path of a folder's tree, or {@code null} for another tree. */
	public static @Nullable String pathOfTree(String tree) {
		return tree.startsWith("folders/") ? tree.substring("folders".length()) : null;
	}

	/**
	 * Returns the arguments for {@code copy.sh}: some trees, and the paths that it leaves
	 * out.
	 */
	public static List<String> without(List<String> trees, Collection<String> left) {
		return Stream
			.concat(trees.stream(),
					left.stream()
						.filter((path) -> path.startsWith("/"))
						.map((path) -> "-" + new MovedFolder(path, false).tree()))
			.toList();
	}

	public HelperContainer.Mount atSource() {
		return new HelperContainer.Mount(this.path, tree(), false);
	}

	public HelperContainer.Mount atTarget() {
		String mounted = this.isNew ? UnixPaths.parent(this.path) : this.path;
		return new HelperContainer.Mount(mounted, "folders" + mounted, true);
	}

	public static Stream<MountPoint> bindsOf(ContainerView container) {
		return container.mounts().filter(MountPoint::isBind);
	}

	public static String pathOf(MountPoint mount) {
		return UnixPaths.clean(mount.source());
	}

}
