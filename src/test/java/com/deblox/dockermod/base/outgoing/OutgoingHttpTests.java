package com.deblox.dockermod.base.outgoing;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.FutureTask;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.server.security.TestAuthority;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStore;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Outgoing requests, with a proxy and a private certificate authority.
 */
class OutgoingHttpTests {

	private static final Duration LONG = Duration.ofSeconds(60);

	@TempDir
	private Path folder;

	private HttpServer plain;

	private HttpsServer secure;

	private String authority;

	@BeforeEach
	void start() throws IOException {
		Path file = this.folder.resolve("ca.pem");
		this.authority = file.toString();
		TestAuthority.Issued issued = new TestAuthority("CN=company").write(file)
			.issue("CN=service", KeyPurposeId.id_kp_serverAuth);
		this.plain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()), 0);
		this.secure = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
				0);
		this.secure
			.setHttpsConfigurator(new HttpsConfigurator(SslBundle
				.of(new PemSslStoreBundle(
						PemSslStore.of(List.of(issued.getCertificateChain("")), issued.getPrivateKey("")), null))
				.createSslContext()));
		for (HttpServer server : List.of(this.plain, this.secure)) {
			server.createContext("/", (exchange) -> {
				try (exchange) {
					String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
					exchange.getResponseHeaders().add("Location", "/elsewhere");
					exchange.sendResponseHeaders(307, 0);
					exchange.getResponseBody()
						.write((exchange.getRequestURI() + " " + body + " "
								+ new TreeSet<>(exchange.getRequestHeaders().keySet()))
							.getBytes(StandardCharsets.UTF_8));
				}
			});
			server.start();
		}
	}

	@AfterEach
	void stop() {
		this.plain.stop(0);
		this.secure.stop(0);
	}

	@ParameterizedTest
	@CsvSource({ "HTTPS_PROXY, https, CONNECT host-a:443", "https_proxy, https, CONNECT host-a:443",
			"HTTP_PROXY, http, POST http://host-a/a%2Fb?c=d", "http_proxy, http, POST http://host-a/a%2Fb?c=d" })
	void sendWhenProxyWantsLoginGivesItOnlyToTheProxy(String variable, String scheme, String request)
			throws IOException {
		try (TestProxy proxy = proxyTo(scheme)) {
			OutgoingHttp.Answer answer = post(
					Map.of(variable, proxy.url("ann:p%40ss+w:rd"), "SSL_CERT_FILE", this.authority),
					scheme + "://user:secret@host-a/a%2Fb?c=d");
			assertThat(answer.status()).isEqualTo(307);
			assertThat(answer.headers().get("LOCATION")).isEqualTo("/elsewhere");
			assertThat(answer.body()).startsWith("/a%2Fb?c=d hello ").doesNotContainIgnoringCase("authorization");
			assertThat(answer.isCut()).isFalse();
			assertThat(proxy.requests()).containsExactly(request);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "http", "https" })
	void sendWhenProxyRefusesNamesItWithoutPassword(String scheme) throws IOException {
		try (TestProxy proxy = proxyTo(scheme)) {
			Map<String, String> environment = Map.of(scheme + "_proxy", proxy.url("ann:other"));
			assertThatExceptionOfType(OutgoingException.class)
				.isThrownBy(() -> post(environment, scheme + "://host-a/"))
				.withMessageMatching("the proxy 127.0.0.1:\\d+ answers 407, so its login is missing or wrong");
		}
	}

	@Test
	void sendWhenCertificateIsForAnotherHostFails() throws IOException {
		try (TestProxy proxy = proxyTo("https")) {
			Map<String, String> environment = Map.of("HTTPS_PROXY", proxy.url("ann:p@ss+w:rd"), "SSL_CERT_FILE",
					this.authority);
			assertThatExceptionOfType(OutgoingException.class).isThrownBy(() -> post(environment, "https://host-b/"))
				.withMessageContainingAll("TLS fails", "host-b");
		}
	}

	@Test
	void sendTrustsAPrivateAuthorityOnlyIfTheHostHasIt() throws IOException {
		String address = "https://localhost:" + this.secure.getAddress().getPort();
		assertThatExceptionOfType(OutgoingException.class).isThrownBy(() -> post(Map.of(), address))
			.withMessageStartingWith("TLS fails");
		assertThatExceptionOfType(OutgoingException.class)
			.isThrownBy(() -> post(Map.of("SSL_CERT_FILE", this.folder.toString()), address))
			.withMessageEndingWith("in which the node can read no PEM certificate");
		Path bundle = Files.writeString(this.folder.resolve("bundle.pem"),
				"# Főtanúsítvány\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
						+ Files.readString(Path.of(this.authority)));
		OutgoingHttp.Answer answer = new OutgoingHttp(Map.of(),
				HostTrust.load(Map.of(), List.of(this.folder.resolve("none"), bundle)))
			.send("GET", URI.create(address + "/long"), Map.of(), null, LONG, 3);
		assertThat(answer.body()).isEqualTo("/lo");
		assertThat(answer.isCut()).isTrue();
	}

	@Test
	void sendWhenServiceIsSilentGivesUpAndDisconnects() throws IOException {
		try (ServerSocket silent = new ServerSocket(TestPorts.reserve(), 0, InetAddress.getLoopbackAddress())) {
			URI address = URI.create("http://127.0.0.1:" + silent.getLocalPort());
			FutureTask<OutgoingHttp.Answer> call = new FutureTask<>(
					() -> new OutgoingHttp(Map.of(), null).send("GET", address, Map.of(), null, LONG, 1));
			Thread caller = Thread.ofVirtual().start(call);
			silent.setSoTimeout(60_000);
			try (Socket connection = silent.accept()) {
				connection.setSoTimeout(30_000);
				assertThat(connection.getInputStream().read()).isEqualTo('G');
				caller.interrupt();
				assertThat(connection.getInputStream().readAllBytes()).asString().startsWith("ET / ");
			}
			assertThat(call).failsWithin(LONG).withThrowableThat().withMessageEndingWith("this node stops");
			assertThatExceptionOfType(OutgoingException.class)
				.isThrownBy(() -> new OutgoingHttp(Map.of(), null).send("GET", address, Map.of(), null,
						Duration.ofMillis(50), 1))
				.withMessage("it does not answer in time");
		}
	}

	@Slow(sample = { 1, 7, 13 })
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                  | example.com      | true
			''                  | localhost        | false
			''                  | 127.0.0.2        | false
			''                  | [::1]            | false
			*                   | example.com      | false
			a.org, Example.com  | chat.EXAMPLE.com | false
			example.com         | example.com      | false
			example.com         | badexample.com   | true
			.example.com        | example.com      | true
			*.example.com       | a.example.com    | false
			example.com:443     | example.com      | false
			example.com:443     | example.com:8443 | true
			10.0.0.0/9          | 10.127.0.1       | false
			10.0.0.0/9          | 10.128.0.1       | true
			10.0.0.0/99,,::/0   | 10.0.0.1         | true
			10.0.0.1            | 10.0.0.1:8443    | false
			fd00::/8            | [fd00::1]        | false
			fd00::1             | [fd00:0::1]      | false
			[fd00::1]:8443      | [fd00::1]        | true
			""")
	void proxyForFollowsNoProxyAsGoDoes(String exempt, String host, boolean isProxied) throws IOException {
		ProxyVariables variables = new ProxyVariables(
				Map.of("HTTPS_PROXY", "my_proxy:3128", "https_proxy", "other", "no_proxy", exempt));
		assertThat(String.valueOf(variables.proxyFor(URI.create("https://" + host))))
			.isEqualTo(isProxied ? "the proxy my_proxy:3128" : "null");
	}

	@ParameterizedTest
	@ValueSource(strings = { "socks5://ann:secret@proxy", "https://ann:secret@proxy", "http://ann:secret%@proxy",
			"http://ann:secret", "proxy:99999" })
	void proxyForWhenVariableIsWrongDoesNotShowIt(String value) {
		assertThatExceptionOfType(OutgoingException.class)
			.isThrownBy(() -> new ProxyVariables(Map.of("HTTP_PROXY", value)).proxyFor(URI.create("http://host-a")))
			.withMessage("HTTP_PROXY is not of the form http://HOST:PORT or http://USER:PASSWORD@HOST:PORT")
			.withNoCause();
	}

	private TestProxy proxyTo(String scheme) throws IOException {
		return new TestProxy("ann:p@ss+w:rd",
				(scheme.equals("https") ? this.secure : this.plain).getAddress().getPort());
	}

	private static OutgoingHttp.Answer post(Map<String, String> environment, String address) throws OutgoingException {
		return new OutgoingHttp(environment, null).send("POST", URI.create(address), Map.of(),
				"hello".getBytes(StandardCharsets.UTF_8), LONG, 1000);
	}

}
