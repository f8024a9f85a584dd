package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManagerFactory;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.server.security.TestAuthority.Issued;
import org.awaitility.Awaitility;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A server that accepts tokens and client certificates on one port.
 */
@SpringBootTest(classes = ServedApplication.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "dockermod.security.token=" + CallersWithCertificateTests.TOKEN, "server.address=127.0.0.1",
				"dockermod.socket=", "management.endpoint.health.show-details=when-authorized",
				"server.ssl.bundle=node", "spring.ssl.bundle.pem.node.reload-on-update=true",
				"spring.ssl.bundle.watch.file.quiet-period=100ms" })
class CallersWithCertificateTests {

	static final String TOKEN = "correct-horse-battery-staple";

	private static final TestAuthority callers = new TestAuthority("CN=callers");

	private static final Issued ALICE = callers.issue("CN=Alice Müller,O=ops", KeyPurposeId.id_kp_clientAuth);

	@TempDir
	private static Path folder;

	@LocalServerPort
	private int port;

	@DynamicPropertySource
	static void certificates(DynamicPropertyRegistry settings) {
		writeCertificateOfNode();
		callers.write(authorities());
		settings.add("spring.ssl.bundle.pem.node.keystore.certificate", () -> folder.resolve("node.pem").toString());
		settings.add("spring.ssl.bundle.pem.node.keystore.private-key", () -> folder.resolve("node.key").toString());
		settings.add("dockermod.security.client-ca", () -> authorities().toString());
	}

	private static void writeCertificateOfNode() {
		new TestAuthority("CN=nodes").issue("CN=node", KeyPurposeId.id_kp_serverAuth)
			.write(folder.resolve("node.pem"), folder.resolve("node.key"));
	}

	private static Path authorities() {
		return folder.resolve("callers.pem");
	}

	@Test
	void postWhenAuthorityHasSignedServesCallerByItsSubject() throws Exception {
		HttpResponse<String> answer = post(ALICE);
		assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
		assertThat(answer.body()).isEqualTo("caller CN=Alice M\\C3\\BCller,O=ops");
	}

	@Test
	void postWhenOnlyTokenServesCaller() throws Exception {
		assertThat(post(null, "Authorization", "Bearer " + TOKEN).body()).isEqualTo("caller token");
	}

	@Test
	void postWhenNeitherIsSentNamesBothWays() throws Exception {
		HttpResponse<String> answer = post(null);
		assertThat(answer.statusCode()).isEqualTo(401);
		assertThat(answer.body()).contains("Credentials are missing: send a token",
				", or use a client certificate from a certificate authority in dockermod.security.client-ca");
	}

	@Test
	void postWhenTokenIsWrongIsUnauthorizedDespiteCertificate() throws Exception {
		assertThat(post(ALICE, "Authorization", "Bearer wrong").statusCode()).isEqualTo(401);
	}

	@Test
	void postWhenAuthorityIsForeignIsUnauthorized() throws Exception {
		for (String name : new String[] { "CN=others", "CN=callers" }) {
			assertUnauthorized(new TestAuthority(name).issue("CN=mallory", KeyPurposeId.id_kp_clientAuth),
					"The certificate of CN=mallory is not from a certificate authority that signs for this node's clients");
		}
	}

	@Test
	void postWhenCertificateIsNotForClientsIsUnauthorized() throws Exception {
		assertUnauthorized(callers.issue("CN=node2", KeyPurposeId.id_kp_serverAuth),
				"The certificate of CN=node2 is not for clients only (extended key usage clientAuth, without serverAuth)");
		assertUnauthorized(callers.issue("CN=node2", KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth),
				"is not for clients only");
		assertUnauthorized(callers.issue("CN=anything"), "is not for clients only");
	}

	@Test
	void postWhenCertificateHasExpiredIsUnauthorized() throws Exception {
		assertUnauthorized(callers.issue("CN=old", Duration.ofHours(-1), KeyPurposeId.id_kp_clientAuth),
				"The certificate of CN=old is valid only from ");
	}

	@Test
	void postWhenForeignPageMadeTheBrowserSendCertificateIsForbidden() throws Exception {
		assertThat(post(ALICE, "Origin", "https://evil.example").statusCode()).isEqualTo(403);
		assertThat(post(ALICE, "Sec-Fetch-Site", "cross-site").statusCode()).isEqualTo(403);
	}

	@Test
	void healthWhenCertificateCountsShowsDetails() throws Exception {
		HttpRequest.Builder health = request("/actuator/health").GET();
		assertThat(send(null, health).body()).doesNotContain("components");
		assertThat(send(ALICE, health).body()).contains("components");
	}

	@Test
	void getWhenTlsSessionIsResumedServesCaller() throws Exception {
		SSLSocketFactory sockets = tls(ALICE).getSocketFactory();
		Set<Long> sessions = new HashSet<>();
		for (int i = 0; i < 3; i++) {
			HttpsURLConnection connection = (HttpsURLConnection) uri("/who").toURL().openConnection();
			connection.setSSLSocketFactory(sockets);
			connection.setRequestProperty("Connection", "close");
			assertThat(connection.getResponseCode()).isEqualTo(200);
			sessions.add(connection.getSSLSession().map(SSLSession::getCreationTime).orElseThrow());
		}
		assertThat(sessions).hasSize(1);
	}

	@Test
	void postWhenNodeHasANewCertificateServesCaller() {
		writeCertificateOfNode();
		Awaitility.await().ignoreExceptionsInstanceOf(SSLException.class).until(() -> post(ALICE).statusCode() == 200);
	}

	@Slow
	@Test
	void postWhenAuthorityIsReplacedIsUnauthorizedOnTheSameConnection() throws Exception {
		try (HttpClient client = client(ALICE)) {
			HttpRequest request = request("/").POST(HttpRequest.BodyPublishers.noBody()).build();
			assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode()).isEqualTo(200);
			new TestAuthority("CN=successor").write(authorities());
			Awaitility.await()
				.until(() -> client.send(request, HttpResponse.BodyHandlers.ofString()).statusCode() == 401);
		}
		finally {
			callers.write(authorities());
			Awaitility.await().until(() -> post(ALICE).statusCode() == 200);
		}
	}

	private void assertUnauthorized(Issued certificate, String reason) throws Exception {
		HttpResponse<String> answer = post(certificate);
		assertThat(answer.statusCode()).isEqualTo(401);
		assertThat(answer.body()).contains(reason);
	}

	private HttpResponse<String> post(@Nullable Issued certificate, String... headers) throws Exception {
		HttpRequest.Builder request = request("/").POST(HttpRequest.BodyPublishers.noBody());
		return send(certificate, (headers.length > 0) ? request.headers(headers) : request);
	}

	private URI uri(String path) {
		return URI.create("https://localhost:" + this.port + path);
	}

	private HttpRequest.Builder request(String path) {
		return HttpRequest.newBuilder(uri(path)).timeout(Duration.ofSeconds(30));
	}

	private static HttpResponse<String> send(@Nullable Issued certificate, HttpRequest.Builder request)
			throws Exception {
		try (HttpClient client = client(certificate)) {
			return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
		}
	}

	private static HttpClient client(@Nullable Issued certificate) throws GeneralSecurityException, IOException {
		return HttpClient.newBuilder().sslContext(tls(certificate)).version(HttpClient.Version.HTTP_1_1).build();
	}

	private static SSLContext tls(@Nullable Issued certificate) throws GeneralSecurityException, IOException {
		KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
		trusted.load(null, null);
		try (InputStream in = Files.newInputStream(folder.resolve("node.pem"))) {
			trusted.setCertificateEntry("node", CertificateFactory.getInstance("X.509").generateCertificate(in));
		}
		TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
		trust.init(trusted);
		SSLContext context = SSLContext.getInstance("TLS");
		context.init((certificate != null) ? new KeyManager[] { certificate } : null, trust.getTrustManagers(), null);
		return context;
	}

}
