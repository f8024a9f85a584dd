package com.deblox.dockermod.core.recreation;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.core.JacksonException;

/**
 * The files in which a container differs from its image, outside its mounts.
 *
 * @param kinds the kind of each change as the daemon lists it, by path
 * @param mounts the paths of the container's mounts
 * @param isFolded whether paths in new folders are left out
 * @param isCut whether other paths are left out, too
 */
public record ChangedFiles(NavigableMap<String, Integer> kinds, List<String> mounts, boolean isFolded, boolean isCut) {

	/**
	 * The maximum number of {@link #trees} that a node copies. Each one needs two
	 * requests.
	 */
	public static final int MOST = 1_000;

	private static final int CHANGED = 0;

	static final int ADDED = 1;

	private static final int REMOVED = 2;

	/** The daemon mounts it for {@code --init}, and does not list this mount. */
	private static final String INIT = "/sbin/docker-init";

	private static final Pattern SETTINGS = Pattern
		.compile("(/usr/local)?/etc/.*\\.(conf|cnf|cfg|ini|ya?ml|json|toml|xml|properties)");

	private static final int MOST_SETTINGS = 10;

	/**
	 * Asks the daemon for the changes of an inspected container.
	 */
	public static ChangedFiles of(ContainerDetails container, EngineClient client) {
		String id = container.id();
		ContainerFiles files = new ContainerFiles(client);
		List<String> mounts = Stream
			.of(container.mounts().map(MountPoint::destination),
					container.settings().tmpfsPaths().stream().map(UnixPaths::clean),
					Stream.of(INIT).filter((path) -> container.hostConfig().path("Init").asBoolean(false)))
			.flatMap(Function.identity())
			// a mount in /var/run shows as a new file in /run
			.map((mount) -> files.resolve(id, mount))
			.toList();
		try (EngineResponse response = client.open("GET", DockerPath.of("containers", id, "changes"), null)) {
			if (response.isError()) {
				throw new DaemonError(NodeResponse.Answered.of(response));
			}
			return ChangeList.read(response.body(), mounts);
		}
		catch (JacksonException ex) {
			throw new DaemonError(ErrorCode.CONFLICT.status(),
					"The daemon broke off the list of the files that " + container.name() + " has changed: try again");
		}
	}

	/**
	 * Finds the first file of the image that the container has deleted. The Docker API
	 * cannot delete it in another container.
	 */
	public Optional<String> removed() {
		return paths((path, kind) -> kind == REMOVED).findFirst();
	}

	/**
	 * Chooses the paths to copy. A new folder is copied as a whole, unless it has a mount
	 * in it, whose files would come along.
	 * @return the paths, and whether each one is new
	 */
	public Map<String, Boolean> trees() {
		Map<String, Boolean> chosen = new LinkedHashMap<>();
		for (String path : each()) {
			if (Stream.iterate(UnixPaths.parent(path), (folder) -> !folder.equals("/"), UnixPaths::parent)
				.noneMatch(chosen::containsKey)) {
				chosen.put(path, Objects.equals(this.kinds.get(path), ADDED));
			}
		}
		return chosen;
	}

	/** Lists the configuration files of the image that differ in the container. */
	Stream<String> settings() {
		return paths((path, kind) -> kind == CHANGED && !hasChangesBelow(path) && SETTINGS.matcher(path).matches())
			.limit(MOST_SETTINGS);
	}

	/** Lists the paths that are not removed, those in the highest folders first. */
	Stream<String> highest() {
		return paths((path, kind) -> kind != REMOVED).sorted(ChangeList.HIGHEST_FIRST);
	}

	/** Returns each new or changed path, a folder before its files. */
	List<String> each() {
		return paths((path, kind) -> (kind == ADDED || (kind == CHANGED && !hasChangesBelow(path))) && !hasMount(path))
			.toList();
	}

	/**
	 * Lists the folders that are not among the {@link #trees}, but can still have another
	 * owner or mode.
	 * @return their paths, a folder before those in it
	 */
	public List<String> folders() {
		return paths((path, kind) -> kind != REMOVED && (hasMount(path) || (kind == CHANGED && hasChangesBelow(path))))
			.toList();
	}

	private Stream<String> paths(BiPredicate<String, Integer> test) {
		return this.kinds.entrySet()
			.stream()
			.filter((change) -> test.test(change.getKey(), change.getValue())
					&& !UnixPaths.isIn(change.getKey(), this.mounts))
			.map(Map.Entry::getKey);
	}

	private boolean hasChangesBelow(String path) {
		return Objects.toString(this.kinds.higherKey(path + "/"), "").startsWith(path + "/");
	}

	private boolean hasMount(String path) {
		return this.mounts.stream().anyMatch((mount) -> UnixPaths.isIn(mount, List.of(path)));
	}

}
