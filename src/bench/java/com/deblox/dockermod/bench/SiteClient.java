package com.deblox.dockermod.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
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
import com.deblox.dockermod.server.security.Pem;

import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

/**
 * Sends POSTs over HTTPS to a domain of the lab, expects the status 204, and repeats
 * none.
 */
final class SiteClient {

	static final int HTTPS = 443;

	private static final int TIMEOUT = 5000;

	/** A new name needs a new certificate. */
	private final String domain = "bench" + System.currentTimeMillis() + ".test";

	private final BenchLab lab;

	private final SSLSocketFactory sockets;

	private final AtomicInteger sent = new AtomicInteger();

	SiteClient(BenchLab lab) throws IOException {
		this.lab = lab;
		BenchLab.script("ingress");
		this.sockets = SslBundle
			.of(new PemSslStoreBundle(null, PemSslStore
				.of(Pem.certificates(Files.readString(BenchLab.sharedFolder().resolveSibling("acme-root.pem"))), null)))
			.createSslContext()
			.getSocketFactory();
	}

	String domain() {
		return this.domain;
	}

	int sent() {
		return this.sent.get();
	}

	/**
	 * Sends 20 requests a second to each host during a command and for ten seconds more,
	 * and returns when the failed ones began.
	 */
	List<Long> failuresDuring(List<BenchHost> hosts, String command) throws IOException {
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

	void await(BenchHost host, int port) throws IOException {
		Deadline deadline = Deadline.in(Duration.ofMinutes(1));
		while (!send(host, port, () -> false)) {
			if (deadline.isExpired()) {
				throw new IOException(host.name() + " does not serve " + this.domain + " at port " + port);
			}
			Wait.pause(Duration.ofMillis(100));
		}
	}

	/** Sends requests on one connection, and returns whether all have succeeded. */
	boolean send(BenchHost host, int port, BooleanSupplier goesOn) {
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
