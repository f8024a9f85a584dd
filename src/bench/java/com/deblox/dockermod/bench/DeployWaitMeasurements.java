package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Deploys applications that are ready at once, and whose health checks have Docker's
 * default interval.
 */
final class DeployWaitMeasurements {

	private static final Figure CHAIN = Figure.atMost("deploy.wait.chain", 0.33, "x compose");

	private static final Figure DOWNTIME = Figure.atMost("deploy.wait.downtime", 4, "s");

	private static final Path FOLDER = Path.of("target", "bench-wait").toAbsolutePath();

	private static final String DEPLOY = "script/dockermod deploy --pull never --project-directory " + FOLDER;

	private static final int ROUNDS = 3;

	private static final String TWO_SERVICES = """
			x-server: &server
			  image: busybox
			  command: httpd -f -h /etc
			  init: true
			  environment: [VERSION]
			  healthcheck: {test: 'wget -qO- 127.0.0.1/hostname'}
			services:
			  api: *server
			  web: {<<: *server, depends_on: {api: {condition: service_healthy}}}
			""";

	private static final String SITE = """
			services:
			  web:
			    image: nginx:1.29-alpine
			    environment: [VERSION]
			    volumes: ['uploads:/uploads']
			    configs: [{source: web, target: /etc/nginx/conf.d/default.conf}]
			    healthcheck: {test: 'wget -qO- 127.0.0.1'}
			    labels: {dockermod.domain: DOMAIN, dockermod.port: 80}
			configs: {web: {content: 'server { access_log off; return 204; }'}}
			volumes: {uploads: {}}
			""";

	private DeployWaitMeasurements() {
	}

	/** Compose runs only once, because its time is that of Docker's timers. */
	static Measurement chain() {
		return new Measurement(CHAIN, (lab, report) -> {
			String compose = "docker -H " + lab.engineSocket(lab.first())
					+ " compose -p bench-bare --project-directory " + FOLDER;
			try {
				start(lab, TWO_SERVICES);
				double[] seconds = new double[ROUNDS];
				for (int round = 0; round < ROUNDS; round++) {
					seconds[round] = time(lab, "VERSION=" + round + " " + DEPLOY);
				}
				Arrays.sort(seconds);
				lab.shell("VERSION=first " + compose + " up -d");
				double bare = time(lab, "VERSION=0 " + compose + " up -d --wait");
				report.add(CHAIN, seconds[ROUNDS / 2] / bare, "%.1f s, the median of %d, against %.1f s of compose",
						seconds[ROUNDS / 2], ROUNDS, bare);
			}
			finally {
				remove(lab, compose + " down");
			}
		});
	}

	static Measurement downtime() {
		return new Measurement(DOWNTIME, (lab, report) -> {
			SiteClient site = new SiteClient(lab);
			try {
				lab.shell(
						"docker load -q -i \"$(script/cluster stand-ins | tail -n 1)\"; script/dockermod ingress add node1");
				start(lab, SITE.replace("DOMAIN", site.domain()));
				site.await(lab.first(), SiteClient.HTTPS);
				double[] seconds = new double[ROUNDS];
				for (int round = 0; round < ROUNDS; round++) {
					List<Long> failed = site.failuresDuring(List.of(lab.first()), "VERSION=" + round + " " + DEPLOY);
					seconds[round] = failed.isEmpty() ? 0 : (Collections.max(failed) - Collections.min(failed)) / 1e9;
				}
				Arrays.sort(seconds);
				report.add(DOWNTIME, seconds[ROUNDS / 2],
						"from the first to the last failed request of a site with a volume, the median of %d; at most %.1f s",
						ROUNDS, seconds[ROUNDS - 1]);
			}
			finally {
				remove(lab, "docker volume rm bench-wait_uploads; script/dockermod ingress remove node1");
			}
		});
	}

	private static void start(BenchLab lab, String file) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"), file);
		lab.shell("VERSION=first " + DEPLOY);
	}

	private static void remove(BenchLab lab, String rest) throws IOException {
		lab.shell("set +e; script/dockermod projects remove bench-wait; " + rest + "; true");
		lab.first().node().delete("/cluster/projects/bench-wait/files").send();
	}

	private static double time(BenchLab lab, String command) throws IOException {
		long start = System.nanoTime();
		lab.shell(command);
		return (System.nanoTime() - start) / 1e9;
	}

}
