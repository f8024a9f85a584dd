package com.deblox.dockermod.cli;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import javax.net.ssl.SSLContext;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.projects.DeployFixture;
import com.deblox.dockermod.cli.projects.LocalCompose;
import com.deblox.dockermod.cli.projects.LocalProject;
import com.deblox.dockermod.cli.projects.ProjectBuild;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.SecurityFixtures;
import com.deblox.dockermod.server.security.SignedToken;
import com.deblox.dockermod.server.security.SignedTokens;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.pem.PemSslStoreBundle;
import org.springframework.boot.ssl.pem.PemSslStoreDetails;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Certificates, shares and renewals, from the command to a whole node without a daemon.
 */
@Slow
class PersonalAccessTests {

	private static final String ADMIN = "a-token-of-administrators";

	private static final String SECRET = "a-secret-of-the-cluster";

	private static final AtomicInteger FOLDERS = new AtomicInteger();

	@TempDir
	private static Path home;

	private static ConfigurableApplicationContext node;

	private static String plain;

	private static String tls;

	@BeforeAll
	static void start() throws IOException {
		int port = TestPorts.reserve();
		node = SpringApplication.run(DockerModApplication.class, "--server.port=0", TestMembers.ANY_PORT,
				"--dockermod.node.name=node1", "--dockermod.join=false", "--dockermod.socket=",
				"--dockermod.tls.port=" + port, "--dockermod.cluster-address=personal" + ProcessHandle.current().pid(),
				"--dockermod.docker.host=unix:///nonexistent/docker.sock", "--dockermod.security.token=" + ADMIN,
				"--dockermod.security.secret-file=" + Files.writeString(home.resolve("secret"), SECRET));
		plain = "http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port");
		tls = "https://127.0.0.1:" + port;
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	private static CommandResult run(String address, String token, String words) {
		return CommandResult.with(Map.of("DOCKERMOD_NODE", address, "DOCKERMOD_TOKEN", token, "HOME", home.toString()),
				false, words.split(" ", -1));
	}

	private static String output(String token, String words) {
		CommandResult result = run(token.equals(ADMIN) ? plain : tls, token, words);
		assertThat(result.status()).as(result.err()).isZero();
		return result.out().strip();
	}

	private static String issue(String words) {
		return output(ADMIN, "token create " + words);
	}

	private static DockerFolder context(String token) {
		DockerFolder folder = new DockerFolder(home.resolve("folder" + FOLDERS.incrementAndGet()));
		assertThat(output(token, "context cluster --docker-config " + folder.path())).contains(tls);
		return folder;
	}

	/** A client that has only the files of a context, as the docker command has. */
	private static NodeClient client(DockerFolder folder) {
		Path files = folder.certificates("cluster");
		SSLContext context = SslBundle
			.of(new PemSslStoreBundle(
					PemSslStoreDetails.forCertificate("file:" + files.resolve("cert.pem"))
						.withPrivateKey("file:" + files.resolve("key.pem")),
					PemSslStoreDetails.forCertificate("file:" + files.resolve("ca.pem"))))
			.createSslContext();
		NodeAddress address = NodeAddress.parse(tls, "--node");
		return new NodeClient(address, address.tlsDialer(context), null);
	}

	/** Returns the user that a context authenticates as, or why it is refused. */
	private static String me(DockerFolder folder) {
		try (NodeClient client = client(folder)) {
			return client.get(DockerPath.of("cluster", "me")).toString();
		}
		catch (CommandException ex) {
			return ex.getMessage();
		}
	}

	@Test
	void contextAtPlainAddressHasCertificateOfPersonAndNoToken() throws IOException {
		String token = issue("alice@example.com --group ops --default-group dev");
		DockerFolder folder = new DockerFolder(home.resolve(".dockermod"));
		folder.writeToken("an-older-token");
		CommandResult result = run(plain, token, "context cluster");
		assertThat(result.err()).isEmpty();
		assertThat(result.out()).contains(tls, "DOCKER_CERT_PATH=" + folder.certificates("cluster"));
		assertThat(me(folder)).contains(
				"\"name\":\"alice@example.com\",\"role\":\"user\",\"groups\":[\"dev\",\"ops\"],\"defaultGroup\":\"dev\"");
		try (Stream<Path> files = Files.walk(folder.path())) {
			assertThat(files.filter(Files::isRegularFile)).hasSize(5).allSatisfy((file) -> {
				assertThat(Files.readString(file)).doesNotContain(token, "Bearer", home.toString());
				assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
			});
		}
		assertThat(output(ADMIN, "token list")).contains("dev (default),ops");
	}

	@Test
	void buildOfDeployHasCertificateOfPersonAndNoToken(@TempDir Path machine) throws IOException {
		try (DeployFixture user = new DeployFixture(machine)) {
			DockerFolder copy = new DockerFolder(machine.resolve("copy"));
			user.variables.putAll(Map.of("DOCKERMOD_NODE", plain, "DOCKERMOD_TOKEN", issue("bea"), "COPY",
					Files.createDirectories(copy.certificates("cluster")).toString()));
			user.dockerConfig("{\"HttpHeaders\": {\"authorization\": \"Bearer another\"}}");
			user.program("docker", "cp \"$DOCKER_CERT_PATH\"/*.pem \"$COPY\"; env; cat \"$DOCKER_CONFIG/config.json\"");
			ByteArrayOutputStream out = new ByteArrayOutputStream();
			DockerModCommand command = new DockerModCommand(user.environment(out));
			new ProjectBuild(command, null, "").run(new LocalProject(new LocalCompose(command.environment(), machine),
					List.of(), machine, List.of(), List.of(), List.of(), false, Set.of(), CliJson.read("{}")));
			command.node().close();
			assertThat(out.toString(StandardCharsets.UTF_8)).contains("DOCKER_HOST=" + tls.replace("https", "tcp"))
				.doesNotContain("Bearer", "DOCKER_BUILDKIT");
			assertThat(me(copy)).contains("\"name\":\"bea\"");
		}
	}

	@Test
	void revokeEndsCertificateAndItsStream() throws IOException {
		String token = issue("bob");
		DockerFolder folder = context(token);
		try (NodeClient client = client(folder);
				EngineResponse events = client.open("GET", DockerPath.of("cluster", "events"), Map.of(),
						Deadline.in(Duration.ofSeconds(30)))) {
			CompletableFuture<?> reading = CompletableFuture.supplyAsync(
					() -> catchThrowable(() -> events.body().transferTo(OutputStream.nullOutputStream())),
					Thread::startVirtualThread);
			DockerFolder other = context(issue("bob"));
			assertThat(reading).isNotDone();
			output(ADMIN, "token revoke " + SignedTokens.idIn(token));
			assertThat(me(folder)).startsWith("This token of bob was revoked");
			assertThat(reading).succeedsWithin(Duration.ofSeconds(30));
			assertThat(me(other)).contains("\"name\":\"bob\"");
			output(ADMIN, "token revoke bob");
			assertThat(me(other)).startsWith("This token of bob was revoked");
		}
	}

	@Test
	void contextsOfBothSecretsWorkWhileBothAreThere() throws IOException {
		String old = issue("carol");
		DockerFolder before = context(old);
		try {
			giveSecrets(SECRET, "the-next-secret-of-it");
			DockerFolder between = context(old);
			giveSecrets("the-next-secret-of-it", SECRET);
			DockerFolder late = context(old);
			DockerFolder after = context(issue("carol"));
			assertThat(List.of(before, between, late, after))
				.allSatisfy((folder) -> assertThat(me(folder)).contains("\"name\":\"carol\""));
			giveSecrets("the-next-secret-of-it");
			assertThat(me(after)).contains("\"name\":\"carol\"");
			assertThat(List.of(before, between, late))
				.allSatisfy((folder) -> assertThat(me(folder)).doesNotContain("\"name\""));
			assertThat(run(tls, old, "nodes").err()).contains("or from a new secret", "ask an administrator");
		}
		finally {
			giveSecrets(SECRET);
		}
	}

	private static void giveSecrets(String... secrets) throws IOException {
		ClusterSecret secret = node.getBean(ClusterSecret.class);
		PrivateFiles.replace(home.resolve("secret"), String.join("\n", secrets));
		await().until(() -> secret.fileKeys().size() == secrets.length
				&& Arrays.equals(secret.fileKeys().getFirst(), new ClusterSecret(secrets[0]).fileKeys().getFirst()));
	}

	@Test
	void tokenOfAnotherClusterIsNeverSent() {
		Instant now = Instant.now();
		String foreign = SecurityFixtures.signedTokens().sign(new SignedToken("eve:1", new Caller("eve"), now, now));
		// a node that got the token would answer that it does not know it
		assertThat(run(tls, foreign, "nodes").err()).contains("comes from another cluster than the token",
				"ask an administrator for a new token");
		assertThat(run(plain, foreign, "context foreign").err()).contains("is no node for this token");
		assertThat(run(plain, foreign, "certificates cluster-ca").status()).isEqualTo(1);
	}

	@Test
	void contextWhenNodeHasNoSecretHasTokenAndWarns() throws IOException {
		String token = issue("dave");
		Path folder = Files.createDirectories(home.resolve("bin"));
		Files.createSymbolicLink(folder.resolve("docker"), Path.of("/bin/true"));
		try (FakeNode alone = new FakeNode().error("/cluster/authority", 409, "{}")) {
			CommandResult result = CommandResult.with(
					Map.of("DOCKERMOD_NODE", alone.url(), "DOCKERMOD_TOKEN", token, "PATH", folder.toString()), false,
					"context", "--docker-config", folder.toString());
			assertThat(result.err()).contains("issues no certificates", "sends the token in plain text");
			assertThat(folder.resolve("config.json")).content().contains(token);
			assertThat(alone.headers).noneMatch((headers) -> headers.containsKey("Authorization"));
		}
	}

	@Test
	void authorityLetsAdministratorUseTls() throws IOException {
		Path file = Files.writeString(home.resolve("ca.pem"), output(ADMIN, "certificates cluster-ca"));
		assertThat(run(tls, ADMIN, "nodes").err()).contains("--cacert", "dockermod certificates cluster-ca");
		assertThat(run(tls, ADMIN, "nodes --cacert " + file).out()).contains("node1");
	}

	@Test
	void certificateNeedsPersonalTokenAndStrongKey() throws GeneralSecurityException {
		KeyPairGenerator weak = KeyPairGenerator.getInstance("RSA");
		weak.initialize(1024);
		assertThat(refusal(ADMIN, Pem.of(CertificateAuthority.newKey().getPublic())))
			.contains("needs a personal token");
		String token = issue("frank");
		assertThat(List.of("", "-----BEGIN PUBLIC KEY-----A-----END PUBLIC KEY-----",
				Pem.of(weak.generateKeyPair().getPublic()), Pem.of(CertificateAuthority.newKey().getPrivate())))
			.allSatisfy((key) -> assertThat(refusal(token, key)).contains("has no usable key"));
	}

	private static String refusal(String token, String key) {
		NodeAddress address = NodeAddress.parse(plain, "--node");
		try (NodeClient client = new NodeClient(address, address.dialer(null), token)) {
			return String.valueOf(catchThrowable(() -> client.exchange("POST", DockerPath.of("cluster", "certificates"),
					JsonNodeFactory.instance.objectNode().put("publicKey", key))));
		}
	}

	@Test
	void renewReplacesFileAndContextUntilRevoked() throws IOException {
		String first = issue("ci --renewable --days 2");
		Path file = Files.writeString(home.resolve("ci.token"), "# CI\r\nBearer " + first, StandardCharsets.UTF_16);
		DockerFolder folder = context(first);
		String key = Files.readString(folder.certificates("cluster").resolve("key.pem"));
		String before = me(folder);
		String renew = "token renew --token-file " + file + " --context cluster --docker-config " + folder.path();
		// the end has whole seconds
		await().pollInterval(Duration.ofMillis(300))
			.until(() -> output(first, renew).isEmpty() && !Files.readString(file).contains(first));
		assertThat(file).content().startsWith("# CI\r\nBearer eyJ");
		assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
		assertThat(me(folder)).contains("\"name\":\"ci\"").isNotEqualTo(before);
		assertThat(folder.certificates("cluster").resolve("key.pem")).hasContent(key);
		try (NodeClient client = client(folder)) {
			assertThatExceptionOfType(CommandException.class)
				.isThrownBy(() -> client.post(DockerPath.of("cluster", "me", "renew")))
				.withMessageContaining("no renewable token");
		}
		assertThat(run(tls, issue("ordinary"), "token renew").err()).contains("no renewable token");
		output(ADMIN, "token revoke " + SignedTokens.idIn(first));
		assertThat(run(tls, first, renew).err()).contains("was revoked");
		assertThat(me(folder)).contains("was revoked");
	}

	@Test
	void shareIsForOwnProjectsAndEndsWithItsPerson() {
		project("shop", "grace");
		project("shop", "@team");
		project("secret", "heidi");
		String grace = issue("grace --group team");
		assertThat(run(tls, grace, "share secret").err()).startsWith("No such project: secret");
		assertThat(run(tls, grace, "share shop").err()).contains("add --owner @team or --owner grace");
		String reader = output(grace, "share shop --owner @team");
		DockerFolder folder = context(reader);
		assertThat(me(folder)).contains("\"role\":\"reader\"", "\"project\":\"shop\",\"owner\":\"@team\"");
		assertThat(List.of("share shop", "share --list", "token renew", "share --revoke " + SignedTokens.idIn(reader)))
			.allSatisfy((words) -> assertThat(run(tls, reader, words).status()).as(words).isEqualTo(1));
		String ofAdmin = SignedTokens.idIn(output(ADMIN, "share secret"));
		assertThat(output(grace, "share --list")).contains(SignedTokens.idIn(reader)).doesNotContain("secret");
		assertThat(run(tls, grace, "share --revoke " + ofAdmin).err()).startsWith("No such share");
		assertThat(output(ADMIN, "share --revoke " + ofAdmin)).endsWith("is revoked.");
		output(ADMIN, "token revoke grace");
		assertThat(me(folder)).contains("was revoked");
	}

	private static void project(String name, String owner) {
		node.getBean(ContainerIndex.class)
			.add(new ContainerEntry(Sha256.hex(name + owner), new NodeName("node1"), List.of(name + owner), "busybox",
					"running", Map.of(Labels.PROJECT, name, Caller.OWNER, owner), 1, List.of()));
	}

}
