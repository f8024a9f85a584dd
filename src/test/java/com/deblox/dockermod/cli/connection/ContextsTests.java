package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.Slow;
import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.released.Released;
import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A laptop's contexts and its downloaded command, with a whole node without a daemon. */
@Slow
class ContextsTests {

	private static final String ADMIN = "a-token-of-administrators";

	@TempDir
	private static Path folder;

	private static ConfigurableApplicationContext node;

	private static String plain;

	private static String tls;

	private static Path downloaded;

	@BeforeAll
	static void start() throws Exception {
		int port = TestPorts.reserve();
		node = SpringApplication.run(DockerModApplication.class, "--server.port=0", TestMembers.ANY_PORT,
				"--dockermod.node.name=node1", "--dockermod.join=false", "--dockermod.socket=",
				"--dockermod.tls.port=" + port, "--dockermod.cluster-address=staging",
				"--dockermod.docker.host=unix:///nonexistent/docker.sock", "--dockermod.security.token=" + ADMIN,
				"--dockermod.security.secret=a-secret-of-the-cluster");
		plain = "http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port");
		tls = "https://127.0.0.1:" + port;
		downloaded = download("my dockermod", "download");
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	private static Path download(String name, String... words) throws IOException {
		Path file = folder.resolve(name);
		try (OutputStream out = Files.newOutputStream(file)) {
			assertThat(
					new DockerModCommand(new CliEnvironment(Map.of("DOCKERMOD_NODE", plain, "DOCKERMOD_TOKEN", ADMIN),
							InputStream.nullInputStream(), out, System.err, false, folder.resolve("no.sock"),
							Clock.systemUTC()))
						.run(words))
				.isZero();
		}
		return file;
	}

	@Test
	void contextWithCertificateWorksAndRenewsOnWindows() throws IOException {
		try (FileSystem windows = Jimfs.newFileSystem(Configuration.windows());
				Laptop user = new Laptop(windows.getPath("C:\\Users\\Dana Lee"))) {
			user.variables.put("DOCKERMOD_TOKEN", ADMIN);
			user.succeed("token create dana --renewable --node " + plain);
			// as after 2>&1
			user.write("C:\\keys\\dana.token", user.err + user.out);
			user.succeed("context stage --token-file C:\\keys\\dana.token --node " + tls);
			assertThat(user.succeed("token renew --context stage --token-file C:\\keys\\dana.token"))
				.contains("C:\\Users\\Dana Lee\\.dockermod");
			assertThat(user.run("token renew --context stage")).isEqualTo(2);
			user.variables.remove("DOCKERMOD_TOKEN");
			user.variables.put("DOCKERMOD_TOKEN_FILE", "C:\\keys\\dana.token");
			user.succeed("token renew --context stage");
			user.variables.put("DOCKER_CONFIG", "C:\\docker");
			user.succeed("context own --docker-config C:\\docker --node " + tls);
			assertThat(user.succeed("token renew --context own")).contains("--config C:\\docker ");
			user.variables.put("DOCKERMOD_TOKEN", ADMIN);
			assertThat(user.run("--context stage token create eve")).isOne();
			assertThat(user.err).startsWith("Cluster: staging at " + tls + " (context stage)\ndana has the role user");
			user.variables.put("DOCKER_CONTEXT", "stage");
			assertThat(user.succeed("token revoke dana --node " + plain))
				.isEqualTo("Cluster: staging at " + plain + "\n");
			assertThat(user.run("nodes")).isOne();
			assertThat(user.err).startsWith("This token of dana was revoked");
		}
	}

	@Test
	void downloadedCommandNeedsOnlyJava() throws IOException {
		ProcessBuilder shell = new ProcessBuilder("sh", "-ec", """
				chmod +x "$0"
				"$0" version
				"$0" token create ann --role admin >token
				"$0" context stage --token-file token
				"$0" context stage --token-file token
				"$0" --context stage nodes
				"$0" doctor || true
				gzip -dc "$1" >backup.tar
				"$0" backups create --verify backup.tar || true
				""", downloaded.toString(),
				Released.files("project-backup.tar.gz").getLast().toAbsolutePath().toString())
			.directory(folder.toFile())
			.redirectErrorStream(true);
		shell.environment().clear();
		shell.environment()
			.putAll(Map.of("PATH", "/usr/bin:/bin", "HOME", folder.toString(), "XDG_CACHE_HOME", "/dev/null",
					"JAVA_HOME", System.getProperty("java.home"), "DOCKERMOD_NODE", plain, "DOCKERMOD_TOKEN", ADMIN));
		ProgramRun run = ProgramRun.of(shell, "", Duration.ofMinutes(4));
		assertThat(run.succeeded()).as(run.text()).isTrue();
		CommandResult verified = CommandResult.with(Map.of("DOCKERMOD_NODE", plain), false, "backups", "create",
				"--verify", folder.resolve("backup.tar").toString());
		assertThat(run.text())
			.contains("DockerMod " + ProgramVersion.current(), "\nnode1 ", verified.out().replace(folder + "/", ""))
			.doesNotContain("NoClassDefFoundError");
	}

	@Test
	void downloadedCommandMakesItsCacheAndUsesItOnlyWhileItFits(@TempDir Path home) throws IOException {
		Path command = Files.copy(downloaded, home.resolve("dockermod"));
		assertThat(usesCache(command, "")).isFalse();
		Path cache = await().atMost(Duration.ofMinutes(5)).ignoreExceptions().until(() -> {
			try (Stream<Path> caches = Files.list(home.resolve("my cache/dockermod"))) {
				return caches.findFirst().orElseThrow();
			}
		}, (found) -> Files.exists(found.resolve("files")));
		assertThat(usesCache(command, "")).isTrue();
		assertThat(usesCache(command, "", "-Xshare:off")).as("Java would refuse it").isFalse();
		Path aside = Files.move(cache.resolve("jar"), home.resolve("aside"));
		assertThat(usesCache(command, "true")).as("a part is missing").isFalse();
		Files.move(aside, cache.resolve("jar"));
		Files.copy(downloaded, command, StandardCopyOption.REPLACE_EXISTING);
		assertThat(usesCache(command, "true")).as("another download").isFalse();
	}

	private static boolean usesCache(Path command, String ci) throws IOException {
		return usesCache(command, ci, "");
	}

	private static boolean usesCache(Path command, String ci, String option) throws IOException {
		Path log = command.resolveSibling("classes.log");
		ProcessBuilder shell = new ProcessBuilder("sh", command.toString(), "version");
		shell.environment().clear();
		shell.environment()
			.putAll(Map.of("PATH", "/usr/bin:/bin", "HOME", String.valueOf(command.getParent()), "XDG_CACHE_HOME",
					command.resolveSibling("my cache").toString(), "JAVA_HOME", System.getProperty("java.home"), "CI",
					ci, "_JAVA_OPTIONS", option + " -Xlog:class+load:file=" + log));
		ProgramRun run = ProgramRun.of(shell, "", Duration.ofMinutes(2));
		assertThat(run.text()).as(run.errors()).startsWith("DockerMod " + ProgramVersion.current());
		assertThat(run.errors()).startsWith("Picked up").hasLineCount(1);
		return Files.readString(log).contains("CliEnvironment source: shared objects file");
	}

	@Test
	void downloadForWindowsHasEachClassThatTheCommandImports() throws IOException {
		Path file = download("dockermod.cmd", "download", "--windows");
		try (JarFile jar = new JarFile(file.toFile());
				InputStream in = Files.newInputStream(file);
				Stream<Path> sources = Files.walk(Path.of("src/main/java/com/deblox/dockermod/cli"))) {
			assertThat(in.readNBytes(11)).asString(StandardCharsets.US_ASCII).isEqualTo("@echo off\r\n");
			Pattern imported = Pattern
				.compile("(?m)^import (?!java|com.sun|org.jspecify|org.springframework.modulith)([a-z\\d.]+[A-Z]\\w*)");
			for (Path source : sources.filter(Files::isRegularFile).toList()) {
				assertThat(imported.matcher(Files.readString(source)).results().map((found) -> found.group(1)))
					.as("The imports of %s, whose libraries CommandJar must list", source)
					.allMatch((name) -> jar.getEntry(name.replace('.', '/') + ".class") != null);
			}
		}
	}

}
