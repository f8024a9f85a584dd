package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.MoveLab;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static com.deblox.dockermod.lab.OverlayLab.docker;
import static org.assertj.core.api.Assertions.assertThat;

/** The nightly run harms no site, and saves all that it can. */
@Tag("release-variants")
class QuietNightLabTests extends AbstractRestoreLabTests {

	private static final String PROXY = """
			  proxy:
			    image: nginx:1.29-alpine
			    volumes: [./nginx.conf:/etc/nginx/nginx.conf:ro]
			    healthcheck: {test: 'true', interval: 1s}
			    depends_on: [web]
			""";

	private static final String WEB = "image: busybox, command: httpd -f -h /d, stop_signal: KILL, healthcheck: {test: 'true', interval: 1s}";

	private final List<Process> processes = new ArrayList<>();

	@BeforeEach
	void missNothing() {
		MoveLab.forgetLostProjects();
	}

	@AfterEach
	void endNights() {
		this.processes.forEach(Process::destroyForcibly);
		node1.send("POST", "/cluster/backups/nightly?expected=false");
	}

	@Test
	void siteAnswersEachRequestInThreeNightsWithAConsoleAndADeploy() throws IOException {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("postgres"));
		String compose = """
				volumes: {uploads: {}, data: {}}
				services:
				  db:
				    image: postgres:17-alpine
				    environment: {POSTGRES_PASSWORD: word}
				    volumes: ['data:/var/lib/postgresql/data']
				    healthcheck: {test: pg_isready -h 127.0.0.1, interval: 2s, start_period: 3m}
				    labels: {dockermod.backup: postgres}
				  web: {%s, volumes: ['uploads:/d'], labels: {dockermod.backup: live}}
				  visitor: {image: busybox, IDLE}
				""".formatted(WEB) + PROXY;
		deployBehindNginx(compose);
		sh("site-web-1",
				"mkdir /d/cgi-bin; cd /d/cgi-bin; printf '#!/bin/sh\\ndate >$(mktemp /d/photo.XXXXXX) && nc db 5432 </dev/null && echo && echo ok' >upload; chmod +x upload");
		sh("site-db-1", "psql -U postgres -c 'CREATE TABLE t (n int)'");
		repeat("site-visitor-1", "timeout 20 wget -qO- proxy/cgi-bin/upload");
		repeat("site-db-1", "psql -U postgres -qAtc \"INSERT INTO t VALUES (1) RETURNING 'ok'\"");
		assertThat(backups(0, "setup " + this.folder + "/repository")).contains("no container that stops");
		assertThat(backups(0, "run")).containsPattern("site +complete");

		Process console = start("run", "-p", "site", "web", "sh");
		await(120).until(() -> !oneOffs().isEmpty());
		assertThat(backups(0, "run")).containsPattern("site +complete");
		assertThat(console.isAlive()).isTrue();
		docker("rm -f " + oneOffs());

		Path next = write("site", 1, compose
				+ "  worker: {image: busybox, command: sleep 100000, stop_signal: KILL, healthcheck: {test: test -e /ready, interval: 1s, start_period: 5m}}");
		Process deploy = start("deploy", "--pull", "never", "--project-directory", next.toString());
		await(120).until(() -> runs("site-worker-1"));
		CompletableFuture<String> night = startNight(0);
		await(120).until(() -> backups(0, "-p cluster -q").lines().count() == 3);
		sh("site-worker-1", "touch /ready");
		assertThat(night).succeedsWithin(Duration.ofMinutes(4))
			.asString()
			.contains("Waiting for site")
			.containsPattern("site +complete");
		assertThat(deploy.exitValue()).isZero();
		List.of("site-visitor-1", "site-db-1")
			.forEach((client) -> assertThat(sh(client, "cat /tmp/answers").lines()).hasSizeGreaterThan(10)
				.containsOnly("ok"));
		assertThat(backups(0, "-p site --format {{.Result}}").lines()).hasSize(3).containsOnly("complete");
	}

	@Test
	void nginxFindsAServiceThatComesBackAtAnotherAddress() throws IOException {
		deployBehindNginx("services:\n  first: {image: busybox, IDLE}\n  web: {" + WEB
				+ ", volumes: [/d], depends_on: [first]}\n" + PROXY);
		String address = sh("site-web-1", "echo page >/d/index.html; hostname -i");
		docker("stop site-first-1");
		assertThat(backups(0, "setup " + this.folder + "/repository")).contains("is saved: site-web-1.", "to live");
		backups(0, "run");
		assertThat(sh("site-web-1", "hostname -i")).isNotEqualTo(address);
		assertThat(sh("site-web-1", "timeout 10 wget -qO- proxy")).isEqualTo("page");
		Path next = write("site", 1,
				"services: {web: {" + WEB + ", volumes: [/d]}, added: {" + WEB + ", volumes: [/d]}}");
		assertThat(dockermod(0, "deploy", "--dry-run", "--project-directory", next.toString()).toString())
			.contains("stops the service added")
			.doesNotContain("stops the service web");
	}

	@Test
	void obstacleCostsOnlyItsOwnData() throws IOException {
		deploy(0, "node1", write("site", 1, """
				services:
				  db: {image: busybox, IDLE, volumes: [/d], DUMPED}
				  failing: {image: busybox, IDLE, volumes: [/d], DUMPED}
				  web: {image: busybox, IDLE, volumes: ['uploads:/d']}
				volumes: {uploads: {}}
				"""));
		sh("site-db-1", "echo rows >/d/rows");
		sh("site-failing-1", "echo open >/d/table");
		sh("site-web-1", "dd if=/dev/zero of=/d/large bs=1M count=30");
		start("run", "-p", "site", "web", "sh");
		await(120).until(() -> !oneOffs().isEmpty());
		String tar = this.folder + "/site.tar";
		assertThat(dockermod(4, "backups", "create", "site", "--stop", "-o", tar).err())
			.contains("open files of site-failing-1")
			.doesNotContain("site-web");

		sh("site-failing-1", "echo rows >/d/rows; rm /d/table");
		MoveLab.onDaemon("node1", "exec -d " + oneOffs() + " sh -c",
				"while :; do echo row >>/d/import; sleep 0.01; done");
		backups(0, "setup " + this.folder + "/repository");
		CompletableFuture<String> night = startNight(0);
		await(120).until(() -> !backups(0, "-p site -q").isBlank());
		docker("rm -f " + oneOffs());
		assertThat(night).succeedsWithin(Duration.ofMinutes(4))
			.asString()
			.contains("ran while these files changed")
			.containsPattern("site +complete");

		dockermod(4, "backups", "restore", tar, "--replace");
		assertThat(sh("site-db-1", "cat /d/rows") + sh("site-failing-1", "cat /d/table")).isEqualTo("rowsopen");
	}

	@Test
	void storageThatHangsKeepsAServiceDownOnlyUntilTheLimit() throws IOException {
		try {
			lab.run("restart", "node2", "--dockermod.backups.stop-time=1m");
			awaitWhole();
			deploy(0, "node2", write("site", 1, "services: {web: {image: busybox, IDLE, volumes: [/d]}}"));
			// more than the buffers on its way hold
			sh("site-web-1", "dd if=/dev/zero of=/d/large bs=1M count=150");
			backups(0, "setup " + this.folder + "/repository");
			Path hangs = Files.createFile(this.folder.resolve("hangs"));
			Files.setPosixFilePermissions(Files.writeString(this.folder.resolve("restic"), """
					#!/bin/sh
					# A host that another class has lost gets its fence before any service stops.
					case $* in *fence.txt*) PATH=${PATH#*:} exec restic "$@" ;; esac
					while [ "$2" = backup ] && [ -e "$HOME/hangs" ]; do sleep 1; done
					PATH=${PATH#*:} exec restic "$@"
					"""), PosixFilePermissions.fromString("rwx------"));
			CompletableFuture<String> night = startNight(4);
			await(120).until(() -> !runs("site-web-1"));
			await(90).until(() -> runs("site-web-1"));
			sh("site-web-1", "echo row >>/d/large");
			Files.delete(hangs);
			assertThat(night).succeedsWithin(Duration.ofMinutes(4))
				.asString()
				.contains("raise dockermod.backups.stop-time")
				.containsPattern("site +incomplete");
		}
		finally {
			lab.run("restart", "node2");
			awaitWhole();
		}
	}

	private void deployBehindNginx(String compose) throws IOException {
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns());
		Path site = write("site", 1, compose);
		Files.writeString(site.resolve("nginx.conf"),
				"user root; events {} http { access_log off; server { listen 80; location / { proxy_pass http://web; } } }");
		deploy(0, "node1", site);
	}

	private static void repeat(String container, String request) {
		MoveLab.onDaemon("node1", "exec -d " + container + " sh -c",
				"while :; do " + request + " || echo failed; sleep 0.3; done >/tmp/answers 2>&1");
		await(30).untilAsserted(() -> assertThat(sh(container, "cat /tmp/answers")).startsWith("ok"));
	}

	private static boolean runs(String container) {
		return lab.docker("node1", "exec", container, "true").exit() == 0;
	}

	private static String oneOffs() {
		return MoveLab.onDaemon("node1", "ps -q -f label=com.docker.compose.oneoff=True");
	}

	private Process start(String... words) throws IOException {
		this.processes.add(Dockermod.start(node1, this.folder.resolve("out"), this.folder.resolve("err"), words));
		return this.processes.getLast();
	}

	private CompletableFuture<String> startNight(int status) {
		return CompletableFuture.supplyAsync(() -> backups(status, "run"), Thread.ofPlatform().daemon()::start);
	}

	private String backups(int status, String words) {
		CommandResult result = CommandResult.with(
				Map.of("DOCKERMOD_NODE", node1.uri(), "DOCKERMOD_TOKEN", node1.token(), "PATH",
						this.folder + ":" + System.getenv("PATH"), "HOME", this.folder.toString(), "RESTIC_PASSWORD",
						"test"),
				Clock.systemUTC(), ("backups " + words + " --directory " + this.folder).split(" ", -1));
		assertThat(result.status()).as("%s: %s", words, result).isEqualTo(status);
		return result.out() + result.err();
	}

}
