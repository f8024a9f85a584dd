package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import com.deblox.dockermod.features.failover.FailoverStatus;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.argThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/**
 * The nodes' decisions with the real script, git and ssh, against a real server.
 * {@link #deployed} has the page of each checkout that was deployed.
 */
@Slow
@EnabledOnOs(OS.LINUX)
@EnabledIf(value = "hasPrograms", disabledReason = "needs git, openssl and OpenSSH's server")
class RepositoryTests extends AbstractFollowingTests {

	@TempDir
	Path folder;

	private GitServer server;

	private String url = "";

	static boolean hasPrograms() {
		return Stream.of(GitServer.SSHD, Path.of("/usr/bin/git"), Path.of("/usr/bin/openssl"))
			.allMatch(Files::isExecutable);
	}

	@BeforeEach
	void serve() throws IOException {
		this.server = new GitServer(this.folder, "127.0.0.1");
		Files.writeString(this.server.file("app/inputs"), "../src ../theme/style.css /etc");
		this.server.push("app/page", "one");
		this.url = this.server.serveSsh();
		GitHelper shared = newHelper();
		given(this.helpers.shared()).willReturn(shared);
		willAnswer((call) -> {
			call.<Consumer<GitHelper>>getArgument(1).accept(newHelper());
			return null;
		}).given(this.helpers).withNew(any(), any());
		GitSource.Access access = shared.prepare(GitAddress.parse(this.url));
		this.server.allow(access.publicKey());
		this.store.connect(GitSource.read(SHOP, body(), Caller.TOKEN).with(access));
		this.deployed.clear();
		round("a");
	}

	@AfterEach
	void stop() {
		this.server.close();
	}

	private GitHelper newHelper() throws IOException {
		return new GitHelper(new LocalGitShell(Files.createTempDirectory(this.folder, "helper"), this.deployed::add));
	}

	private ObjectNode body() {
		return JsonNodeFactory.instance.objectNode().put("url", this.url).put("path", "app");
	}

	/** Lets the checks fail for more than ten minutes, and returns the problem. */
	private String problemOfFailingChecks() {
		round("a");
		assertThat(problems()).isEmpty();
		this.now = this.now.plus(Followed.PATIENCE);
		round("a");
		assertThat(problems()).hasSize(1);
		return problems().getFirst();
	}

	private void assertRefused(String reason) {
		round("a");
		assertThat(problems()).singleElement().asString().contains("has failed", reason);
		assertThat(this.deployed).containsExactly("one");
	}

	@Test
	void newestCommitIsDeployedOnceAlsoAfterARewrite() throws IOException {
		this.server.push("app/page", "two");
		this.server.push("app/page", "three");
		round("a", "b");
		round("a", "b");
		this.server.git("reset", "-q", "--hard", "HEAD~2");
		String commit = this.server.push("app/page", "rewritten");
		round("a");
		assertThat(this.deployed).containsExactly("one", "three", "rewritten");
		assertThat(summary()).isEqualTo("commit " + commit + " was deployed");
	}

	@Test
	void onlyCommitsWithFilesOfTheProjectAreDeployed() throws IOException {
		String skipped = this.server.push("application/page", "of another project");
		round("a");
		assertThat(summary()).endsWith("was deployed, and " + skipped + " changes no file of the project");
		assertThat(this.deployed).hasSize(1);
		this.server.push("src/main.c", "");
		round("a");
		assertThat(this.deployed).hasSize(2);
		this.server.push("app/conf/nginx.conf", "");
		round("a");
		assertThat(this.deployed).hasSize(3);
	}

	@Test
	void secondProjectOfAHostWaitsForTheBuildOfTheFirst() throws IOException {
		ProjectId blog = new ProjectId("blog", "", "a");
		this.store.connect(
				GitSource.read(blog, body(), Caller.TOKEN).with(this.store.get(SHOP.projectName()).source().access()));
		Checker checker = new Checker(this.store, this.states, this.helpers, this.announcements, SHOP.home(),
				this.clock);
		Consumer<ProjectId> check = (project) -> checker.check(project.projectName(), CheckOptions.NONE,
				new RunOutput(() -> {
				}));
		willAnswer((call) -> {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> check.accept(blog))
				.withMessageContaining("waits for another deploy on a");
			call.<Consumer<GitHelper>>getArgument(1).accept(newHelper());
			return null;
		}).given(this.helpers).withNew(argThat((source) -> source.project().equals(SHOP)), any());
		this.server.push("app/page", "two");
		check.accept(SHOP);
		assertThat(this.deployed).containsExactly("one", "two");
		check.accept(blog);
		assertThat(this.deployed).containsExactly("one", "two", "two");
	}

	@Test
	void stoppedProjectGetsItsCommitAfterItsStart() throws IOException {
		setReplica("exited");
		this.server.push("app/page", "two");
		round("a");
		assertThat(this.deployed).containsExactly("one");
		setReplica("running");
		round("a");
		assertThat(this.deployed).containsExactly("one", "two");
	}

	@Test
	void onlyTheFollowedBranchIsDeployedAndItsLossIsAProblem() throws IOException {
		this.server.git("checkout", "-q", "-b", "untested/refs/heads/main");
		this.server.push("app/page", "untested");
		this.server.git("tag", "main");
		round("a");
		this.server.git("branch", "-D", "main");
		assertThat(problemOfFailingChecks()).contains("has no branch main");
		assertThat(this.deployed).containsExactly("one");
	}

	@Test
	void serverThatIsDownIsAProblem() {
		this.server.stopSsh();
		assertThat(problemOfFailingChecks()).contains("cannot be read", "Connection refused");
	}

	@Test
	void refusedKeyIsAProblemUntilItIsAllowedAgain() throws IOException {
		this.server.allow("");
		this.server.push("app/page", "two");
		assertThat(problemOfFailingChecks()).contains("Permission denied", "give the repository the deploy key")
			.doesNotContain("Please");
		this.server.allow(this.store.get(SHOP.projectName()).source().access().publicKey());
		round("a");
		assertThat(problems()).isEmpty();
		assertThat(this.deployed).containsExactly("one", "two");
	}

	@Test
	void serverWithAnotherHostKeyIsAProblemAndDeploysNothing() throws IOException {
		this.server.serveSsh();
		this.server.push("app/page", "two");
		assertThat(problemOfFailingChecks()).contains("Host key verification failed", "--new-host-key");
		assertThat(this.deployed).containsExactly("one");
	}

	@Test
	void httpsNeedsTheRightTokenAndAuthority() throws IOException, GeneralSecurityException {
		this.url = this.server.serveHttps();
		String authority = Files.readString(this.server.authority());
		this.server.push("app/page", "two");
		this.store.connect(GitSource.read(SHOP, body().put("token", GitServer.TOKEN), Caller.TOKEN));
		assertThat(problemOfFailingChecks()).contains("--server-ca").doesNotContain(GitServer.TOKEN);
		this.store
			.connect(GitSource.read(SHOP, body().put("token", "hunter2").put("authority", authority), Caller.TOKEN));
		assertThat(problemOfFailingChecks()).contains("Authentication failed", "--password-stdin")
			.doesNotContain("hunter2");
		this.store.connect(
				GitSource.read(SHOP, body().put("token", GitServer.TOKEN).put("authority", authority), Caller.TOKEN));
		round("a");
		assertThat(this.deployed).containsExactly("one", "two");
	}

	@Test
	void serverThatKnowsOnlyRsaGetsSuchAKey() throws IOException {
		assertThat(this.store.get(SHOP.projectName()).source().access().publicKey()).startsWith("ssh-ed25519 ");
		this.url = this.server.serveSshWithRsa();
		GitSource.Access access = newHelper().prepare(GitAddress.parse(this.url));
		this.server.allow(access.publicKey());
		this.server.push("app/page", "two");
		this.store.connect(GitSource.read(SHOP, body(), Caller.TOKEN).with(access));
		round("a");
		assertThat(this.deployed).containsExactly("one", "two");
	}

	@Test
	void addressesAndTokensOfProvidersWorkOrTheErrorSaysWhatToType() throws IOException, GeneralSecurityException {
		String host = this.server.serveHttps().replaceAll("https://|/shop", "");
		String head = this.server.git("rev-parse", "HEAD");
		for (String row : """
				HOST/page             | git:a                              | a      |
				ann@HOST/page/        | ann:a                              | a      |
				ann@HOST/shop         | x-token-auth:ATCTTa                | ATCTTa |
				HOST/shop             | x-bitbucket-api-token-auth:ATATTa  | ATATTa |
				a%40b.test@HOST/shop  | a@b.test:a                         | a      |
				gitlab+t-1@HOST/page  | gitlab+t-1:gldt-a                  | gldt-a |
				HOST/page             | gitlab+t-1:gldt-a                  | gldt-a | connect https://USER@HOST/page.git
				ann@HOST/shop         | ann:a                              |        | send a token that may read it
				HOST/no-scope         | git:a                              | a      | a token whose scope
				HOST/hidden           | git:a                              | a      | may read this repository
				HOST/renamed          | git:a                              | a      | moved, so connect https://HOST/shop
				HOST/transferred      | git:a                              | a      | moved, so connect https://HOST/other/shop.git
				HOST/sign-in          | git:a                              | a      | offers for a clone, and send a token
				"""
			.replace("HOST", host)
			.lines()
			.toList()) {
			String[] cells = row.split(" *\\| *", -1);
			this.server.demand(cells[1]);
			GitSource source = GitSource.read(SHOP,
					body().put("url", "https://" + cells[0])
						.put("token", cells[2])
						.put("authority", Files.readString(this.server.authority())),
					Caller.TOKEN);
			GitHelper helper = newHelper();
			if (cells[3].isEmpty()) {
				assertThat(List.of(helper.head(source), helper.fetch(source))).as(row).containsOnly(head);
			}
			else {
				assertThatExceptionOfType(EngineException.class).as(row)
					.isThrownBy(() -> helper.head(source))
					.withMessageContaining(cells[3]);
			}
		}
	}

	@Test
	void onlyANeededFileWithAFilterIsRefusedByName() throws IOException {
		Files.writeString(this.server.file("src/db password"), "encrypted");
		this.server.push(".gitattributes", "db?password filter=git-crypt\npage filter=nbstripout\n");
		assertRefused("src/db password (filter=git-crypt)");
		assertThat(problems().getFirst()).doesNotContain("nbstripout");
		this.server.push("src/.gitattributes", "* -filter\n");
		round("a");
		assertThat(this.deployed).containsExactly("one", "one");
	}

	@Test
	void errorOfComposeIsWholeAndNamesTheFilesThatCanBeEncrypted() throws IOException {
		String warning = "time=\"2027-01-05T19:02:13Z\" level=warning msg=\"The \\\"UPLOAD\\\" variable is not set.\"\n";
		Files.writeString(this.server.file("app/errors"), warning.repeat(20) + "invalid spec:\n  :/data\n");
		this.server.push(".gitattributes", "page filter=crypt\n");
		assertRefused("app/page (filter=crypt)");
		assertThat(Objects.requireNonNull(this.store.get(SHOP.projectName()).check().attempt()).output())
			.containsOnlyOnce("Warning: The \"UPLOAD\" variable is not set.\n")
			.contains("invalid spec:\n  :/data\n")
			.doesNotContain("level=");
	}

	@ParameterizedTest
	@ValueSource(strings = { "app/lib", "src/lib", "theme" })
	void submoduleOfTheProjectIsRefusedByName(String path) {
		addSubmodule("unused");
		round("a");
		assertThat(problems()).isEmpty();
		addSubmodule(path);
		assertRefused("Submodules are not supported, and " + path + " is one");
	}

	private void addSubmodule(String path) {
		this.server.git("update-index", "--add", "--cacheinfo", "160000," + "1".repeat(40) + "," + path);
		this.server.git("commit", "-q", "-m", "submodule");
	}

	@Test
	void commitWhoseInputsAreUnknownIsRefused() throws IOException {
		this.server.git("rm", "-q", "app/inputs");
		this.server.push("app/page", "two");
		assertRefused("only the files of its commit");
	}

	@Test
	void lfsIsRefusedByNameAndAFixIsDeployed() throws IOException {
		this.server.push(".gitattributes", "page filter=lfs\n");
		assertRefused("Git LFS is not supported, and app/page uses it");
		this.server.push(".gitattributes", "");
		round("a");
		assertThat(this.deployed).containsExactly("one", "one");
		assertThat(problems()).isEmpty();
	}

	@Test
	void folderThatIsALinkOutOfTheCheckoutIsRefused() throws IOException {
		Path outside = Files.createDirectory(this.folder.resolve("outside"));
		Files.writeString(outside.resolve("page"), "of the host");
		this.server.git("rm", "-rq", "app");
		Files.createSymbolicLink(this.server.file("app"), outside);
		this.server.push("other", "");
		assertRefused("The commit has no folder app");
	}

	@Test
	void helpersKeepNoDeployKeyForALinkToFind() throws IOException {
		String key = this.store.get(SHOP.projectName()).source().access().key();
		assertThat(this.deployed).containsExactly("one");
		try (Stream<Path> files = Files.walk(this.folder)) {
			// the last output of a command is a file only in this test
			for (Path file : files.filter(Files::isRegularFile).filter((one) -> !one.endsWith("out")).toList()) {
				assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1)).as("%s", file)
					.doesNotContain(key);
			}
		}
	}

	@Test
	void lostHomeHasNoSubstituteUntilAnotherHostHasTheProject() throws IOException {
		this.server.push("app/page", "two");
		this.now = this.now.plus(Followed.PATIENCE);
		round("b", "c");
		assertThat(this.deployed).containsExactly("one");
		assertThat(problems()).singleElement().asString().contains("no host checks its branch");
		ProjectId heir = new ProjectId("shop", "", "b");
		this.scene.giveUp("a");
		this.scene.removeContainer("web");
		this.scene.container("heir", heir, "b");
		this.scene.deployTask(heir);
		this.scene.failAtFirst(SHOP);
		round("b", "c");
		round("b", "c");
		assertThat(this.deployed).containsExactly("one", "two");
		assertThat(problems()).isEmpty();
	}

	@Test
	void homeThatIsCutOffDeploysOnlyWhatCannotFailOver() throws IOException {
		given(this.scene.nodes.all())
			.willReturn(Stream.of("a", "b", "c").map((name) -> FakeCluster.node(name, NodeState.UP)).toList());
		this.scene.giveUp("b");
		this.scene.giveUp("c");
		this.server.push("app/page", "two");
		round("a");
		GitCheck before = this.store.get(SHOP.projectName()).check();
		FailoverStatus policy = mock();
		given(this.failovers.find(SHOP.home(), "1")).willReturn(policy);
		this.server.push("app/page", "three");
		round("a");
		assertThat(this.deployed).containsExactly("one", "two");
		assertThat(this.store.get(SHOP.projectName()).check()).isEqualTo(before);
		this.scene.bringBack("b");
		round("a");
		assertThat(this.deployed).containsExactly("one", "two", "three");
	}

}
