package com.deblox.dockermod.features.backups.databases;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The paths in a container that are known to hold only its database. A volume alone says
 * nothing, because an application can keep attachments beside its database.
 *
 * @param all the paths that the label names, or else the data directories of the image's
 * server
 * @param postgres PostgreSQL's data directory if it is in one of them, or {@code null}
 */
public record DatabasePaths(List<String> all, @Nullable String postgres) {

	static final String PGDATA = "PGDATA";

	static final String WAL = "POSTGRES_INITDB_WALDIR";

	/** The volumes that the images of MariaDB and MySQL, and that of MongoDB, declare. */
	private static final List<List<String>> SERVERS = List.of(List.of("/var/lib/mysql"),
			List.of("/data/db", "/data/configdb"));

	/**
	 * Finds the paths, each of which lies in a writable mount.
	 * @param label the value of {@link Labels#DUMP_REPLACES}, or an empty string
	 */
	static DatabasePaths of(ContainerDetails container, ImageDetails image, String label) {
		List<String> all = label.isEmpty()
				? ofServer(container, image).filter((path) -> mountOf(container, path).isPresent()).toList()
				: UnixPaths.split(label).stream().filter((path) -> !path.equals("none")).toList();
		for (String path : all) {
			if (mountOf(container, path).isEmpty()) {
				throw DataHost.refusal("The label " + Labels.DUMP_REPLACES + " of " + container.name() + " names "
						+ BadRequests.shown(path) + ", where it has no writable mount: name a path in one of "
						+ container.mounts().filter(DatabasePaths::isStorage).map(MountPoint::destination).toList());
			}
		}
		return new DatabasePaths(all, postgresOf(container).filter((path) -> UnixPaths.isIn(path, all)).orElse(null));
	}

	public static Optional<String> postgresOf(ContainerDetails container) {
		return variable(container.config(), PGDATA).filter((path) -> mountOf(container, path).isPresent()).findFirst();
	}

	/** Returns the mounts with the data directories of the image's server. */
	public static Stream<MountPoint> mountsOfServer(ContainerDetails container, ImageDetails image) {
		return ofServer(container, image).flatMap((path) -> mountOf(container, path).stream());
	}

	private static Stream<String> ofServer(ContainerDetails container, ImageDetails image) {
		if (variable(image.config(), PGDATA).findAny().isPresent()) {
			return Stream.of(PGDATA, WAL).flatMap((name) -> variable(container.config(), name));
		}
		List<String> declared = image.volumePaths().stream().map(UnixPaths::clean).toList();
		return SERVERS.stream().filter(declared::containsAll).flatMap(List::stream);
	}

	static Stream<String> variable(JsonNode config, String name) {
		return DockerFormat.texts(config.path("Env"))
			.stream()
			.filter((line) -> line.startsWith(name + "=/"))
			.map((line) -> UnixPaths.clean(line.substring(name.length() + 1)));
	}

	/** Finds the mount that has a path, if the container can store data there. */
	static Optional<MountPoint> mountOf(ContainerDetails container, String path) {
		return container.mounts()
			.filter((mount) -> UnixPaths.isIn(path, List.of(mount.destination())))
			.max(Comparator.comparingInt((mount) -> mount.destination().length()))
			.filter(DatabasePaths::isStorage);
	}

	/**
	 * Whether a volume or a path has content, other than a host's logs or system files.
	 */
	public static boolean canHaveDatabase(String source, DiskSurvey.Entry found) {
		return found.hasContent() && !found.isSpecial() && !UnixPaths.isIn(source, List.of("/var/log"))
				&& (found.folder() || !HostPaths.isOfSystem(source));
	}

	public static boolean isStorage(MountPoint mount) {
		return mount.isWritable() && (mount.isVolume() || mount.isBind());
	}

}
