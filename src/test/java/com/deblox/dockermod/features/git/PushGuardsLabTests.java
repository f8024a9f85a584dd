package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/** What a push may not bring, and how somebody accepts it. */
@Tag("release-variants")
class PushGuardsLabTests extends AbstractGitLabTests {

	@Test
	void pushAddsAPrivilegeOnlyOnceItIsAccepted() throws IOException {
		connect("node2");
		String commit = this.server.push("app/compose.yaml", COMPOSE + "    cap_add: [NET_ADMIN]\n");
		Dockermod objected = run(1, "git", "check");
		assertThat(objected.out()).contains("The service web would get cap_add: NET_ADMIN");
		assertThat(objected.err()).contains("git check --accept host-access --commit " + commit);
		assertThat(branch().at("/objections/host-access").asString()).contains("NET_ADMIN");
		assertThat(DeployLab.docker("inspect", "shop-web-1")).doesNotContain("NET_ADMIN");
		run(0, "git", "check", "--accept", "host-access", "--commit", commit);
		assertThat(DeployLab.docker("inspect", "shop-web-1")).contains("NET_ADMIN");
		this.server.push("app/page", "two");
		run(0, "git", "check");
		assertThat(inWeb("cat /page")).isEqualTo("two");
	}

	@Test
	void objectionNamesEachSettingThatAUserWouldBeRefused() throws IOException {
		connect("node1");
		List<String> first = DeployLab.containers();
		String seen = this.server.push("app/compose.yaml", COMPOSE + "    privileged: true\n");
		assertThat(run(1, "git", "check").out()).contains("privileged: true");
		this.server.push("app/compose.yaml",
				"""
						services:
						  web: {%1$s, volumes: ['%2$s:/host', './data:/data', 'plain:/plain', 'bound:/bound'], networks: [default, lan]}
						  task: {%1$s, profiles: [tools], pid: host, post_start: [{command: id, privileged: true}]}
						volumes: {plain: {}, bound: {driver_opts: {type: none, o: bind, device: '%2$s'}}}
						networks: {lan: {driver: macvlan}}
						"""
					.formatted(IDLE, this.folder));
		assertThat(run(1, "git", "check", "--accept", "host-access", "--commit", seen).err())
			.contains("Nothing is accepted");
		run(1, "git", "check");
		assertThat(branch().at("/objections/host-access").asString().lines()).satisfiesExactly(
				(line) -> assertThat(line).contains("task would get pid: host"),
				(line) -> assertThat(line).contains("post_start with privileged"),
				(line) -> assertThat(line).contains("path " + this.folder + ", for writing"),
				(line) -> assertThat(line).contains("the volume bound"),
				(line) -> assertThat(line).contains("the network lan"));
		assertThat(DeployLab.containers()).isEqualTo(first);
	}

	@Test
	void filesOfDevelopersStayOutUnlessTheyAreChosen() throws IOException {
		Files.writeString(this.server.file("app/compose.override.yaml"), "services: {web: {environment: [DEBUG=1]}}\n");
		this.server.push("app/page", "one");
		String url = this.server.serveSsh();
		run(1, "git", "connect", url, "--path", "app");
		String key = branch().path("deployKey").asString();
		assertThat(run(1, "git", "connect", url, "--path", "app").out()).as("the repository lacks it").contains(key);
		this.server.allow(key);
		Dockermod unchosen = run(1, "git", "connect", url, "--path", "app");
		assertThat(unchosen.out()).doesNotContain(key, "SHA256:")
			.contains("'dockermod git connect " + url + " --path=app -p shop -f compose.yaml'");
		assertThat(DeployLab.containers()).isEmpty();
		assertThat(run(0, "git", "connect", url, "--path=app", "-f", "compose.yaml").out()).doesNotContain(key);
		assertThat(inWeb("echo x$DEBUG")).isEqualTo("x");

		Path checkout = this.server.repository().resolve("app");
		DeployLab laptop = new DeployLab(checkout, node1);
		assertThat(laptop.tryDeploy("-p", "shop", "--from-checkout").err()).contains("compose.override.yaml",
				"with --file=compose.yaml", "--accept other-files");
		assertThat(branch().path("paused").asBoolean()).isFalse();
		laptop.deploy("-p", "shop", "--from-checkout", "-f", checkout.resolve("compose.yaml").toString());

		run(0, "git", "connect", url, "--path=app", "-f", "compose.yaml", "-f", "compose.override.yaml");
		assertThat(inWeb("echo x$DEBUG")).isEqualTo("x1");
	}

	@Test
	void overrideFileThatAppearsAndFileThatWouldNotArriveObject() throws IOException {
		Files.writeString(this.server.file("app/public/.gitkeep"), "");
		String writable = COMPOSE.replace("'./page:/page:ro'", "'./page:/page:ro', './public:/public'");
		Files.writeString(this.server.file("app/compose.yaml"), writable);
		connect("node1");
		Path onHost = Path.of(DeployLab.docker("inspect", "-f",
				"{{range .Mounts}}{{if eq .Type \"bind\"}}{{.Source}}{{end}}{{end}}", "shop-web-1"));
		try {
			this.server.push("app/compose.override.yml", "services: {web: {environment: [DEBUG=1]}}\n");
			assertThat(run(1, "git", "check").err()).contains("--accept override-file");
			assertThat(problem("git-failed").path("output").asString()).contains("-f compose.yaml' leaves it out");
			Files.delete(this.server.file("app/compose.override.yml"));

			this.server.push("app/public/index", "one");
			assertThat(run(1, "git", "check").out()).contains("No service would get your version of public/index");
			inWeb("printf one >/public/index");
			run(0, "git", "check", "--again");
			this.server.push("app/public/index", "two");
			assertThat(run(1, "git", "check").err()).contains("--accept undelivered-file");
			this.server.push("app/page", "a later commit");
			assertThat(run(1, "git", "check").out()).contains("your version of public/index");
			this.server.push("app/compose.yaml", writable.replace("/public'", "/public:ro'"));
			run(0, "git", "check", "--accept", "empty-storage", "--commit", this.server.git("rev-parse", "HEAD"));
			assertThat(inWeb("cat /public/index")).isEqualTo("two");
		}
		finally {
			FileSystemUtils.deleteRecursively(onHost);
		}
	}

	@Test
	void profileThatIsSwitchedOffObjectsWhileItsServiceRuns() throws IOException {
		Files.writeString(this.server.file("app/compose.yaml"),
				COMPOSE + "  worker: {profiles: [worker], " + IDLE + "}\n");
		connect("node1");
		run(0, "secret", "set", "--plain", "COMPOSE_PROFILES=worker");
		run(0, "git", "check", "--again");
		run(0, "secret", "remove", "COMPOSE_PROFILES");
		this.server.push("app/page", "two");
		assertThat(run(1, "git", "check").out()).contains("inactive-service", "'docker rm -f shop-worker-1'");
		DeployLab.docker("rm", "-f", "shop-worker-1");
		run(0, "git", "check", "--again");
	}

	@Test
	void volumeOfAnotherProjectObjects() throws IOException {
		DeployLab.docker("run", "-d", "--name", "live-db-1", "-l", "com.docker.compose.project=live", "-v",
				"pgdata:/data", "--stop-signal", "KILL", "busybox", "sleep", "1000");
		try {
			connect("node1");
			this.server.push("app/compose.yaml",
					"services: {db: {" + IDLE + ", volumes: ['data:/data']}}\nvolumes: {data: {name: pgdata}}\n");
			assertThat(run(1, "git", "check").out()).contains("shared-volume", "live-db-1 of the project live");
		}
		finally {
			DeployLab.docker("rm", "-f", "live-db-1");
			DeployLab.docker("volume", "rm", "pgdata");
		}
	}

}
