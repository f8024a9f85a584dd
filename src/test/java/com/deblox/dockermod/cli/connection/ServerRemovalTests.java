package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.host.ClusterSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@code cluster remove}. The servers 1 to 3 are folders, in which the real
 * scripts find only fakes of the programs of a host.
 */
@EnabledOnOs(OS.LINUX)
@Slow
class ServerRemovalTests {

	private static final String SSH = """
			[ "$1" != -G ] || exit 1
			while [ "$1" != -- ]; do shift; done
			cd "LAPTOP/$2" && [ ! -e off ] || { echo No route >&2; exit 255; }
			case $3 in
			  docker) [ -e secret ] && exec bash -c 'exec 3<>/dev/tcp/127.0.0.1/PORT; cat <&0 >&3 2>&- & exec cat <&3' ;;
			  *'id -u'*) printf 'dockermod-output\\n0 root\\n' ;;
			  *) sed 's,/etc/dockermod,.,g; s,/etc/ssh,.,; s,/var/cache/dockermod,.,; s,^cd / ,cd . ,; s, PATH=, PATH=LAPTOP/bin:,' | N=$2 sh -s ;;
			esac
			""";

	private static final String DOCKERMOD = """
			row() { echo '{"dockerInstance": "host'$1'", "address": "10.0.0.'$1':8080", "state": "'$(cat ../$1/state)'"}'; }
			case $* in
			  *leave) rm cluster.yaml secret; echo lost >state ;;
			  *'unregister host1') rm ../1/state ;;
			  *nodes*) echo '{"nodes": ['$([ ! -e ../1/state ] || echo $(row 1),) $(row 2), $(row 3)']}' ;;
			  *ingress*) cat ingress ;;
			  *'backups --format json') ! cat locked >&2 && touch backups && cat backups ;;
			esac
			""";

	private static final String REMOVE = "--context shop cluster remove host1";

	private static final String NIGHTLY = "dockermod-nightly.timer";

	private static final String PREVIEW = "/cluster/nodes/host1/drain/preview";

	private static final String RULE = "ufw allow from 10.0.0.%d to any port 5702:5703 proto udp comment 'DockerMod'\n";

	private static final String OWN_RULE = "ufw allow from 10.0.0.1 to any port 22\n";

	private final FakeNode node = new FakeNode().cluster("shop", "old")
		.json(PREVIEW, "{}")
		.json("/cluster/nodes/host1/drain", "{}")
		.json("/cluster/restarts", "{}");

	private final Laptop laptop;

	ServerRemovalTests(@TempDir Path home) throws IOException {
		this.laptop = new Laptop(home);
		this.laptop.program("ssh", SSH.replace("PORT", String.valueOf(URI.create(this.node.url()).getPort()))
			.replace("LAPTOP", home.toString()));
		this.laptop.program("dockermod", DOCKERMOD);
		this.laptop.program("ip", "echo 2: eth0 inet 10.0.0.$N/24");
		this.laptop.program("uname", "echo host$N");
		this.laptop.program("systemctl",
				"case $1 in --quiet) [ -e $3 ] ;; disable) [ $2 = --now ] && rm $3 ;; st*) echo $N $1 >>../restarts ;; esac");
		this.laptop.program("ufw",
				"case $1 in show) cat rules ;; delete) shift; ! cat broken && sed -i \"/^ufw $* comment/d\" rules ;; esac");
		for (String other : List.of("ss", "firewall-cmd", "dpkg-query", "journalctl")) {
			this.laptop.program(other, "exit 1");
		}
		for (String host : List.of("3", "2", "1")) {
			this.laptop.write(host + "/cluster.yaml",
					new ClusterSettings("shop", "10.0.0." + host, "none", 8080, 5701, List.of("10.0.0.1:5701"), false)
						.yaml(home, home, home));
			this.laptop.write(host + "/secret", "old");
			this.laptop.write(host + "/state", "up");
			this.laptop.write(host + "/members", "10.0.0.1:5701 time\n10.0.0.11:5701 time\n");
			this.laptop.write(host + "/rules", OWN_RULE + RULE.formatted(1) + RULE.formatted(11));
		}
		this.laptop.context("shop", "ssh://1");
		NodeAddress address = NodeAddress.parse(this.node.url(), "");
		new KnownServers("shop",
				Objects.requireNonNull(ClusterIdentity.probe(address, () -> address.dialer(null))).authorities(),
				Stream.of(1, 2, 3).map((host) -> NodeAddress.parse("ssh://" + host, "")).toList())
			.write(new DockerFolder(home.resolve(".docker")), "shop");
	}

	@AfterEach
	void close() {
		this.node.close();
		this.laptop.close();
	}

	@Test
	void removeTakesAllTracesAlong() {
		this.laptop.succeed(REMOVE + " --dry-run");
		assertUnchanged();
		this.laptop.succeed(REMOVE);
		assertThat(file("1/cluster.yaml")).doesNotExist();
		assertThat(file("1/rules")).hasContent(OWN_RULE);
		assertForgotten();
	}

	@ParameterizedTest
	@ValueSource(strings = { "1", "3" })
	void removeGoesOnAfterAFailure(String host) throws IOException {
		Path trouble = this.laptop.write(host + "/broken", "ERROR: locked");
		assertThat(this.laptop.run(REMOVE)).isOne();
		assertThat(this.laptop.err).contains("ERROR: locked", "cluster remove 10.0.0.1'");
		Files.delete(trouble);
		this.laptop.succeed(REMOVE.replace("host1", "10.0.0.1"));
		assertForgotten();
	}

	@Test
	void removeOfADeadServerWaitsUntilItIsUnregistered() throws IOException {
		this.laptop.write("1/off", "");
		this.laptop.write("1/state", "lost");
		assertRefused("may have data");
		Files.delete(file("1/state"));
		assertRefused("name its address", "still list 10.0.0.1,");
		this.laptop.succeed(REMOVE.replace("host1", "10.0.0.1"));
		assertForgotten();
	}

	@ParameterizedTest
	@CsvSource({ "1/ingress, host1, serves domains", "1/dockermod-nightly.timer, yes, makes the only backup",
			"3/state, lost, host3 is not up", "3/off, yes, no working login at host3",
			"3/secret, new, no working login at host3", "1/state, engine-down, may have data" })
	void removeWhenAServerDoesNotFitChangesNothing(String file, String text, String reason) throws IOException {
		this.laptop.write(file, text + "\n");
		assertRefused(reason);
	}

	@Test
	void removeTurnsBothTimersOffOnlyAtTheServerThatLeaves() throws IOException {
		List<String> timers = List.of(NIGHTLY, "dockermod-hourly.timer");
		for (String timer : timers) {
			this.laptop.write("1/" + timer, "");
			this.laptop.write("2/" + timer, "");
		}
		this.laptop.succeed(REMOVE);
		assertThat(timers).allSatisfy((timer) -> {
			assertThat(file("1/" + timer)).doesNotExist();
			assertThat(file("2/" + timer)).exists();
		});
	}

	@ParameterizedTest
	@CsvSource({ "blog, 10, complete", "shop, 08, complete", "shop, 10, incomplete" })
	void removeWhenNoOtherRepositoryHasTheLastBackupChangesNothing(String project, String day, String result)
			throws IOException {
		backUp("1", "shop", "10", "complete");
		backUp("2", project, day, result);
		assertRefused("has the last backups of the project shop: run 'dockermod backups run'");
	}

	@Test
	void removeWhenTheOtherRepositoryIsEmptyOrUnreadableChangesNothing() throws IOException {
		backUp("1", "shop", "10", "complete");
		this.laptop.write("2/" + NIGHTLY, "");
		assertRefused("has the last backups of the project shop");
		this.laptop.write("2/locked", "wrong password");
		assertRefused("could not list its backups", "wrong password");
	}

	@Test
	void removeWhenAnotherServerHasTheLastNightNamesTheFolderThatLeaves() throws IOException {
		backUp("1", "shop", "10", "complete");
		backUp("3", "shop", "09", "complete");
		this.laptop.write("1/nightly.env", "export RESTIC_REPOSITORY='/srv/backups'\n");
		this.laptop.succeed(REMOVE);
		assertThat(this.laptop.out).contains("keep its backups in /srv/backups", "the password of the backups");
		assertForgotten();
	}

	@Test
	void removeWhenTheBackupsOfTheServerAreDisabledDoesWithoutThem() throws IOException {
		backUp("1", "shop", "10", "complete");
		Files.delete(file("1/" + NIGHTLY));
		this.laptop.succeed(REMOVE);
	}

	@Test
	void removeWhenTheClusterNeedsTheServerChangesNothing() {
		this.node.json(PREVIEW, "{\"moves\": [{\"volume\": \"data\"}]}")
			.json("/cluster/restarts", "{\"containers\": [{\"name\": \"db\", \"witnesses\": [\"host1\"]}]}");
		assertRefused("nodes drain host1 --move", "is a witness of db");
	}

	private void backUp(String host, String project, String day, String result) throws IOException {
		this.laptop.write(host + "/" + NIGHTLY, "");
		this.laptop.write(host + "/backups", """
				{"Kind": "project", "Name": "%s", "Time": "2026-01-%sT03:00:00Z", "Result": "%s"}
				""".formatted(project, day, result));
	}

	private void assertRefused(String... reasons) {
		assertThat(this.laptop.run(REMOVE)).isOne();
		assertThat(this.laptop.err).contains(reasons).contains("Nothing was changed.");
		assertUnchanged();
	}

	private void assertUnchanged() {
		assertThat(file("1/cluster.yaml")).exists();
		assertThat(file("restarts")).doesNotExist();
		assertThat(this.node.requests).noneMatch((request) -> request.endsWith("/drain"));
	}

	private void assertForgotten() {
		assertThat(file("1/state")).doesNotExist();
		assertThat(file("restarts")).hasContent("2 stop\n2 start\n3 stop\n3 start");
		for (String host : List.of("2", "3")) {
			assertThat(ClusterSettings.read(file(host + "/cluster.yaml")).members())
				.containsExactlyInAnyOrder("10.0.0.2:5701", "10.0.0.3:5701");
			assertThat(file(host + "/members")).hasContent("10.0.0.11:5701 time");
			assertThat(file(host + "/rules")).hasContent(OWN_RULE + RULE.formatted(11));
		}
		this.laptop.run(REMOVE);
		assertThat(this.laptop.err).startsWith("Cluster: shop at ssh://2").doesNotContain("Warning");
	}

	private Path file(String name) {
		return this.laptop.home.resolve(name);
	}

}
