package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds an image of 300 MB as a user, and as an administrator through the same node. It
 * needs {@code DOCKERMOD_LAB_BUILDER}: a file from
 * {@code docker save moby/buildkit:rootless}.
 */
final class BuildMeasurement {

	private static final Figure FIRST = Figure.atMost("build.first", 3, "x admin");

	private static final Figure UNCHANGED = Figure.atMost("build.unchanged", 1.5, "s");

	private static final Figure CHANGED = Figure.atMost("build.changed", 3, "x admin");

	private static final int ROUNDS = 5;

	private static final String PREPARE = """
			rm -rf target/bench-build; mkdir -p target/bench-build/context; cd target/bench-build
			docker load -i "$DOCKERMOD_LAB_BUILDER"
			../../script/dockermod --node "$DOCKER_HOST" token create bench --days 1 >token
			../../script/dockermod --node "$NODE" --token-file ./token context --docker-config user cluster
			ln -s "$DOCKER_CONFIG/cli-plugins" user/cli-plugins
			printf 'FROM busybox\\nRUN head -c 300000000 /dev/urandom >/large\\nCOPY line /\\n' >context/Dockerfile
			docker builder prune -af""";

	private static final String CLEAR = """
			script/dockermod --node "$DOCKER_HOST" token revoke bench
			docker ps -q -f label=dockermod.builder=bench | xargs -r docker rm -f
			docker rmi bench-build user.localhost/bench/bench-build moby/buildkit:rootless || true
			docker image prune -f; docker builder prune -af
			docker volume prune -af --filter label=dockermod.builder=bench""";

	private static final String AS_USER = "unset DOCKER_HOST; export DOCKER_CONFIG=target/bench-build/user DOCKER_CONTEXT=cluster; ";

	private static final String BUILD = "docker build -q -t bench-build target/bench-build/context";

	private BuildMeasurement() {
	}

	static Measurement create() {
		return new Measurement(List.of(FIRST, UNCHANGED, CHANGED), (lab, report) -> {
			if (System.getenv("DOCKERMOD_LAB_BUILDER") == null) {
				report.print("build needs DOCKERMOD_LAB_BUILDER: a file from 'docker save moby/buildkit:rootless'.");
				return;
			}
			Endpoint node = lab.first().node();
			try {
				seconds(lab, "NODE=http://" + node.host() + ":" + node.port() + "\n" + PREPARE);
				measure(lab, report);
			}
			finally {
				seconds(lab, CLEAR);
			}
		});
	}

	private static void measure(BenchLab lab, Report report) throws IOException {
		double[] first = compare(lab, 1, true);
		report.add(FIRST, first[0] / first[1], "%.1f s with the start of the builder; an administrator %.1f s",
				first[0], first[1]);
		double[] unchanged = compare(lab, ROUNDS, false);
		report.add(UNCHANGED, unchanged[0], "%.1f x an administrator's %.2f s", unchanged[0] / unchanged[1],
				unchanged[1]);
		double[] changed = compare(lab, ROUNDS, true);
		report.add(CHANGED, changed[0] / changed[1], "%.2f s; an administrator %.2f s", changed[0], changed[1]);
	}

	/** Returns the medians of the user and of the administrator, who take turns. */
	private static double[] compare(BenchLab lab, int rounds, boolean changesALine) throws IOException {
		double[] user = new double[rounds];
		double[] administrator = new double[rounds];
		for (int i = 0; i < rounds; i++) {
			if (changesALine) {
				Files.writeString(Path.of("target/bench-build/context/line"), System.nanoTime() + "\n");
			}
			user[i] = seconds(lab, AS_USER + BUILD);
			administrator[i] = seconds(lab, BUILD);
		}
		return new double[] { Comparison.median(user), Comparison.median(administrator) };
	}

	private static double seconds(BenchLab lab, String lines) throws IOException {
		List<String> command = List.of("env", "DOCKER_HOST=" + lab.socketAddress(lab.first()), "bash", "-ec", lines);
		long start = System.nanoTime();
		BenchLab.run(command);
		return (System.nanoTime() - start) / 1e9;
	}

}
