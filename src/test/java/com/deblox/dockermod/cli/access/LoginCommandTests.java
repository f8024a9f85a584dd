package com.deblox.dockermod.cli.access;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.features.oidc.SignInHttp;
import com.deblox.dockermod.features.oidc.SignInNode;
import com.deblox.dockermod.features.oidc.TestProvider;
import com.deblox.dockermod.server.security.Pem;
import com.deblox.dockermod.server.security.PersonalCertificates;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code dockermod login} and {@code logout}, with a real provider.
 */
@Slow
class LoginCommandTests {

	private static final Pattern ADDRESS = Pattern.compile("(?m)^  (http\\S+)\n");

	private final TestProvider provider = TestProvider.get();

	private SignInNode node = SignInNode.first();

	private final TestClock clock = new TestClock();

	@TempDir
	private Path home;

	@AfterEach
	void restore() {
		this.provider.isDown = false;
		this.provider.offersDeviceFlow = true;
	}

	@Test
	void loginOnAnyDeviceRenewsAndKeepsItsFilesPrivate() throws IOException {
		this.provider.knows("ann", "/dev/team");
		CommandResult result = login("ann");
		assertThat(result.err()).contains("on any device, and confirm the code ");
		assertThat(result.out())
			.startsWith("You are signed in as ann@oidc, with the role user and the groups dev, until ");
		try (Stream<Path> files = Files.walk(this.home.resolve(".dockermod"))) {
			assertThat(files)
				.allSatisfy((file) -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
					.endsWith("------"));
		}
		this.provider.requests.clear();
		assertThat(result.out() + result.err()).doesNotContain(token());
		this.clock.goOn(Duration.ofDays(2));
		assertThat(run("nodes").status()).isZero();
		assertThat(this.provider.requests).contains("/oauth2/token");
	}

	@Test
	void dryRunNeitherSignsInNorOut() throws IOException {
		assertThat(run("login", "--dry-run", "--node", this.node.origin).out()).startsWith("You would sign in at ");
		assertThat(this.home).isEmptyDirectory();
		this.provider.knows("ann", "/dev/team");
		login("ann");
		String before = Files.readString(file());
		assertThat(run("login", "--dry-run").out()).startsWith("You would renew your sign-in at ");
		assertThat(run("logout", "--dry-run").out()).startsWith("You would be signed out at ");
		assertThat(file()).hasContent(before);
	}

	@Test
	void loginGivesTheDockerCommandACertificateUntilLogout() throws IOException {
		int port = TestPorts.reserve();
		DockerFolder docker = new DockerFolder(Files.createDirectory(this.home.resolve(".docker")));
		Path config = Files.writeString(docker.path().resolve("config.json"),
				"{\"currentContext\": \"desktop\", \"auths\": {}}");
		Path files = docker.certificates("dockermod");
		this.node = SignInNode.whole(port);
		try {
			this.provider.knows("dan", "/dev/team");
			assertThat(login("dan", "--browser").out())
				.endsWith("works on the cluster. To go back: docker context use desktop\n");
			assertThat(docker.currentContext()).isEqualTo("dockermod");
			assertThat(file()).content().contains("https://127.0.0.1:" + port);
			assertThat(person(files)).isEqualTo("user/dan@oidc/dev/dev");
			String key = Files.readString(files.resolve("key.pem"));
			this.provider.knows("dan", "support");
			this.clock.goOn(Duration.ofDays(1));
			assertThat(run("nodes", "--node", this.node.origin).err()).isEmpty();
			assertThat(person(files)).isEqualTo("viewer/dan@oidc/");
			assertThat(files.resolve("key.pem")).hasContent(key);
			assertThat(this.node.tokens().all()).isEmpty();
			assertThat(run("logout").status()).isZero();
			assertThat(files).doesNotExist();
			assertThat(CliJson.read(Files.readString(config)))
				.isEqualTo(CliJson.read("{\"currentContext\": \"desktop\", \"auths\": {}}"));
			assertThat(login("dan", "--browser", "--keep-context").out()).endsWith("docker --context dockermod ps\n");
			assertThat(docker.currentContext()).isEqualTo("desktop");
		}
		finally {
			this.node.stop();
		}
	}

	private static String person(Path files) throws IOException {
		return Objects
			.requireNonNull(
					PersonalCertificates.read(Pem.certificates(Files.readString(files.resolve("cert.pem"))).getFirst()))
			.caller()
			.toText();
	}

	@Test
	void loginWhenTheProviderHasNoDeviceFlowUsesTheBrowser() {
		this.provider.knows("ann", "/ops");
		this.provider.offersDeviceFlow = false;
		CommandResult result = login("ann");
		assertThat(result.err()).contains("on this machine");
		assertThat(result.out()).startsWith("You are signed in as ann@oidc, with the role admin, until ");
	}

	@Test
	void loginWhenAPollFailsTurnsToTheBrowserUnlessThePersonIsRefused() {
		try (FakeNode other = new FakeNode().json("/sign-in/device", "{\"flow\": \"f\"}")) {
			other.error("/sign-in/poll", 403, "{\"error\": \"No role\"}");
			assertThat(run("login", "--node", other.url()).err()).contains("No role");
			assertThat(other.requests).endsWith("POST /sign-in/poll");
			other.error("/sign-in/poll", 503, "{\"error\": \"Wrong client\"}");
			assertThat(run("login", "--node", other.url()).err()).contains("with a code failed", "Wrong client");
			assertThat(other.requests).endsWith("POST /sign-in/poll", "POST /sign-in/browser");
		}
	}

	@Test
	void loginOfAPersonWithoutARoleSaysWhomToAsk() {
		this.provider.knows("guest");
		CommandResult result = login("guest", "--browser");
		assertThat(result.status()).isOne();
		assertThat(result.err())
			.endsWith("guest@oidc is in no group that may use this cluster: ask ops@example.com for access\n");
		assertThat(file()).doesNotExist();
	}

	@Test
	void commandsRenewOnlyWhenItIsTimeAndFollowTheGroups() throws IOException {
		signIn("ben");
		this.provider.knows("ben", "support");
		assertThat(run("nodes").status()).isZero();
		assertThat(this.provider.requests).isEmpty();
		this.clock.goOn(Duration.ofHours(4));
		assertThat(run("nodes").err()).isEmpty();
		assertThat(this.node.me(token()).body()).contains("\"role\":\"viewer\"");
		this.provider.knows("ben", "/ops");
		assertThat(run("login").out()).contains("with the role admin");
	}

	@Test
	void commandsAtTheSameTimeRenewOnce() {
		signIn("ben");
		this.clock.goOn(Duration.ofDays(1));
		List<CompletableFuture<CommandResult>> results = Stream
			.generate(() -> CompletableFuture.supplyAsync(() -> run("nodes"), Thread::startVirtualThread))
			.limit(4)
			.toList();
		assertThat(results).allSatisfy((result) -> assertThat(result.join().err()).isEmpty());
		assertThat(this.provider.requests).containsOnlyOnce("/oauth2/token");
	}

	@Test
	void commandsWorkWhileTheProviderIsDown() {
		signIn("ben");
		this.provider.isDown = true;
		this.clock.goOn(Duration.ofHours(4));
		CommandResult warned = run("nodes");
		assertThat(warned.status()).isZero();
		assertThat(warned.err()).startsWith("Your sign-in ends at ").contains("answers with status 502");
		assertThat(run("nodes").err()).isEmpty();
		this.clock.goOn(Duration.ofHours(9));
		assertThat(run("nodes").err()).startsWith("Your sign-in ended at ");
		this.provider.isDown = false;
		assertThat(run("nodes").status()).isZero();
	}

	@Test
	void revocationEndsTheTokenAndItsRenewal() {
		signIn("cleo");
		this.node.tokens().revoke("cleo@oidc");
		assertThat(run("nodes").err())
			.isEqualTo("This token of cleo@oidc was revoked: sign in again, as with 'dockermod login'\n");
		this.clock.goOn(Duration.ofDays(1));
		assertThat(run("nodes").err())
			.endsWith("An administrator has revoked the sign-in of cleo@oidc: run 'dockermod login'\n");
		assertThat(this.provider.requests).isEmpty();
		assertThat(login("cleo", "--browser").status()).isZero();
		assertThat(run("nodes").status()).isZero();
	}

	@Test
	void logoutEndsTheRenewalOfACopy() throws IOException {
		signIn("ben");
		String copy = Files.readString(file());
		assertThat(run("logout")).isEqualTo(new CommandResult(0, "You are signed out.\n", ""));
		assertThat(file()).doesNotExist();
		assertThat(run("logout").out()).isEqualTo("You are not signed in.\n");
		Files.writeString(file(), copy);
		this.clock.goOn(Duration.ofDays(1));
		assertThat(run("nodes").err())
			.endsWith("The provider refused the sign-in (invalid_grant): run 'dockermod login'\n");
	}

	@Test
	void anotherServerGetsNoToken() {
		signIn("ben");
		try (FakeNode other = new FakeNode().json("/cluster/nodes", "{\"nodes\": []}")) {
			other.error("/cluster/authority", 404, "{}");
			other.error("/sign-in/device", 401, "{\"error\": \"Credentials are missing\"}");
			assertThat(run("nodes", "--node", other.url()).status()).isZero();
			assertThat(run("login", "--node", other.url()).err()).contains("requires a token");
			assertThat(other.requests).containsExactly("GET /cluster/nodes", "GET /cluster/authority",
					"POST /sign-in/device");
			assertThat(other.headers).noneMatch((headers) -> headers.containsKey("Authorization"));
		}
	}

	@Test
	void commandWhenTheFileIsBrokenSaysWhatToDo() throws IOException {
		Files.createDirectories(this.home.resolve(".dockermod"));
		Files.writeString(file(), "{\"node\": ");
		assertThat(run("nodes", "--node", this.node.origin).err())
			.isEqualTo(file() + " holds no sign-in that this user can read: delete it, and run 'dockermod login'\n");
	}

	private void signIn(String name) {
		this.provider.knows(name, "qa");
		CommandResult result = login(name, "--browser");
		assertThat(result.status()).as(result.err()).isZero();
		this.provider.requests.clear();
	}

	/** The user opens the address as soon as the command has printed it. */
	private CommandResult login(String name, String... options) {
		ByteArrayOutputStream err = new ByteArrayOutputStream() {

			private boolean isOpened;

			@Override
			public void flush() {
				Matcher address = ADDRESS.matcher(toString(StandardCharsets.UTF_8));
				if (!this.isOpened && address.find()) {
					this.isOpened = true;
					open(address.group(1), name);
				}
			}

		};
		return run(err, Stream.concat(Stream.of("login", "--node", this.node.origin), Stream.of(options))
			.toArray(String[]::new));
	}

	private void open(String address, String name) {
		URI next = this.provider.visit(address, name);
		if (next.getPath().equals("/signed-in")) {
			assertThat(SignInHttp.send(HttpRequest.newBuilder(next.resolve("/signed-in?code=planted&state=guess")))
				.statusCode()).isEqualTo(400);
			assertThat(SignInHttp.send(HttpRequest.newBuilder(next)).body()).startsWith("Close this tab");
		}
	}

	private CommandResult run(String... args) {
		return run(new ByteArrayOutputStream(), args);
	}

	private CommandResult run(ByteArrayOutputStream err, String... args) {
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		int status = new DockerModCommand(new CliEnvironment(Map.of("HOME", this.home.toString()),
				InputStream.nullInputStream(), out, err, false, this.home.resolve("no.sock"), this.clock))
			.run(args);
		return new CommandResult(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
	}

	private Path file() {
		return this.home.resolve(".dockermod/login.json");
	}

	private String token() throws IOException {
		return CliJson.read(Files.readString(file())).path("token").asString();
	}

}
