package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Deploys one changed line on top of a large image and of a tiny one to three hosts, with
 * one image store. A change of the store empties the daemons of the lab.
 */
final class DeployImageMeasurement {

	private static final Path FOLDER = Path.of("target", "bench-image").toAbsolutePath();

	private static final int MEGABYTES = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_MEGABYTES", "600"));

	private static final int ROUNDS = Integer.parseInt(System.getenv().getOrDefault("DOCKERMOD_ROUNDS", "3"));

	private static final String COMPOSE = """
			services:
			  web:
			    build: .
			    command: sleep 100000
			    stop_signal: SIGKILL
			    deploy: {replicas: 3}
			    healthcheck: {test: 'true'}
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	private DeployImageMeasurement() {
	}

	static Measurement create(String store, String kindOfHost) {
		Figure time = Figure.atMost("deploy.image." + store, 1.3, "x tiny image");
		Figure sent = Figure.atMost("deploy.image." + store + ".sent", 10, "MB");
		return new Measurement(List.of(time, sent), (lab, report) -> {
			try {
				startHosts(lab, "--" + kindOfHost);
				// the large one comes first, so that it does not gain from compiled code
				Series large = measure(lab, MEGABYTES);
				Series tiny = measure(lab, 0);
				report.add(time, large.seconds() / tiny.seconds(),
						"%.1f s with %d MB against %.1f s, medians of %d; first deploy %.1f s", large.seconds(),
						MEGABYTES, tiny.seconds(), ROUNDS, large.first());
				report.add(sent, large.bytes() / 1e6, "%.0f bytes to the other hosts in each deploy", large.bytes());
			}
			finally {
				startHosts(lab, "");
			}
		});
	}

	private static void startHosts(BenchLab lab, String option) throws IOException {
		for (BenchHost host : lab.hosts()) {
			BenchLab.script(("start-host " + host.name() + " " + option).strip().split(" ", -1));
		}
		BenchLab.script("wait");
	}

	private static Series measure(BenchLab lab, int megabytes) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"), COMPOSE);
		Files.writeString(FOLDER.resolve("Dockerfile"), "FROM busybox\nRUN --network=none head -c "
				+ megabytes * 1_000_000L + " /dev/urandom >/base\nCOPY version /\n");
		try {
			double first = deploy(lab);
			double before = copied();
			double[] seconds = new double[ROUNDS];
			for (int round = 0; round < ROUNDS; round++) {
				seconds[round] = deploy(lab);
			}
			Arrays.sort(seconds);
			return new Series(first, seconds[ROUNDS / 2], (copied() - before) / ROUNDS);
		}
		finally {
			lab.shell("script/dockermod projects remove bench-image || true");
			lab.first().node().delete("/cluster/projects/bench-image/files").send();
			lab.shell(
					"docker image prune -af --filter label=com.docker.compose.project=bench-image; docker builder prune -af");
		}
	}

	private static double deploy(BenchLab lab) throws IOException {
		Files.writeString(FOLDER.resolve("version"), UUID.randomUUID().toString());
		List<String> command = List.of("env", "DOCKER_CONFIG=" + BenchLab.dockerConfig(),
				"DOCKERMOD_NODE=" + lab.socketAddress(lab.first()), "script/dockermod", "deploy", "--project-directory",
				FOLDER.toString());
		long start = System.nanoTime();
		BenchLab.run(command);
		return (System.nanoTime() - start) / 1e9;
	}

	private static double copied() throws IOException {
		return BenchLab
			.run(List.of("bash", "-ec",
					"""
							eval "$(script/cluster env)"
							for node in $NODES; do
							  curl -fsS --noproxy '*' -H "Authorization: Bearer $METRICS_TOKEN" "${node#*=}/actuator/prometheus" | grep ^dockermod_images_copied_bytes
							done"""))
			.lines()
			.mapToDouble((line) -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
			.sum();
	}

	private record Series(double first, double seconds, double bytes) {
	}

}
