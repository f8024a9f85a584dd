package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CommandResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The version of restic that Debian 13 has, against the S3 server of rclone. */
@Tag("release-variants")
class S3StorageTests {

	private static final Path PROGRAMS = Path.of("/var/cache/dockermod-lab/s3/bin");

	private final FakeBackupCluster cluster = new FakeBackupCluster("a");

	private final List<Process> servers = new ArrayList<>();

	@TempDir
	private Path folder;

	@BeforeEach
	void needsPrograms() {
		assumeTrue(Files.isExecutable(PROGRAMS.resolve("rclone")));
	}

	@AfterEach
	void close() {
		this.servers.forEach((server) -> server.destroyForcibly().onExit().join());
		this.cluster.close();
	}

	@Test
	void wrongKeyBucketOrCertificateEndsACommandWhileTheNightWaits() throws IOException {
		String address = serve("plain");
		assertThat(ProgramRun
			.of(new ProcessBuilder("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "key.pem",
					"-out", "cert.pem", "-subj", "/CN=storage", "-addext", "subjectAltName=IP:127.0.0.1")
				.directory(this.folder.toFile()), "", Duration.ofMinutes(1))
			.succeeded()).isTrue();
		String withTls = serve("tls", "--cert", "cert.pem", "--key", "key.pem");
		this.cluster.projects.put("shop", "orders");
		CommandResult setup = start("setup", address + "bucket", "secret", "backups setup s3:" + address + "bucket")
			.join();
		assertThat(setup.status()).as("%s", setup).isZero();
		CompletableFuture<CommandResult> night = start("timer", address + "later", "secret",
				"backups run --unless-done");
		CompletableFuture<CommandResult> key = start("key", address + "bucket", "wrong", "backups");
		assertEnds(start("tls", withTls + "bucket", "secret", "backups run --dry-run"), "unknown authority");
		assertEnds(key, "signature");
		assertEnds(start("bucket", address + "other", "secret", "cluster restore s3:" + address + "other --dry-run"),
				"bucket does not exist");
		Files.move(this.folder.resolve("data/bucket"), this.folder.resolve("data/later"));
		assertThat(night).succeedsWithin(Duration.ofMinutes(3)).satisfies((result) -> {
			assertThat(result.err()).contains("restic tries again");
			assertThat(result.out()).contains("1 of 1 backups are complete");
		});
	}

	private static void assertEnds(CompletableFuture<CommandResult> command, String cause) {
		assertThat(command).succeedsWithin(Duration.ofSeconds(30)).satisfies((result) -> {
			assertThat(result.err()).containsSubsequence("restic tries again", cause, "could not open the repository",
					cause);
			assertThat(result.status()).isEqualTo(1);
		});
	}

	/** Returns its address, which ends with a slash. */
	private String serve(String name, String... options) throws IOException {
		Files.createDirectories(this.folder.resolve("data"));
		Path log = this.folder.resolve(name + ".log");
		ProcessBuilder builder = new ProcessBuilder(PROGRAMS + "/rclone", "serve", "s3", "data", "--addr",
				"127.0.0.1:0", "--auth-key", "key,secret", "--dir-cache-time", "1s", "--config", "")
			.directory(this.folder.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile());
		builder.command().addAll(List.of(options));
		this.servers.add(builder.start());
		return await().atMost(Duration.ofMinutes(1))
			.until(() -> Pattern.compile("https?://127.0.0.1:\\d+/").matcher(Files.readString(log)), Matcher::find)
			.group();
	}

	private CompletableFuture<CommandResult> start(String host, String bucket, String secret, String words)
			throws IOException {
		Path directory = Files.createDirectory(this.folder.resolve(host));
		Map<String, String> env = Map.of("HOME", this.folder.toString(), "PATH", PROGRAMS + ":/usr/bin:/bin",
				"DOCKERMOD_NODE", this.cluster.node.url(), "RESTIC_REPOSITORY", "s3:" + bucket, "RESTIC_PASSWORD",
				"test", "AWS_ACCESS_KEY_ID", "key", "AWS_SECRET_ACCESS_KEY", secret);
		return CompletableFuture.supplyAsync(
				() -> CommandResult.with(env, Clock.systemUTC(), (words + " --directory " + directory).split(" ", -1)),
				Thread::startVirtualThread);
	}

}
