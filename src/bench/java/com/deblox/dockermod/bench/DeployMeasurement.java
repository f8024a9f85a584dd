package com.deblox.dockermod.bench;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import com.deblox.dockermod.base.engine.Deadline;

/**
 * Deploys three replicas behind real proxies, while clients send requests and repeat
 * none. The replicas die at once at their stop signal, and no proxy retries.
 */
final class DeployMeasurement {

	private static final Figure FAILED = Figure.atMost("deploy.failed", 0, "requests");

	private static final Figure DURATION = Figure.atMost("deploy.duration", 30, "s");

	private static final Path FOLDER = Path.of("target", "bench-deploy").toAbsolutePath();

	/** {@code script/bench} installs it there. */
	private static final Path TRAEFIK = Path.of("/var/cache/dockermod-lab/traefik/bin/traefik");

	private static final Map<String, Integer> PORTS = Map.of("nginx", 18081, "caddy", 18082, "traefik", 18083);

	private static final int LEAST_REQUESTS = 10_000;

	private static final String COMPOSE = """
			services:
			  web:
			    image: nginx:1.29-alpine
			    stop_signal: SIGKILL
			    deploy: {replicas: 3}
			    environment: {VERSION: '${VERSION}'}
			    configs: [{source: web, target: /etc/nginx/conf.d/default.conf}]
			    healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 10s}
			    labels: {traefik.enable: true, traefik.http.routers.web.rule: 'PathPrefix(`/`)'}
			  nginx:
			    image: nginx:1.29-alpine
			    ports: ['18081:80']
			    configs: [{source: nginx, target: /etc/nginx/conf.d/default.conf}]
			  caddy:
			    image: caddy:2-alpine
			    ports: ['18082:80']
			    configs: [{source: caddy, target: /etc/caddy/Caddyfile}]
			  traefik:
			    image: nginx:1.29-alpine    # has the loader that this build of Traefik needs
			    ports: ['18083:80']
			    volumes: ['${TRAEFIK}:/traefik:ro', '${SOCKETS}:/run/dockermod:ro']
			    entrypoint: /traefik --providers.docker.endpoint=unix:///run/dockermod/docker.sock --providers.docker.exposedByDefault=false
			configs:
			  web:
			    content: 'server { access_log off; return ${STATUS} ${VERSION}; }'
			  nginx:
			    content: |
			      resolver 127.0.0.11 valid=1s ipv6=off;
			      server { access_log off; proxy_next_upstream off; location / { set $$service web; proxy_pass http://$$service; } }
			  caddy:
			    content: |
			      :80
			      reverse_proxy {
			        dynamic a web 80 {
			          refresh 1s
			        }
			      }
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	private final BenchLab lab;

	private final BenchHost host;

	private final String socket;

	private final AtomicInteger sent = new AtomicInteger();

	/** The failed requests by their step and their proxy. */
	private final Map<String, Integer> failed = new ConcurrentSkipListMap<>();

	private volatile String step = "";

	private volatile boolean isOver;

	private DeployMeasurement(BenchLab lab) throws IOException {
		this.lab = lab;
		this.host = lab.first();
		this.socket = lab.socketAddress(this.host);
	}

	static Measurement create() {
		return new Measurement(List.of(FAILED, DURATION), (lab, report) -> {
			if (!Files.isExecutable(TRAEFIK)) {
				throw new IOException(
						"Traefik is missing: install micromamba, so that script/bench gets it from conda-forge");
			}
			DeployMeasurement measurement = new DeployMeasurement(lab);
			try {
				measurement.measure(report);
			}
			finally {
				measurement.isOver = true;
				lab.shell("script/dockermod projects remove bench-deploy || true");
				lab.first().node().delete("/cluster/projects/bench-deploy/files").send();
			}
		});
	}

	private void measure(Report report) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"), COMPOSE);
		this.lab.shell("docker load -q -i \"$(script/cluster stand-ins | tail -n 1)\"");
		deploy("1", 200, "");
		List<Endpoint> proxies = PORTS.values().stream().map(this::proxy).toList();
		await(proxies, "1");
		PORTS.forEach((name, port) -> List.of(proxy(port).get("/"), proxy(port).post("/", "{}"))
			.forEach((call) -> Thread.ofVirtual().start(() -> load(name, call))));
		double good = deploy("2", 200, "");
		await(proxies, "2");
		double bad = deploy("bad", 500, "2>&1 | grep 'is rolled back'");
		await(proxies, "2");
		// the rollback replaces only what a deploy has put into the folder
		writeVariables("2", 200);
		double back = time("rollback", "script/dockermod rollback bench-deploy");
		await(proxies, "1");
		double update = time("update", "script/dockermod update -e TZ=UTC bench-deploy-web-{1,2,3}");
		while (this.sent.get() < LEAST_REQUESTS) {
			Wait.pause(Duration.ofSeconds(1));
		}
		this.isOver = true;
		report.add(FAILED, this.failed.values().stream().mapToInt(Integer::intValue).sum(),
				"of %d through nginx, Caddy and Traefik, half of them POSTs %s", this.sent.get(),
				this.failed.isEmpty() ? "" : this.failed);
		report.add(DURATION, good, "three replicas; a bad version %.1f s, a rollback %.1f s, an update %.1f s", bad,
				back, update);
	}

	private Endpoint proxy(int port) {
		return Endpoint.of("http://" + this.host.node().host() + ":" + port, null);
	}

	private static void await(List<Endpoint> proxies, String version) throws IOException {
		for (Endpoint proxy : proxies) {
			Deadline deadline = Deadline.in(Duration.ofMinutes(1));
			while (!BenchHost.isOk(proxy.get("/")) || !proxy.get("/").send().text().equals(version)) {
				if (deadline.isExpired()) {
					throw new IOException(
							"The proxy at port " + proxy.port() + " does not serve the version " + version);
				}
				Wait.pause(Duration.ofMillis(200));
			}
		}
	}

	/** Each request has a connection of its own, so that nothing repeats it. */
	private void load(String proxy, HttpCall call) {
		while (!this.isOver) {
			String during = this.step;
			this.sent.incrementAndGet();
			if (!BenchHost.isOk(call)) {
				this.failed.merge(during + " through " + proxy, 1, Integer::sum);
			}
			LockSupport.parkNanos(Duration.ofMillis(40).toNanos());
		}
	}

	private double deploy(String version, int status, String rest) throws IOException {
		writeVariables(version, status);
		return time("deploy " + version, "script/dockermod deploy --project-directory " + FOLDER + " " + rest);
	}

	private void writeVariables(String version, int status) throws IOException {
		Files.writeString(FOLDER.resolve(".env"), "VERSION=%s\nSTATUS=%d\nTRAEFIK=%s\nSOCKETS=%s\n".formatted(version,
				status, TRAEFIK, Path.of(URI.create(this.socket).getPath()).getParent()));
	}

	private double time(String name, String command) throws IOException {
		this.step = name;
		long start = System.nanoTime();
		this.lab.shell(command);
		return (System.nanoTime() - start) / 1e9;
	}

}
