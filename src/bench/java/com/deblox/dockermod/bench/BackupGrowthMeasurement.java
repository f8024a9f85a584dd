package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Streams an unchanged project with a built image and 1,000 files into restic twice, as
 * the nightly run does. Its data is random, so compression hides nothing.
 */
final class BackupGrowthMeasurement {

	private static final Figure GROWTH = Figure.atMost(BackupMeasurement.PREFIX + ".growth", 2, "%");

	private static final Path FOLDER = Path.of("target", "bench-night");

	private static final String REPOSITORY = FOLDER + ".restic";

	private static final String RESTIC = "RESTIC_PASSWORD=bench restic -q --no-cache -r " + REPOSITORY;

	/** Like many images, it takes over its files at each start. */
	private static final String COMPOSE = """
			services:
			  web:
			    build: .
			    command: sh -c 'chown -R 70 /data; exec sleep 100000'
			    stop_signal: SIGKILL
			    healthcheck: {test: 'true'}
			    volumes: ['data:/data']
			volumes: {data: {}}
			""";

	private BackupGrowthMeasurement() {
	}

	static Measurement create() {
		return new Measurement(GROWTH, (lab, report) -> {
			try {
				deploy(lab);
				lab.shell("rm -rf " + REPOSITORY + "; " + RESTIC + " init");
				double first = night(lab);
				double added = night(lab) - first;
				report.add(GROWTH, 100 * added / first, "the second night adds %.2f MB to the %.0f MB of the first",
						added / 1e6, first / 1e6);
			}
			finally {
				lab.shell("rm -rf " + REPOSITORY
						+ "; script/dockermod projects remove bench-night || true; docker volume rm bench-night_data || true");
				lab.first().node().delete("/cluster/projects/bench-night/files").send();
				lab.shell("docker image prune -af --filter label=com.docker.compose.project=bench-night");
			}
		});
	}

	private static void deploy(BenchLab lab) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"), COMPOSE);
		Files.writeString(FOLDER.resolve("Dockerfile"),
				"FROM busybox\nRUN --network=none head -c 40000000 /dev/urandom >/base\n");
		lab.shell("script/dockermod deploy --project-directory \"$PWD\"/" + FOLDER
				+ "; docker exec bench-night-web-1 sh -ec 'for i in $(seq 1000); do head -c 20000 /dev/urandom >/data/$i; done; chown -R 70 /data'");
	}

	/** Returns the bytes of the repository afterwards. */
	private static double night(BenchLab lab) throws IOException {
		lab.shell(
				"set -o pipefail; script/dockermod backups create bench-night --stop | " + RESTIC + " backup --stdin");
		return sizeOf(Path.of(REPOSITORY));
	}

	static double sizeOf(Path repository) throws IOException {
		try (Stream<Path> files = Files.walk(repository)) {
			return files.filter(Files::isRegularFile).mapToDouble((file) -> (double) file.toFile().length()).sum();
		}
	}

}
