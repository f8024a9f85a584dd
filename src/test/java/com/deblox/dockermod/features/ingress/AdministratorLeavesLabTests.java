package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.UUID;

import javax.net.ssl.SSLSocket;

import com.deblox.dockermod.docs.Page;
import com.deblox.dockermod.features.ingress.certificates.ChallengeResponder;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.security.crypto.bcrypt.BCrypt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * Follows "When an administrator leaves" of {@code docs/operate/security.md}. Each
 * credential works before its step, and not afterwards. The logins, the firewall and the
 * credentials that other services check are not the cluster's, and are left out.
 */
@Tag("release-variants")
class AdministratorLeavesLabTests extends AbstractIngressLabTests {

	private static final Path SECRET = lab.folder().resolve("secret");

	private static final Path TOKEN = lab.folder().resolve("token");

	private static final Path METRICS_TOKEN = lab.folder().resolve("metrics-token");

	private static final String ME = "/cluster/me";

	private static final String METRICS = "/actuator/prometheus";

	private final String oldSecret = contentOf(SECRET.toFile()).strip();

	private final String oldToken = lab.token();

	private final String oldMetricsToken = lab.metricsToken();

	private final String newToken = UUID.randomUUID().toString();

	private final String wiki = this.zone + ".internal";

	@Test
	void pageHasTheStepsOfThisTest() {
		assertThat(contentOf(Path.of("docs/operate/security.md").toFile())).containsSubsequence(
				"### When an administrator leaves", "Revoke their tokens", "--password-file",
				"Replace the cluster's token", "Replace the cluster's secret", "the secrets of projects", "middlewares",
				"the metrics token", "dockermod certificates order", "dockermod certificates replace-keys",
				"dockermod backups run");
	}

	@Test
	void oldCredentialsStopWorkingWhileTheSitesKeepServing() throws IOException {
		setUpSite();
		Person leaver = Person.of(node1, this.folder, "leaver", "admin");
		Person spare = Person.of(node1, this.folder, "spare", "admin");
		Path certificate = contextOf(spare);

		assertStatus(200, ME, leaver.token());
		type("dockermod token revoke leaver");
		assertStatus(401, ME, leaver.token());

		type("""
				RESTIC_PASSWORD=old restic -r old cat config
				echo new >password; dockermod backups setup $PWD/new --password-file password --directory .
				""");

		replaceToken(TOKEN, ME, this.oldToken, this.newToken);

		// a token under another name outlives the revocation and the cluster's token
		assertStatus(200, ME, spare.token());
		assertThat(ps(certificate).output()).contains("site-web-1");
		replaceSecret(UUID.randomUUID().toString());
		assertStatus(401, ME, spare.token());
		assertThat(ps(certificate).exit()).isNotZero();

		type("printf second | dockermod secret set -p site WORD; dockermod deploy");
		setPassword("new");
		visitor().await(node1, this.shop, "/", "page of second");
		await(60).untilAsserted(() -> assertThat(visitWiki(domainsCa(), "old")).contains(" 401 "));
		replaceToken(METRICS_TOKEN, METRICS, this.oldMetricsToken, UUID.randomUUID().toString());

		replaceKeysOfDomains();

		assertThat(type("""
				dockermod backups run --directory .
				dockermod backups secret site WORD --at latest --directory .
				RESTIC_PASSWORD=old restic -r new cat config || echo refused
				""")).contains("1 of 1 backups are complete", "second", "wrong password", "refused");

		restartAllNodes();
		assertStatus(401, ME, this.oldToken);
		assertStatus(401, ME, spare.token());
		Person colleague = Person.of(new LabNode(node2.name(), node2.uri(), this.newToken), this.folder, "colleague",
				"admin");
		assertThat(ps(contextOf(colleague)).output()).contains("site-web-1");
		assertThat(type("dockermod secret export -p site WORD")).contains("second");
		visitor().await(node1, this.shop, "/", "page of second");
		await(60).untilAsserted(() -> assertThat(visitWiki(domainsCa(), "new")).contains("page of second"));
	}

	private void setUpSite() throws IOException {
		point(this.shop, node1);
		run("ingress", "add", "node1");
		setPassword("old");
		Files.writeString(this.folder.resolve("compose.yaml"), """
				name: site
				services:
				  web:
				    image: busybox
				    command: [sh, -c, '%s']
				    environment: {V: '${WORD:?}'}
				    stop_signal: SIGKILL
				    healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 1s}
				    labels:
				      dockermod.port: 80
				      dockermod.domain: %s
				      dockermod.domain.wiki: %s
				      dockermod.middlewares.wiki: staff
				    deploy: {replicas: 2}
				networks: {default: {labels: {dockermod.placement: spread}}}
				""".formatted(SERVER.replace("$", "$$"), this.shop, this.wiki));
		type("""
				printf first | dockermod secret set -p site WORD; dockermod deploy
				echo old >password; dockermod backups setup $PWD/old --password-file password --directory .
				""");
		visitor().await(node1, this.shop, "/", "page of first");
		await(60).untilAsserted(() -> assertThat(visitWiki(domainsCa(), "old")).contains("page of first"));
	}

	private void replaceKeysOfDomains() throws IOException {
		Visitor oldCa = domainsCa();
		PublicKey oldKey = keyOfShop();
		String oldAccount = answerToChallenge();
		assertThat(visitor().failuresDuring(this.shop, List.of(node1), () -> {
			type("dockermod certificates replace-keys");
			await(60).ignoreExceptions().until(() -> !keyOfShop().equals(oldKey));
		})).isEmpty();
		await(60).untilAsserted(() -> assertThat(visitWiki(domainsCa(), "new")).contains("page of second"));
		assertThat(visitWiki(oldCa, "new")).contains("SSLHandshakeException");
		assertThat(answerToChallenge()).isNotEqualTo(oldAccount);
	}

	private PublicKey keyOfShop() throws IOException {
		try (SSLSocket socket = visitor().open(node1, this.shop)) {
			return socket.getSession().getPeerCertificates()[0].getPublicKey();
		}
	}

	/** The answer names the only account for which a CA validates the domain. */
	private String answerToChallenge() throws IOException {
		try (Socket socket = Visitor.connect(node1, 80)) {
			String response = Visitor.get(socket, this.shop, ChallengeResponder.PREFIX + "a".repeat(22));
			assertThat(response).startsWith("HTTP/1.0 200");
			return response.substring(response.indexOf("\r\n\r\n"));
		}
	}

	private Visitor domainsCa() {
		return Visitor.trusting(type("dockermod certificates domains-ca"));
	}

	private String visitWiki(Visitor visitor, String password) {
		return visitor.get(node1, this.wiki, "/", Visitor.login("ada", password));
	}

	private void setPassword(String password) throws IOException {
		Files.writeString(this.folder.resolve("staff.yaml"),
				"basicAuth: {users: ['ada:" + BCrypt.hashpw(password, BCrypt.gensalt(4)) + "']}");
		type("dockermod ingress add-middleware staff staff.yaml");
	}

	/** Returns a folder for docker with the person's client certificate. */
	private Path contextOf(Person person) throws IOException {
		Path token = Files.writeString(person.config().resolve("token"), person.token());
		Path config = person.config().resolve("context");
		Dockermod context = Dockermod.run(node2, "context", "cluster", "--token-file", token.toString(),
				"--docker-config", config.toString());
		assertThat(context.status()).as(context.toString()).isZero();
		return config;
	}

	/** Skips the check of the node's certificate, so that only the node can refuse. */
	private static Docker ps(Path config) {
		return Docker.other("", "sh", "-c", "cd " + config + "/contexts/tls/*/docker && "
				+ "curl -fsSk --cert cert.pem --key key.pem https://" + node2.address() + ":2376/containers/json");
	}

	private static void replaceToken(Path file, String path, String old, String next) throws IOException {
		Files.writeString(file, old + "\n" + next + "\n");
		assertStatus(200, path, next);
		assertStatus(200, path, old);
		Files.writeString(file, next + "\n");
		assertStatus(401, path, old);
		assertStatus(200, path, next);
	}

	/** Runs the commands of the page. The hosts of the lab share one file. */
	private static void replaceSecret(String next) {
		String commands = Page.read(Path.of("docs/operate/by-hand.md")).fenceWith("give()").content();
		Lab.execute(List.of("bash", "-ec",
				"ssh() { cat >/dev/null; }\n" + commands.replace("/etc/dockermod/secret", SECRET.toString())
					.replace("$(openssl rand -hex 32)", next)));
	}

	/** The nodes must open their encrypted files with only the new secret. */
	private void restartAllNodes() {
		Lab.NODES.forEach((node) -> breaks("stop", node));
		Lab.NODES.forEach((node) -> lab.run("start", node, "--no-wait"));
		lab.run("wait");
	}

	private static void assertStatus(int status, String path, String token) {
		lab.nodes()
			.forEach((node) -> await(30).untilAsserted(() -> assertThat(
					Http.send("GET", node.uri() + path, null, "Authorization", "Bearer " + token).status())
				.as("%s at %s", path, node.name())
				.isEqualTo(status)));
	}

	/** Runs commands as root on a host, who needs no token. */
	private String type(String commands) {
		return lab.run("shell", "node1", "bash", "-ec", "exec 2>&1; cd " + this.folder + "\n" + commands);
	}

	@AfterEach
	void restoreCredentialsOfLab() throws IOException {
		Files.writeString(TOKEN, this.oldToken + "\n");
		Files.writeString(METRICS_TOKEN, this.oldMetricsToken + "\n");
		repair();
		if (!contentOf(SECRET.toFile()).strip().equals(this.oldSecret)) {
			replaceSecret(this.oldSecret);
		}
		lab.run("wait");
		node1.send("POST", "/cluster/backups/nightly?expected=false");
		Dockermod.run(node1, "projects", "purge", "site", "--volumes", "--yes");
	}

}
