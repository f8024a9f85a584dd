package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.DockerFormat;
import tools.jackson.databind.JsonNode;

/**
 * Recognises the servers of the official images, and of those built on them, by what the
 * image declares and the container runs.
 */
public final class OfficialImages {

	static final List<String> REDIS = List.of("redis-server", "valkey-server");

	private static final List<Server> SERVERS = List.of(
			new Server(Database.Kind.POSTGRES, "PG_MAJOR", List.of("postgres")),
			new Server(Database.Kind.MARIADB, "MARIADB_VERSION", List.of("mariadbd", "mysqld")),
			new Server(Database.Kind.MYSQL, "MYSQL_MAJOR", List.of("mysqld")),
			new Server(Database.Kind.VALKEY, "VALKEY_VERSION", REDIS),
			new Server(Database.Kind.REDIS, "REDIS_VERSION", REDIS));

	private OfficialImages() {
	}

	/** Whether a service will run such a server. */
	public static boolean runsServer(ComposeService service, ImageDetails image) {
		return !image.isMissing() && kindOf(PlannedContainer.of(service, image), () -> image).isPresent();
	}

	/** Asks for the image only if the command can be that of a server. */
	static Optional<Database.Kind> kindOf(ContainerDetails container, Supplier<ImageDetails> images) {
		List<Server> started = SERVERS.stream().filter((server) -> server.isStartedBy(container.config())).toList();
		if (started.isEmpty()) {
			return Optional.empty();
		}
		// the containerd store can have dropped the image, whose settings the container
		// has, too
		ImageDetails image = images.get();
		JsonNode declared = Provenance.showsValues(image) ? image.config() : container.config();
		return started.stream().filter((server) -> server.isDeclaredBy(declared)).map(Server::kind).findFirst();
	}

	private record Server(Database.Kind kind, String variable, List<String> programs) {

		boolean isStartedBy(JsonNode config) {
			return ServerArguments.of(config, this.programs).isPresent();
		}

		/** Some images of Redis 8 lack the variable, and only their command tells. */
		boolean isDeclaredBy(JsonNode image) {
			return DockerFormat.texts(image.path("Env"))
				.stream()
				.anyMatch((line) -> line.startsWith(this.variable + "="))
					|| (this.kind == Database.Kind.REDIS && image.at("/Cmd/0").asString("").equals(REDIS.getFirst()));
		}

	}

}
