package com.deblox.dockermod.features.ingress.certificates;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.features.ingress.store.IngressEntry.Account;
import com.deblox.dockermod.server.security.Pem;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.jspecify.annotations.Nullable;
import org.shredzone.acme4j.toolbox.AcmeUtils;
import org.shredzone.acme4j.toolbox.JoseUtils;

/**
 * Answers the HTTP challenges that the proxy passes on. It has a port of its own, because
 * the node's API trusts root on loopback, and so would trust the proxy.
 */
public final class ChallengeResponder implements AutoCloseable {

	public static final String PREFIX = "/.well-known/acme-challenge/";

	public static final Pattern PATHS = Pattern.compile(PREFIX.replace(".", "[.]") + "([A-Za-z0-9_-]{22,128})");

	private final Supplier<@Nullable Account> account;

	private @Nullable HttpServer server;

	public ChallengeResponder(Supplier<@Nullable Account> account) {
		this.account = account;
	}

	static String answerTo(String token, Account account) {
		return token + "." + AcmeUtils
			.base64UrlEncode(JoseUtils.thumbprint(Objects.requireNonNull(Pem.publicKey(account.publicKey()))));
	}

	/** Listens, unless it does already, and returns the port. */
	public synchronized int open() {
		if (this.server == null) {
			try {
				this.server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0, "/",
						this::answer);
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
			this.server.setExecutor(Thread::startVirtualThread);
			this.server.start();
		}
		return this.server.getAddress().getPort();
	}

	private void answer(HttpExchange exchange) throws IOException {
		try (exchange) {
			Matcher path = PATHS.matcher(exchange.getRequestURI().getRawPath());
			Account current = this.account.get();
			if (current == null || !path.matches()) {
				exchange.sendResponseHeaders(404, -1);
				return;
			}
			byte[] body = answerTo(path.group(1), current).getBytes(StandardCharsets.US_ASCII);
			exchange.getResponseHeaders().set("Content-Type", "text/plain");
			exchange.sendResponseHeaders(200, body.length);
			exchange.getResponseBody().write(body);
		}
	}

	@Override
	public synchronized void close() {
		if (this.server != null) {
			this.server.stop(0);
			this.server = null;
		}
	}

}
