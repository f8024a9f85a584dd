package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.apache.hc.core5.net.URIBuilder;

/**
 * Listens on loopback for the provider's redirect of the browser, which carries the
 * authorization code.
 */
final class LoopbackRedirect implements AutoCloseable {

	private static final String HOST = "127.0.0.1";

	private static final String PATH = "/signed-in";

	private final CompletableFuture<Map<String, String>> arrival = new CompletableFuture<>();

	private final HttpServer server;

	LoopbackRedirect(int port) {
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral(HOST), port), 0);
		}
		catch (IOException | IllegalArgumentException ex) {
			throw new CommandException(ExitStatus.USAGE, "This command cannot listen at " + HOST + ":" + port + " ("
					+ ex.getMessage() + "): name a free port with --browser-port", ex);
		}
		// a browser opens connections that it never uses
		this.server.setExecutor(Thread::startVirtualThread);
		this.server.start();
	}

	String address() {
		return "http://" + HOST + ":" + this.server.getAddress().getPort() + PATH;
	}

	/**
	 * Accepts only a redirect with this OAuth state. Any program or website can send
	 * requests here, but none knows the state.
	 */
	void expect(String state) {
		this.server.createContext(PATH, (exchange) -> {
			Map<String, String> query = new HashMap<>();
			new URIBuilder(exchange.getRequestURI()).setPlusAsBlank(true)
				.getQueryParams()
				.forEach((pair) -> query.put(pair.getName(), Objects.toString(pair.getValue(), "")));
			boolean isExpected = state.equals(query.get("state"));
			try (exchange) {
				answer(exchange, isExpected ? 200 : 400, isExpected ? "Close this tab, and go back to the terminal."
						: "This is another sign-in: open the address that 'dockermod login' has printed.");
			}
			finally {
				if (isExpected) {
					this.arrival.complete(query);
				}
			}
		});
	}

	private static void answer(HttpExchange exchange, int status, String sentence) throws IOException {
		byte[] body = (sentence + "\n").getBytes(StandardCharsets.UTF_8);
		exchange.getResponseHeaders().set("Content-Type", "text/plain; charset=utf-8");
		exchange.sendResponseHeaders(status, body.length);
		exchange.getResponseBody().write(body);
	}

	String awaitCode(Duration time) {
		Map<String, String> query;
		try {
			query = this.arrival.get(time.toSeconds(), TimeUnit.SECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			throw nobodyCame();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw nobodyCame();
		}
		String code = query.get("code");
		if (code == null) {
			throw new CommandException(ExitStatus.FAILED,
					"The provider refused the sign-in ("
							+ CliJson.printable(
									query.getOrDefault("error_description", query.getOrDefault("error", "no reason")))
							+ "): sign in again, or ask an administrator");
		}
		return code;
	}

	static CommandException nobodyCame() {
		return new CommandException(ExitStatus.FAILED,
				"Nobody has confirmed the sign-in in time: run 'dockermod login' again");
	}

	@Override
	public void close() {
		this.server.stop(0);
	}

}
