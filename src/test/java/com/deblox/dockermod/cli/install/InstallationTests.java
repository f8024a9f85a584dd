package com.deblox.dockermod.cli.install;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.install.Plan.Goal;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.servers.Destination;
import org.apache.commons.compress.archivers.ar.ArArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link Installation} and {@link Server}, with an ssh whose servers are
 * folders. The real scripts run there, and find only fakes of the programs that change a
 * host.
 */
@EnabledOnOs(OS.LINUX)
class InstallationTests {

	@TempDir
	private Path folder;

	@BeforeEach
	void createServers() throws IOException {
		program("ssh", """
				echo "$*" >>FOLDER/arguments
				[ "$1" != -G ] || exit 1
				shift $(($# - 2))
				cd "FOLDER/$1" 2>/dev/null || { echo No route >&2; exit 255; }
				echo Welcome
				case $2 in
				  *'id -u'*) printf 'dockermod-output\\n0 root\\n' ;;
				  *mktemp*) printf 'dockermod-output\\nupload.deb\\n' ;;
				  *) sed 's,/etc/dockermod,.,; s,/var/log,.,; s,^cd / ,cd . ,; s, PATH=, PATH=FOLDER:,' | sh -s ;;
				esac""");
		program("apt-get", "[ $1 != install ] || touch upgraded");
		program("systemctl", "");
		program("dockermod",
				"""
						echo "$*" >>FOLDER/arguments
						row() { echo '{"address": "10.0.0.'$1':8080", "state": "up", "version": "2"}'; }
						case $* in
						  *join*) echo "$* $(cat)" >cluster.yaml; touch token ;;
						  *nodes*) [ -e upgraded ] && cat nodes || echo '{"nodes": ['$(row 1), $(row 2), $(row 3)']}' ;;
						  *doctor*) [ -e upgraded ] && cat doctor || echo '{"findings": [{"severity": "error", "check": "old"}]}'; exit 1 ;;
						esac""");
		for (String host : List.of("1", "2", "3")) {
			Files.createDirectory(this.folder.resolve(host));
		}
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					nodes  | {"nodes": [{"address": "10.0.0.2:8080", "state": "up", "version": "1"}]} | its node still runs 1
					nodes  | {"nodes": [{"address": "10.0.0.2:8080", "state": "up", "version": "2"}]} | no node that is up at 10.0.0.1
					doctor | {"findings": [{"severity": "error", "check": "new", "what": "A site"}]}  | A site
					""")
	void upgradeStopsAtFirstServerThatIsNotWell(String command, String answer, String reason) throws Exception {
		Files.writeString(this.folder.resolve("2").resolve(command), answer);
		assertThatThrownBy(this::upgrade).hasMessageContainingAll("2 is not well", reason);
		assertThatThrownBy(this::upgrade).as("a repeat").hasMessageContainingAll("2 is not well", reason);
		assertThat(this.folder.resolve("1/upgraded")).exists();
		assertThat(this.folder.resolve("3/upgraded")).doesNotExist();

		Files.delete(this.folder.resolve("2").resolve(command));
		upgrade();
		assertThat(this.folder.resolve("3/upgraded")).exists();
		assertThat(this.folder.resolve("2/.upgrade")).doesNotExist();
	}

	@Test
	void upgradeWhenSettingsAreUnreadableLeavesTheNodeRunning() throws IOException {
		program("dockermod", """
				echo '{"findings": [{"severity": "error", "check": "settings", "what": "No YAML"}]}'""");
		assertThatThrownBy(this::upgrade).hasMessageContainingAll("1 would not start", "No YAML");
		assertThat(this.folder.resolve("1/upgraded")).doesNotExist();
	}

	@Test
	void upgradeWhenNodeDoesNotStartQuotesItsLog() throws IOException {
		program("systemctl", "exit 1");
		program("journalctl", "[ $1 = --sync ] || echo Port 8080 is in use");
		assertThatThrownBy(this::upgrade).hasMessageContainingAll("1: could not start the node", "Port 8080 is in use");
	}

	private void upgrade() throws IOException, InterruptedException {
		List<Server> servers = Stream.of("1", "2", "3").map(this::logIn).toList();
		PackageFile file = new PackageFile(Files.writeString(this.folder.resolve("new.deb"), ""), "2", "amd64", "");
		Plan plan = new Planner(new Goal(List.of(file), null, null, false, false, false, null, false),
				servers.stream()
					.map((server) -> Facts.parse(server.destination(),
							"""
									architecture=amd64
									cluster=shop
									version=@
									socket=yes
									address=eth0 10.0.0.#
									nodes={"nodes": [{"dockerInstance": "#", "address": "10.0.0.#:8080", "state": "up", "version": "@"}]}
									"""
								.replace("#", server.toString())
								.replace("@", Files.exists(this.folder.resolve(server + "/upgraded")) ? "2" : "1")))
					.toList())
			.plan(Set.of());
		new Installation(plan, new Servers(servers), new LinePrinter(OutputStream.nullOutputStream()), Duration.ZERO)
			.run();
	}

	@Test
	void joinWritesAllTokensAndTheLimitsOfOnlyANewHost() {
		Server server = logIn("2=eth1");
		for (String limits : List.of("memory: '8g'", "memory: 9g")) {
			server.joinRestored("hidden-invitation", true, limits, List.of("hidden"), List.of("hidden", "$two"));
		}
		assertThat(this.folder.resolve("2/cluster.yaml"))
			.hasContent("cluster join --interface eth1 --tls-only hidden-invitation");
		assertThat(this.folder.resolve("2/token")).hasContent("hidden\n$two");
		assertThat(this.folder.resolve("2/limits.yaml")).hasContent("memory: '8g'");
		assertThat(this.folder.resolve("arguments")).content().doesNotContain("hidden");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1 root@c:2222              | 1 | root@c:2222: could not log in with ssh: No route
			-- -oProxyCommand=x        | 2 | is not a server
			1=eth;0                    | 2 | is not a server
			alice@corp.example@1       | 2 | No context can hold the login
			1 1=eth0                   | 2 | name each server once
			1 --context other          | 2 | leave out --context
			1 --package pom.xml        | 2 | cannot be read as a package
			1 --package docs           | 2 | has no dockermod_*.deb
			1 --prepare --ingress      | 2 | --prepare creates no cluster
			1 --backups backups        | 2 | write its whole path
			1 --backups /a --no-backups | 2 | exclude each other
			""")
	void installWhenInputIsWrongSaysWhy(String words, int status, String reason) {
		CommandResult result = CommandResult.with(Map.of("PATH", this.folder.toString()), false,
				("cluster install " + words).split(" ", -1));
		assertThat(result.err()).contains(reason);
		assertThat(result.status()).isEqualTo(status);
	}

	@Test
	void packageWhenCutOffIsRefused() throws IOException {
		ByteArrayOutputStream control = new ByteArrayOutputStream();
		try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(control))) {
			byte[] text = "Package: dockermod\nVersion: 2\n".getBytes(StandardCharsets.UTF_8);
			TarArchiveEntry entry = new TarArchiveEntry("./control");
			entry.setSize(text.length);
			tar.putArchiveEntry(entry);
			tar.write(text);
			tar.closeArchiveEntry();
		}
		Path file = this.folder.resolve("dockermod.deb");
		try (ArArchiveOutputStream parts = new ArArchiveOutputStream(Files.newOutputStream(file))) {
			for (String name : List.of("control.tar.gz", "data.tar.gz")) {
				parts.putArchiveEntry(new ArArchiveEntry(name, control.size()));
				control.writeTo(parts);
				parts.closeArchiveEntry();
			}
		}
		assertThat(PackageFile.findNewest(List.of(file))).extracting(PackageFile::version).containsExactly("2");
		Files.write(file, Arrays.copyOf(Files.readAllBytes(file), (int) Files.size(file) - 10));
		assertThatThrownBy(() -> PackageFile.findNewest(List.of(file))).hasMessageContaining(file + " cannot be read");
	}

	@Test
	void loginWhenTheServerHasABannerKeepsItsExplanation() throws IOException {
		program("ssh", "echo Authorized use only. >&2; echo Please login as ubuntu.; exit 142");
		assertThatThrownBy(() -> logIn("1")).hasMessageContaining("Please login as ubuntu.");
	}

	private Server logIn(String host) {
		return Server.logIn(Destination.parse(host),
				new CliEnvironment(Map.of("PATH", this.folder.toString()), InputStream.nullInputStream(),
						OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), false, this.folder,
						Clock.systemUTC()));
	}

	private void program(String name, String script) throws IOException {
		Path file = Files.writeString(this.folder.resolve(name),
				"#!/bin/sh\n" + script.replace("FOLDER", this.folder.toString()) + "\n");
		assertThat(file.toFile().setExecutable(true)).isTrue();
	}

}
