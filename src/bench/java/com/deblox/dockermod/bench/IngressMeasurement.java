package com.deblox.dockermod.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import javax.net.ssl.SSLSocketFactory;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.server.security.Pem;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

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
			    healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 1s}
			    labels: {dockermod.domain: DOMAIN, dockermod.port: 80}
			configs: {web: {content: 'server { access_log off; return 204; }'}}
			networks: {default: {labels: {dockermod.placement: spread}}}
			""";

	private static final int HTTPS = 443;

	/** The port of the Traefik with a fixed file. */
	private static final int FIXED = 18443;

	private static final int TIMEOUT = 5000;

	/** A new name needs a new certificate. */
	private final String domain = "bench" + System.currentTimeMillis() + ".test";

	private final BenchLab lab;

	private final SSLSocketFactory sockets;

	private final AtomicInteger sent = new AtomicInteger();

	private IngressMeasurement(BenchLab lab) throws IOException {
		this.lab = lab;
		BenchLab.script("ingress");
		this.sockets = SslBundle
			.of(new PemSslStoreBundle(null, PemSslStore
				.of(Pem.certificates(Files.readString(BenchLab.sharedFolder().resolveSibling("acme-root.pem"))), null)))
			.createSslContext()
			.getSocketFactory();
	}

	static Measurement create() {
		return new Measurement(List.of(FIRST, RATE, FAILED, DEAD_HOST), (lab, report) -> {
			IngressMeasurement measurement = new IngressMeasurement(lab);
			try {
				measurement.measure(report);
			}
			finally {
				lab.shell(
						"set +e; script/cluster up; docker rm -f bench-traefik; for words in 'undrain node3' 'projects remove bench-ingress' 'ingress remove node'{1,2}; do script/dockermod $words; done; true");
				lab.first().node().delete("/cluster/projects/bench-ingress/files").send();
			}
		});
	}

	private void measure(Report report) throws IOException {
		Files.writeString(Files.createDirectories(FOLDER).resolve("compose.yaml"),
				COMPOSE.replace("DOMAIN", this.domain));
		this.lab.shell(
				"docker load -q -i \"$(script/cluster stand-ins | tail -n 1)\"; script/dockermod ingress add node1 node2");
		long start = System.nanoTime();
		this.lab.shell("VERSION=1 " + DEPLOY);
		double deployed = (System.nanoTime() - start) / 1e9;
		await(this.lab.first(), HTTPS);
		report.add(FIRST, (System.nanoTime() - start) / 1e9,
				"from the command to an answer with Pebble's certificate; the deploy took %.1f s", deployed);
		List<BenchHost> both = this.lab.hosts().subList(0, 2);
		await(both.getLast(), HTTPS);
		compareRates(report);
		Map<String, Integer> failed = new LinkedHashMap<>();
		failed.put("deploy", failuresDuring(both, "VERSION=2 " + DEPLOY).size());
		failed.put("update",
				failuresDuring(both, "script/dockermod update --keep-image -e TZ=UTC bench-ingress-web-{1,2,3}")
					.size());
		failed.put("drain", failuresDuring(both,
				"script/dockermod drain --stop node3; script/dockermod undrain node3; docker start bench-ingress-web-{1,2,3}")
			.size());
		failed.put("renewal", failuresDuring(both, "script/dockermod domains renew " + this.domain).size());
		failed.put("restart", failuresDuring(both, "script/cluster restart node2").size());
		report.add(FAILED, failed.values().stream().mapToInt(Integer::intValue).sum(), "of %d %s", this.sent.get(),
				failed);
		this.lab.shell("docker -H " + this.lab.engineSocket(both.getLast()) + " ps | grep bench-ingress-web");
		List<Long> times = failuresDuring(List.of(this.lab.first()), "script/cluster kill-host node2");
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
		await(this.lab.first(), FIXED);
		rate(HTTPS);
		double ours = rate(HTTPS);
		double fixed = rate(FIXED) + rate(FIXED);
		ours += rate(HTTPS);
		report.add(RATE, ours / fixed,
				"%.0f requests a second against %.0f with a fixed copy of its file, on 8 connections", ours / 2,
				fixed / 2);
	}

	private double rate(int port) {
		Duration time = Duration.ofSeconds(5);
		Deadline end = Deadline.in(time);
		AtomicInteger answers = new AtomicInteger();
		Concurrently.forEach(Collections.nCopies(8, this.lab.first()),
				(host) -> send(host, port, () -> answers.incrementAndGet() > 0 && !end.isExpired()));
		return (double) answers.get() / time.toSeconds();
	}

	/**
	 * Sends 20 requests a second to each host during a command and for ten seconds more,
	 * and returns when the failed ones began.
	 */
	private List<Long> failuresDuring(List<BenchHost> hosts, String command) throws IOException {
		List<Long> failures = new CopyOnWriteArrayList<>();
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
				ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor()) {
			var _ = clock.scheduleAtFixedRate(() -> hosts.forEach((host) -> threads.execute(() -> {
				long began = System.nanoTime();
				this.sent.incrementAndGet();
				if (!send(host, HTTPS, () -> false)) {
					failures.add(began);
				}
			})), 0, 50, TimeUnit.MILLISECONDS);
			this.lab.shell(command);
			Wait.pause(Duration.ofSeconds(10));
		}
		return failures;
	}

	private void await(BenchHost host, int port) throws IOException {
		Deadline deadline = Deadline.in(Duration.ofMinutes(1));
		while (!send(host, port, () -> false)) {
			if (deadline.isExpired()) {
				throw new IOException(host.name() + " does not serve " + this.domain + " at port " + port);
			}
			Wait.pause(Duration.ofMillis(100));
		}
	}

	/** Sends requests on one connection, and returns whether all have succeeded. */
	private boolean send(BenchHost host, int port, BooleanSupplier goesOn) {
		try (Socket plain = new Socket()) {
			plain.connect(new InetSocketAddress(host.node().host(), port), TIMEOUT);
			plain.setSoTimeout(TIMEOUT);
			Socket socket = this.sockets.createSocket(plain, this.domain, port, true);
			BufferedReader lines = new BufferedReader(
					new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
			do {
				socket.getOutputStream()
					.write(("POST / HTTP/1.1\r\nHost: " + this.domain + "\r\nContent-Length: 2\r\n\r\n{}")
						.getBytes(StandardCharsets.US_ASCII));
				if (!lines.lines()
					.takeWhile((line) -> !line.isEmpty())
					.collect(Collectors.joining())
					.startsWith("HTTP/1.1 204")) {
					return false;
				}
			}
			while (goesOn.getAsBoolean());
			return true;
		}
		catch (IOException | UncheckedIOException ex) {
			return false;
		}
	}

}
