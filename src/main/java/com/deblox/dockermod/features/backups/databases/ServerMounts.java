package com.deblox.dockermod.features.backups.databases;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.DatabaseMounts;
import tools.jackson.databind.JsonNode;

/** Tells one-off containers what the backups know about databases. */
public final class ServerMounts implements DatabaseMounts {

	private static final Pattern REDIS = Pattern.compile("(.*/)?(redis|valkey|keydb)-server");

	@Override
	public Stream<MountPoint> find(ContainerDetails container, ImageDetails image, boolean isCopied) {
		Optional<Database> labelled = readLabel(container);
		// SQLite's locks work between containers
		boolean isSqlite = labelled.filter((database) -> database.kind() == Database.Kind.SQLITE).isPresent();
		List<String> paths = new ArrayList<>(findRedis(container, image, isCopied));
		if (!isSqlite) {
			labelled.map(Database::paths).ifPresent(paths::addAll);
			paths.addAll(UnixPaths.split(container.label(Labels.DUMP_REPLACES)));
			// the image of WordPress declares a volume, as that of RabbitMQ does
			if (isCopied && !container.label(Labels.BACKUP).strip().equals(Labels.BACKUP_LIVE)) {
				(image.isMissing() ? new CreateRequest(container.config()).volumePaths() : image.volumePaths())
					.forEach((path) -> paths.add(UnixPaths.clean(path)));
			}
		}
		// the containerd store can have dropped the image, whose settings the container
		// has, too
		List<MountPoint> found = Stream
			.concat(DatabasePaths.mountsOfServer(container,
					image.isMissing() ? new ImageDetails(container.json()) : image),
					paths.stream().flatMap((path) -> DatabasePaths.mountOf(container, path).stream()))
			.toList();
		List<String> roots = found.stream().map(MountPoint::destination).toList();
		return container.mounts()
			.filter((mount) -> DatabasePaths.isStorage(mount) && UnixPaths.isIn(mount.destination(), roots));
	}

	@Override
	public Stream<ComposeMount> find(ComposeService service, ImageDetails image, boolean isCopied) {
		List<String> paths = find(PlannedContainer.of(service, image), image, isCopied).map(MountPoint::destination)
			.toList();
		return service.mounts().filter((mount) -> mount.hasSource() && paths.contains(mount.destination()));
	}

	/**
	 * Redis and its forks write to their working folder, and their images declare no
	 * volume.
	 */
	private static List<String> findRedis(ContainerDetails container, ImageDetails image, boolean isCopied) {
		List<String> words = wordsOf(container.config());
		// the image's entrypoint takes options and a configuration for those of the
		// server
		boolean runsDefault = isCopied || container.config().at("/Cmd/0").asString("").matches("--.*|.*\\.conf");
		if (words.stream().noneMatch(REDIS.asMatchPredicate())
				&& !(runsDefault && wordsOf(image.config()).stream().anyMatch(REDIS.asMatchPredicate()))) {
			return List.of();
		}
		return List.of(folderOfRedis(container));
	}

	static String folderOfRedis(ContainerDetails container) {
		String folder = UnixPaths.clean("/" + container.config().path("WorkingDir").asString(""));
		return wordsOf(container.config()).stream()
			.dropWhile((word) -> !word.equals("--dir"))
			.skip(1)
			.findFirst()
			.map((dir) -> UnixPaths.resolve(folder, dir))
			.orElse(folder);
	}

	static List<String> wordsOf(JsonNode config) {
		return Stream.of("Entrypoint", "Cmd")
			.flatMap((field) -> DockerFormat.texts(config.path(field)).stream())
			.flatMap((text) -> Stream.of(text.split("[\\s;&'\"]+", -1)))
			.toList();
	}

	private static Optional<Database> readLabel(ContainerDetails container) {
		try {
			return Optional.of(container.label(Labels.BACKUP).strip())
				.filter((label) -> !label.isEmpty())
				.map((label) -> Database.read(label, container));
		}
		catch (EngineException ex) {
			// the backup reports a wrong label
			return Optional.empty();
		}
	}

}
