package com.deblox.dockermod.base.docker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

import com.deblox.dockermod.QuickRun;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineException;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random responses, valid and broken ones, which arrive in random pieces. The client
 * returns exactly what was sent, or fails, and sends no change twice.
 */
class RandomResponsesTests {

	private static final int RESPONSES = 1000;

	private static final List<String> METHODS = List.of("GET", "HEAD", "POST", "PUT", "DELETE");

	private static final List<String> BROKEN_HEADS = List.of("", "HTTP/1.1", "SSH-2.0-OpenSSH\r\n\r\n", "\r\n\r\n",
			"HTTP/1.1 abc OK\r\n\r\n", "HTTP/1.1 200 OK\r\nno colon\r\n\r\n", "HTTP/1.1 100 Continue\r\n\r\n");

	private static final List<String> BROKEN_CHUNKS = List.of("", "5", "5\r\nab", "x\r\n", "\r\n", "-1\r\n",
			"ffffffffffffffffffff\r\n", "2\r\nabc\r\n0\r\n\r\n", "1\r\na\r\n");

	private final long seed = QuickRun.seed();

	private final Random random = new Random(this.seed);

	@TempDir
	Path folder;

	@Slow
	@Test
	void executeReturnsWhatWasSentOrFails() {
		try (FakeDaemon daemon = FakeDaemon.onSocket(this.folder);
				DockerTransport transport = new DockerTransport(EngineOnFake.NODE, daemon.properties())) {
			for (int i = 0; i < RESPONSES; i++) {
				String method = METHODS.get(this.random.nextInt(METHODS.size()));
				Sent sent = (this.random.nextInt(4) == 0) ? broken(method) : valid(method);
				long pieces = this.random.nextLong();
				daemon.answers((_, exchange) -> {
					write(exchange, sent.bytes(), new Random(pieces));
					if (sent.closes()) {
						exchange.breakOff();
					}
				});
				daemon.received.clear();
				String what = "seed " + this.seed + ", response " + i + ", " + method + ": " + sent;
				assertThat(receive(transport, method)).as(what).isEqualTo(sent.body());
				boolean isRead = method.equals("GET") || method.equals("HEAD");
				assertThat(daemon.received).as(what).hasSizeBetween(1, isRead ? 4 : 1);
			}
		}
	}

	/** Returns the body, or {@code null} after a failure. */
	private @Nullable String receive(DockerTransport transport, String method) {
		try (Response response = transport.send(method, "/", Map.of(), null)) {
			InputStream body = response.getBody();
			ByteArrayOutputStream all = new ByteArrayOutputStream();
			all.write(body.readNBytes(this.random.nextInt(3) * 5000));
			byte[] part = new byte[1 + this.random.nextInt(40_000)];
			for (int read = body.read(part); read >= 0; read = body.read(part)) {
				all.write(part, 0, read);
			}
			return all.toString(StandardCharsets.ISO_8859_1);
		}
		catch (IOException | EngineException ex) {
			return null;
		}
	}

	private static void write(FakeExchange exchange, String bytes, Random random) throws IOException {
		int written = 0;
		while (written < bytes.length()) {
			int length = 1 + random.nextInt(random.nextBoolean() ? 20 : 20_000);
			int end = Math.min(bytes.length(), written + length);
			exchange.write(bytes.substring(written, end));
			written = end;
		}
	}

	private Sent valid(String method) {
		StringBuilder head = new StringBuilder(this.random.nextBoolean() ? "" : "HTTP/1.1 100 Continue\r\n\r\n");
		int status = List.of(200, 200, 201, 404, 500, 204, 304).get(this.random.nextInt(7));
		head.append("HTTP/1.1 ").append(status).append(" Any text\r\nServer: Docker\r\n");
		if (this.random.nextInt(10) == 0) {
			head.append("X-Long: ").append(text(8000)).append("\r\n");
		}
		boolean closes = this.random.nextInt(5) == 0;
		head.append(closes ? "connection: close\r\n" : "");
		if (status == 204 || status == 304) {
			return new Sent(head + "\r\n", "", closes);
		}
		String body = text(List.of(1, 100, 5000, 100_000).get(this.random.nextInt(4)));
		String framed = switch (this.random.nextInt(3)) {
			case 0 -> {
				head.append("Transfer-Encoding: chunked\r\n\r\n");
				yield chunks(body);
			}
			case 1 -> {
				// only a body needs the end of the connection
				closes |= !method.equals("HEAD");
				head.append("\r\n");
				yield body;
			}
			default -> {
				head.append("Content-Length: ").append(body.length()).append("\r\n\r\n");
				yield body;
			}
		};
		return method.equals("HEAD") ? new Sent(head.toString(), "", closes) : new Sent(head + framed, body, closes);
	}

	private String chunks(String body) {
		StringBuilder chunks = new StringBuilder();
		int sent = 0;
		while (sent < body.length()) {
			int end = Math.min(body.length(), sent + 1 + this.random.nextInt(20_000));
			chunks.append(Integer.toHexString(end - sent))
				.append(this.random.nextBoolean() ? "" : ";extension=1")
				.append("\r\n")
				.append(body, sent, end)
				.append("\r\n");
			sent = end;
		}
		return chunks + "0\r\n" + (this.random.nextBoolean() ? "" : "Trailer: 1\r\n") + "\r\n";
	}

	/** Breaks off in the head, in a body of known length, or in a chunk. */
	private Sent broken(String method) {
		return switch (method.equals("HEAD") ? 0 : this.random.nextInt(3)) {
			case 0 -> new Sent(BROKEN_HEADS.get(this.random.nextInt(BROKEN_HEADS.size())), null, true);
			case 1 -> {
				String body = text(50_000);
				yield new Sent("HTTP/1.1 200 OK\r\nContent-Length: " + (body.length() + 1) + "\r\n\r\n" + body, null,
						true);
			}
			default -> new Sent("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
					+ BROKEN_CHUNKS.get(this.random.nextInt(BROKEN_CHUNKS.size())), null, true);
		};
	}

	private String text(int longest) {
		StringBuilder text = new StringBuilder();
		int length = this.random.nextInt(longest + 1);
		for (int i = 0; i < length; i++) {
			text.append((char) ('a' + (i + length) % 26));
		}
		return text.toString();
	}

	/**
	 * A response.
	 *
	 * @param bytes what the daemon sends
	 * @param body the body in it, or {@code null} if the client must fail
	 * @param closes whether the daemon then closes the connection
	 */
	private record Sent(String bytes, @Nullable String body, boolean closes) {

		@Override
		public String toString() {
			return this.bytes.substring(0, Math.min(300, this.bytes.length()));
		}

	}

}
