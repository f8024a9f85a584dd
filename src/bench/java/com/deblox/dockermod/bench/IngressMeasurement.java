package com.deblox.dockermod.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.tasks.Concurrently;

/**
 * Serves three replicas of nginx under a domain on two ingress hosts, while clients send
 * POSTs over HTTPS, and repeat none. The replicas keep their connections open, and die at
 * once at their stop signal.
 */
final class IngressMeasurement {

	private static final Figure FIRST = Figure.atMost("ingress.first", 30, "s");

	private static final Figure RATE = Figure.atLeast("ingress.rate", 0.95, "x Traefik");

	private static final Figure FAILED = Figure.atMost("ingress.failed", 0, "requests");

	private static final Figure DEAD_HOST = Figure.atMost("ingress.dead-host", 3, "s");

	private static final Path FOLDER = Path.of("target", "bench-ingress").toAbsolutePath();

	private static final String DEPLOY = "script/dockermod deploy --project-directory " + FOLDER;

	private static final String COMPOSE = """
			services:
			  web:
			    image: nginx:1.29-alpine
			    stop_signal: SIGKILL
			    deploy: {replicas: 3}
			    environment: [VERSION]
			    configs: [{source: web, target: /etc/nginx/conf.d/default.conf}]
			    healthcheck: {test: 'wget -qO- 127.0.0.1'}
			    labels: {dockermod.domain: DOMAIN, dockermod.port: 80}
			configs: {web: {content: 'server { access_log off; return 204; }'}}
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	/** The port of the Traefik with a fixed file. */
	private static final int FIXED = 18443;

	private final BenchLab lab;

	private final SiteClient site;

	private IngressMeasurement(BenchLab lab) throws IOException {
		this.lab = lab;
		this.site = new SiteClient(lab);
	}

	static Measurement create() {
		return new Measurement(List.of(FIRST, RATE, FAILED, DEAD_HOST), (lab, report) -> {
			IngressMeasurement measurement = new IngressMeasurement(lab);
			try {
				measurement.measure(report);
			}
			finally {
				lab.shell(
						"set +e; script/cluster up; docker rm -f bench-traefik; for words in 'nodes undrain node3' 'projects remove bench-ingress' 'ingress remove node'{1,2}; do script/dockermod $words; done; true");
				lab.first().node().delete("/cluster/projects/bench-ingress/files").send();
			}
		});
	}

	private void measure(Report report) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"),
				COMPOSE.replace("DOMAIN", this.site.domain()));
		this.lab.shell(
				"docker load -q -i \"$(script/cluster stand-ins | tail -n 1)\"; script/dockermod ingress add node1 node2");
		long start = System.nanoTime();
		this.lab.shell("VERSION=1 " + DEPLOY);
		double deployed = (System.nanoTime() - start) / 1e9;
		this.site.await(this.lab.first(), SiteClient.HTTPS);
		report.add(FIRST, (System.nanoTime() - start) / 1e9,
				"from the command to an answer with Pebble's certificate; the deploy took %.1f s", deployed);
		List<BenchHost> both = this.lab.hosts().subList(0, 2);
		this.site.await(both.getLast(), SiteClient.HTTPS);
		compareRates(report);
		Map<String, Integer> failed = new LinkedHashMap<>();
		failed.put("deploy", this.site.failuresDuring(both, "VERSION=2 " + DEPLOY).size());
		failed.put("update",
				this.site
					.failuresDuring(both, "script/dockermod update --keep-image -e TZ=UTC bench-ingress-web-{1,2,3}")
					.size());
		failed.put("drain", this.site.failuresDuring(both,
				"script/dockermod nodes drain --stop node3; script/dockermod nodes undrain node3; docker start bench-ingress-web-{1,2,3}")
			.size());
		failed.put("renewal",
				this.site.failuresDuring(both, "script/dockermod certificates renew " + this.site.domain()).size());
		failed.put("restart", this.site.failuresDuring(both, "script/cluster restart node2").size());
		report.add(FAILED, failed.values().stream().mapToInt(Integer::intValue).sum(), "of %d %s", this.site.sent(),
				failed);
		this.lab.shell("docker -H " + this.lab.engineSocket(both.getLast()) + " ps | grep bench-ingress-web");
		List<Long> times = this.site.failuresDuring(List.of(this.lab.first()), "script/cluster kill-host node2");
		report.add(DEAD_HOST, times.isEmpty() ? 0 : (Collections.max(times) - Collections.min(times)) / 1e9,
				"between the first and the last of %d failed requests, when a host with a replica and the other proxy dies",
				times.size());
	}

	private void compareRates(Report report) throws IOException {
		this.lab.shell("export DOCKER_HOST=" + this.lab.engineSocket(this.lab.first())
				+ "; docker create --name bench-traefik --network host $(docker inspect -f {{.Image}} dockermod-ingress) "
				+ "--entryPoints.web.address=:18080 --entryPoints.websecure.address=:" + FIXED
				+ " --entryPoints.websecure.http.tls=true --providers.file.directory=/routes; "
				+ "docker cp dockermod-ingress:/dockermod/routes - | docker cp - bench-traefik:/; docker start bench-traefik");
		this.site.await(this.lab.first(), FIXED);
		rate(SiteClient.HTTPS);
		double ours = rate(SiteClient.HTTPS);
		double fixed = rate(FIXED) + rate(FIXED);
		ours += rate(SiteClient.HTTPS);
		report.add(RATE, ours / fixed,
				"%.0f requests a second against %.0f with a fixed copy of its file, on 8 connections", ours / 2,
				fixed / 2);
	}

	private double rate(int port) {
		Duration time = Duration.ofSeconds(5);
		Deadline end = Deadline.in(time);
		AtomicInteger answers = new AtomicInteger();
		Concurrently.forEach(Collections.nCopies(8, this.lab.first()),
				(host) -> this.site.send(host, port, () -> answers.incrementAndGet() > 0 && !end.isExpired()));
		return (double) answers.get() / time.toSeconds();
	}

}
