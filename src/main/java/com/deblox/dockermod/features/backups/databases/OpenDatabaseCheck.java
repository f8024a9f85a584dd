package com.deblox.dockermod.features.backups.databases;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.deploys.extensions.OpenPort;

/** Finds the database servers that publish a port on all addresses. */
public final class OpenDatabaseCheck implements FeatureCheck {

	private static final Pattern SERVER = Pattern
		.compile("(.*/)?((redis|valkey|keydb)-server|memcached|mongo[ds]|mysqld|mariadbd)");

	/**
	 * Those of MySQL, PostgreSQL, Redis, Memcached, MongoDB, SQL Server, CouchDB,
	 * Cassandra and Elasticsearch.
	 */
	private static final Set<Integer> PORTS = Set.of(3306, 5432, 6379, 11211, 27017, 1433, 5984, 9042, 9200);

	@Override
	public void checkPlan(Planned deploy) {
		deploy.model().allServices().filter((service) -> service.replicas() > 0).forEach((service) -> {
			for (OpenPort port : OpenPort.allOf(service).toList()) {
				ImageDetails image = deploy.images().apply(deploy.model().imageOf(service.name()));
				if (isServer(service, image) || isOfServer(port, image)) {
					port.report(deploy.findings(), "everybody can reach its database");
				}
			}
		});
	}

	private static boolean isServer(ComposeService service, ImageDetails image) {
		ContainerDetails container = PlannedContainer.of(service, image);
		boolean hasServerData = DatabasePaths.mountsOfServer(container, image).findAny().isPresent();
		return hasServerData
				|| Stream.of(Database.Kind.values())
					.filter((kind) -> kind != Database.Kind.SQLITE)
					.anyMatch((kind) -> service.label(Labels.BACKUP).strip().split(":", 2)[0].equals(kind.word()))
				|| Stream.of(container.config(), image.config())
					.flatMap((config) -> ServerMounts.wordsOf(config).stream())
					.anyMatch(SERVER.asMatchPredicate());
	}

	/** Only the port tells what an image is that no host has pulled yet. */
	private static boolean isOfServer(OpenPort port, ImageDetails image) {
		return PORTS.contains(port.target()) && (image.layers().isEmpty()
				|| image.config().path("ExposedPorts").has(port.target() + "/" + port.protocol()));
	}

}
