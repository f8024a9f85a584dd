package com.deblox.dockermod.server.security;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A server whose clients have signed tokens.
 */
@SpringBootTest(classes = { ServedApplication.class, CallersWithSignedTokenTests.Register.class },
		webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "dockermod.security.token=a-token-of-administrators",
				"dockermod.security.secret=a-secret-of-the-cluster", "server.address=127.0.0.1", "dockermod.socket=" })
class CallersWithSignedTokenTests {

	private static final Set<String> REVOKED = ConcurrentHashMap.newKeySet();

	@LocalServerPort
	private int port;

	@Autowired
	private SignedTokens tokens;

	private String token(String name, Instant expires) {
		return this.tokens.sign(new SignedToken(name + ":1", new Caller(name, Caller.Role.USER, Set.of("dev")),
				expires.minus(1, ChronoUnit.DAYS), expires));
	}

	private String token(String name) {
		return token(name, Instant.now().plusSeconds(60).truncatedTo(ChronoUnit.SECONDS));
	}

	private RawHttp.Answer ask(String authorization) {
		return RawHttp.request(this.port, "GET /who").header("Authorization", authorization).send();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Bearer ", "Basic " })
	void tokenWhenValidServesItsPerson(String scheme) {
		String token = token("alice");
		String credentials = scheme.equals("Bearer ") ? token
				: Base64.getEncoder().encodeToString(("x:" + token).getBytes(StandardCharsets.UTF_8));
		assertThat(ask(scheme + credentials).body()).isEqualTo("caller alice");
	}

	@Test
	void tokenWhenItFollowsByteOrderMarkServesItsPerson() {
		assertThat(ask("Bearer \u00ef\u00bb\u00bf" + token("alice")).body()).isEqualTo("caller alice");
	}

	@Test
	void tokenWhenExpiredIsUnauthorized() {
		RawHttp.Answer answer = ask("Bearer " + token("alice", Instant.parse("2026-01-01T00:00:00Z")));
		assertThat(answer.status()).isEqualTo(401);
		assertThat(answer.body()).contains("This token of alice expired at 2026-01-01T00:00:00Z: send a token");
	}

	@Test
	void tokenWhenForgedIsUnauthorized() {
		String token = token("alice");
		RawHttp.Answer answer = ask("Bearer " + token.substring(0, token.length() - 5) + "AAAAA");
		assertThat(answer.status()).isEqualTo(401);
		assertThat(answer.body()).contains("These credentials are wrong").doesNotContain("alice");
	}

	@Test
	void tokenWhenRevokedIsRefusedAndEndsItsStreamsOnly() throws IOException {
		try (Stream bob = new Stream(token("bob")); Stream carol = new Stream(token("carol"))) {
			REVOKED.add("bob");
			assertThat(ask("Bearer " + token("bob")).body()).contains("This token of bob was revoked: send a token");
			assertThat(ask("Bearer " + token("bob")).header("X-DockerMod-Cause")).isEqualTo("ENDED_TOKEN");
			assertThat(bob.isEnded()).isTrue();
			assertThat(carol.socket.getInputStream().available()).isZero();
			assertThat(ask("Bearer " + token("carol")).status()).isEqualTo(200);
		}
	}

	/**
	 * A client of an endless stream.
	 */
	private final class Stream implements AutoCloseable {

		private final Socket socket = new Socket(InetAddress.getLoopbackAddress(),
				CallersWithSignedTokenTests.this.port);

		private final BufferedReader reader = new BufferedReader(
				new InputStreamReader(this.socket.getInputStream(), StandardCharsets.UTF_8));

		Stream(String token) throws IOException {
			this.socket.setSoTimeout(10_000);
			this.socket.getOutputStream()
				.write(("GET /stream HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n")
					.getBytes(StandardCharsets.UTF_8));
			assertThat(this.reader.readLine()).isEqualTo("HTTP/1.1 200 ");
			while (!this.reader.readLine().isEmpty()) {
				// the next header
			}
		}

		boolean isEnded() throws IOException {
			return this.reader.readLine() == null;
		}

		@Override
		public void close() throws IOException {
			this.socket.close();
		}

	}

	/** A register, and a stream that is silent until it is closed. */
	static class Register {

		@Bean
		TokenRegister register() {
			return (token) -> !REVOKED.contains(token.caller().name());
		}

		@Bean
		ServletRegistrationBean<HttpServlet> stream() {
			return new ServletRegistrationBean<>(new HttpServlet() {
				@Override
				protected void doGet(HttpServletRequest request, HttpServletResponse response)
						throws IOException, ServletException {
					CountDownLatch closed = new CountDownLatch(1);
					StreamedResponse.send(request, response, new EngineResponse(new NodeName("node1"), 200, Map.of(),
							new Silence(closed), closed::countDown), null, true);
				}
			}, "/stream");
		}

	}

	private static final class Silence extends InputStream {

		private final CountDownLatch closed;

		Silence(CountDownLatch closed) {
			this.closed = closed;
		}

		@Override
		public int read() throws IOException {
			try {
				this.closed.await(Duration.ofMinutes(1).toSeconds(), java.util.concurrent.TimeUnit.SECONDS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			throw new IOException("closed");
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			return read();
		}

	}

}
