package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.server.security.CertificateAuthority;
import com.deblox.dockermod.server.security.Pem;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A laptop with the servers a, b and c. Its ssh runs each line in a shell, with a folder
 * as the server's /etc/dockermod and home.
 */
@EnabledOnOs(OS.LINUX)
@Slow
class BackupsOverSshTests {

	private static final String SSH = """
			[ "$1" != -G ] || exit 1
			echo "$*" >>LAPTOP/ssh.log
			while [ "$1" != -- ]; do shift; done
			if [ "$3" = sftp ]; then
			  grep -qsFf ~/.ssh/id_ed25519.pub LAPTOP/authorized_keys || { echo Permission denied >&2; exit 255; }
			  exit
			fi
			export HOME="LAPTOP/${2#*@}" PATH=LAPTOP/bin:$PATH
			cd || exit
			[ ! -e off ] || { echo No route to host >&2; exit 255; }
			[ "$3" != docker ] || exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/$(cat port); cat <&0 >&3 2>&- & exec cat <&3'
			here="s,/etc/dockermod,$HOME,g; s, PATH=/, PATH=LAPTOP/bin:/,"
			sed "$here" | sh -c "$(printf %s "$3" | sed "$here")"
			""";

	private static final String COMMAND = """
			cd; shift 2
			printf '%s|' "$@" >>calls; echo >>calls
			case $* in
			  *--dry-run) [ ! -e old ] || { echo restic is too old; exit 1; } ;;
			  *setup*)
			    [ -n "$RESTIC_PASSWORD" ] || echo Password: new
			    RESTIC_REPOSITORY=$3 RESTIC_PASSWORD=${RESTIC_PASSWORD:-new} env |
			      sed -nE "s/^(RESTIC_[A-Z_]+|AWS_TEST)=(.*)/export \\\\1='\\\\2'/p" >nightly.env
			    [ ! -e status ] || exit "$(cat status)" ;;
			  *) echo "on ${HOME##*/}${RESTIC_PASSWORD:+ with $RESTIC_PASSWORD}"; echo note >&2; [ ! -e status ] || exit "$(cat status)" ;;
			esac
			""";

	private static final String RECOVERY_FILE = ".docker/dockermod-backups/shop.env";

	private static final String AUTHORITY = Pem.of(List.of(CertificateAuthority.forSites("old").certificate()));

	private final Map<String, FakeNode> nodes = new HashMap<>();

	private final Laptop laptop;

	BackupsOverSshTests(@TempDir Path home) throws IOException {
		this.laptop = new Laptop(home);
		this.laptop.program("ssh", SSH.replace("LAPTOP", home.toString()));
		this.laptop.program("dockermod", COMMAND);
		this.laptop.program("id", "echo \"${AS_ROOT:-1000}\"");
		this.laptop.program("sudo", """
				[ "$1" != -n ] || [ ! -e ~/password ] || exit 1
				while [ "${1#-}" != "$1" ]; do shift; done
				export AS_ROOT=0
				exec "$@"
				""");
		for (String host : List.of("a", "b", "c")) {
			FakeNode node = new FakeNode().cluster("shop", "old")
				.json("/cluster/backups/nightly", "{\"dockerInstance\": \"" + host + "\"}")
				.json("/cluster/nodes", "{\"nodes\": [{\"state\": \"up\"}, {\"state\": \"up\"}]}");
			this.nodes.put(host, node);
			this.laptop.write(host + "/port", String.valueOf(URI.create(node.url()).getPort()));
		}
		this.laptop.use("shop", "ssh://admin@a" + NodeAddress.SOCKET);
		this.laptop.write(".docker/contexts/meta/" + Sha256.hex("shop") + "/dockermod-servers.json",
				KnownServers
					.of("shop", AUTHORITY,
							Stream.of("admin@a", "root@a", "admin@b", "admin@c")
								.map((one) -> NodeAddress.parse("ssh://" + one, ""))
								.toList())
					.text());
	}

	@AfterEach
	void close() {
		this.nodes.values().forEach(FakeNode::close);
		this.laptop.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "backups", "backups run --try", "backups secret shop KEY",
			"backups restore shop --at latest", "backups restore shop --at=latest --load db=it's\\\"$HOME;*" })
	void commandRunsOnALivingServerThatHasTheRepository(String words) throws IOException {
		create("a/off", "c/nightly.env");
		assertThat(this.laptop.succeed("--context shop " + words)).endsWith("Server: admin@c\nnote\n");
		assertThat(this.laptop.out).isEqualTo("on c\n");
		assertThat(file("c/calls")).hasContent(words.replace(' ', '|') + "|");
	}

	@ParameterizedTest
	@CsvSource({ "4, 4", "255, 3" })
	void failedCommandIsNotRepeatedOnASecondServer(String remote, int status) throws IOException {
		create("a/nightly.env", "b/nightly.env");
		this.laptop.write("a/status", remote);
		assertThat(this.laptop.run("backups run")).isEqualTo(status);
		assertThat(file("b/calls")).doesNotExist();
	}

	@Test
	void recoveryOpensTheFolderWithTheNewestBackupsAndARunFillsEach() throws IOException {
		create("a/nightly.env", "c/nightly.env");
		Objects.requireNonNull(this.nodes.get("a")).json("/cluster/backups/nightly", """
				{"dockerInstance": "a", "hosts": [{"dockerInstance": "a", "storage": "a", "saved": {"shop": 1}},
				{"dockerInstance": "c", "storage": "c", "saved": {"shop": 2}}]}""");
		this.laptop.succeed("nodes recover b");
		assertThat(this.laptop.out).isEqualTo("on c\n");
		this.laptop.write("c/status", "1");
		assertThat(this.laptop.run("backups run")).isEqualTo(4);
		assertThat(this.laptop.out).isEqualTo("on c\non a\n");
	}

	@Test
	void serverOfAnotherClusterRunsNothing() throws IOException {
		create("b/nightly.env", "c/off");
		Objects.requireNonNull(this.nodes.get("b")).cluster("other", "new");
		assertThat(this.laptop.run("backups")).isEqualTo(1);
		assertThat(this.laptop.err).contains("no answer from ssh://admin@c", "backups setup");
	}

	@Test
	void sudoWithAPasswordGetsTheTerminal() throws IOException {
		create("a/nightly.env", "a/password");
		assertThat(this.laptop.run("backups")).isEqualTo(1);
		assertThat(this.laptop.err).contains("in a terminal");
		this.laptop.typed = "";
		this.laptop.succeed("backups");
		assertThat(Files.readAllLines(file("ssh.log")).getLast()).contains(" -t ", "sudo -H");
	}

	@Test
	void helpFilesAndARepositoryOfTheLaptopStayThere() throws IOException {
		create("a/nightly.env");
		this.laptop.succeed("backups run --help");
		assertThat(this.laptop.run("backups restore missing.tar")).isNotZero();
		this.laptop.variables.putAll(Map.of("RESTIC_REPOSITORY", "fake:own", "RESTIC_PASSWORD", "own"));
		this.laptop.run("--context shop backups restore shop --at latest");
		assertThat(this.laptop.err).contains("restic is not installed");
		assertThat(file("a/calls")).doesNotExist();
	}

	@Test
	void contextWithATokenSaysWhatToDo() throws IOException {
		this.laptop.context("token", Objects.requireNonNull(this.nodes.get("a")).url());
		assertThat(this.laptop.run("--context token backups run")).isEqualTo(2);
		assertThat(this.laptop.err).contains("use a context over ssh");
	}

	@Test
	void setupGivesTwoHostsOnePasswordAndKeepsCredentialsOutOfArguments() {
		this.laptop.variables.put("AWS_TEST", "sword fish");
		this.laptop.succeed("backups setup s3:storage/bucket --hourly --time 04:30");
		assertThat(this.laptop.out).containsOnlyOnce("Password: new").contains("set up on admin@a and admin@b.");
		assertThat(file("b/nightly.env")).content().contains("PASSWORD='new'", "sword fish");
		assertThat(file("b/calls")).content().contains("--hourly=true", "--time=04:30");
		assertThat(file("ssh.log")).content().doesNotContain("sword fish");
		assertThat(file("c/calls")).doesNotExist();
	}

	@Test
	void setupLeavesThePasswordOnTheLaptopAndKeepsAFormerOne() throws IOException {
		this.laptop.write(RECOVERY_FILE, "export RESTIC_REPOSITORY='/old'\nexport RESTIC_PASSWORD='former'\n");
		this.laptop.variables.put("AWS_TEST", "key");
		this.laptop.succeed("backups setup s3:storage/bucket");
		assertThat(this.laptop.out).contains(file(RECOVERY_FILE).toString());
		assertThat(file(RECOVERY_FILE)).content().contains("'s3:storage/bucket'", "PASSWORD='new'", "AWS_TEST='key'");
		assertThat(Files.getPosixFilePermissions(file(RECOVERY_FILE)))
			.isEqualTo(PosixFilePermissions.fromString("rw-------"));
		assertThat(file(RECOVERY_FILE + ".1")).content().contains("'/old'", "'former'");
	}

	@Test
	void recoveryWithoutAServerThatIsSetUpUsesTheFileOfTheLaptop() throws IOException {
		keepPassword();
		this.laptop.succeed("nodes recover b");
		assertThat(this.laptop.out).isEqualTo("on a with sword fish\n");
		assertThat(file("a/nightly.env")).doesNotExist();
		assertThat(file("ssh.log")).content().doesNotContain("sword");
		this.laptop.succeed("backups setup");
		assertThat(file("b/nightly.env")).content().contains("s3:storage/bucket", "sword fish");
	}

	@Test
	void restoreOfTheClusterUsesTheFileAlsoWithoutItsContext() throws IOException {
		String restore = "--context shop cluster restore --first admin@c --interface eth1 --skip old --on a=c";
		FileSystemUtils.deleteRecursively(file(".docker/contexts"));
		assertThat(this.laptop.run(restore)).isEqualTo(2);
		assertThat(this.laptop.err).contains("There is no " + file(RECOVERY_FILE));
		keepPassword();
		this.laptop.succeed(restore);
		assertThat(this.laptop.out).startsWith("on c with sword fish\n").contains("--node ssh://admin@c context shop");
		assertThat(file("c/calls"))
			.hasContent("cluster|restore|s3:storage/bucket|--interface=eth1|--skip=old|--on=a=c|");
		assertThat(file("ssh.log")).content().doesNotContain("sword");
	}

	private void keepPassword() throws IOException {
		this.laptop.write(RECOVERY_FILE,
				"export RESTIC_REPOSITORY='s3:storage/bucket'\nexport RESTIC_PASSWORD='sword fish'\n");
	}

	@Test
	void setupAfterALossBeginsWithTheSurvivorAndCopiesItsOptions() throws IOException {
		create("a/off");
		this.laptop.write("c/nightly.env", "# comment\nexport RESTIC_REPOSITORY='/srv'\nexport BACKUP_HOURLY='true'\n");
		this.laptop.succeed("backups setup /srv");
		assertThat(this.laptop.out).contains("set up on admin@c and admin@b.");
		assertThat(file("b/calls")).content().contains("--hourly=true");
	}

	@Test
	void setupWithoutArgumentsCopiesTheSurvivorAndNothingOfTheLaptop() throws IOException {
		assertThat(this.laptop.run("backups setup")).isEqualTo(2);
		assertThat(this.laptop.err).contains("has a repository: name one");
		this.laptop.variables.put("AWS_TEST", "personal");
		this.laptop.write("c/nightly.env", "export RESTIC_REPOSITORY='s3:storage/bucket'\n");
		this.laptop.succeed("backups setup");
		assertThat(this.laptop.out).contains("set up on admin@c and admin@a.").doesNotContain("from this machine");
		assertThat(file("a/nightly.env")).content().contains("s3:storage/bucket");
		this.laptop.write("b/nightly.env", "export RESTIC_REPOSITORY='/srv'\n");
		assertThat(this.laptop.run("backups setup")).isEqualTo(2);
		assertThat(this.laptop.err).contains("different repositories");
	}

	@Test
	void setupNamesTheKeysForSftpAndWorksOnceTheStorageHasThem() throws IOException {
		this.laptop.program("ssh-keygen", """
				key=~/.ssh/id_ed25519
				if [ "$1" = -y ]; then cat $key.pub; else echo "ssh-ed25519 of-${HOME##*/}" | tee $key >$key.pub; fi
				""");
		this.laptop.variables.put("AWS_TEST", "personal");
		assertThat(this.laptop.run("backups setup sftp:backup@storage:/srv")).isEqualTo(1);
		assertThat(this.laptop.err).contains("Permission denied", "authorized_keys of backup@storage");
		assertThat(this.laptop.out).isEqualTo("ssh-ed25519 of-a\nssh-ed25519 of-b\n");
		assertThat(file("a/nightly.env")).doesNotExist();
		this.laptop.write("authorized_keys", this.laptop.out);
		this.laptop.succeed("backups setup sftp:backup@storage:/srv");
		assertThat(file("b/nightly.env")).content().doesNotContain("personal");
	}

	@Test
	void setupThatOneServerWouldRefuseChangesNone() throws IOException {
		this.laptop.succeed("backups setup /srv --dry-run");
		create("b/old");
		assertThat(this.laptop.run("backups setup /srv")).isEqualTo(1);
		assertThat(this.laptop.err).contains("admin@b:\n  restic is too old");
		assertThat(file("a/nightly.env")).doesNotExist();
	}

	@Test
	void setupOnOnlyOneOfSeveralHostsIsNoSuccess() throws IOException {
		this.laptop.write("b/status", "1");
		assertThat(this.laptop.run("backups setup /srv")).isEqualTo(4);
		assertThat(this.laptop.err).contains("missing on admin@b");
		assertThat(this.laptop.run("--node ssh://admin@a backups setup /srv")).isEqualTo(4);
		assertThat(this.laptop.err).contains("reaches only admin@a");
	}

	@Test
	void disableReachesEachServerAndNamesASilentOne() throws IOException {
		create("b/nightly.env", "c/nightly.env");
		this.laptop.succeed("backups disable");
		assertThat(this.laptop.out).isEqualTo("on b\non c\n");
		create("c/off");
		assertThat(this.laptop.run("backups disable")).isEqualTo(4);
	}

	private void create(String... files) throws IOException {
		for (String file : files) {
			this.laptop.write(file, "");
		}
	}

	private Path file(String name) {
		return this.laptop.home.resolve(name);
	}

}
