package com.deblox.dockermod.features.ingress;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A team's first week, from the download of the command to the removal of the project.
 * The team types only {@code dockermod}, in the project's folder, and in a shell without
 * a locale.
 */
@Tag("release-variants")
class FirstWeekLabTests extends AbstractIngressLabTests {

	private static final String COMPOSE = """
			services:
			  db:
			    image: busybox
			    command: httpd -f -h /data
			    stop_signal: SIGKILL
			    healthcheck: {test: 'true', interval: 1s}
			    volumes: [data:/data]
			  migrate:
			    image: busybox
			    command: sh -c 'test $$(cat /data/schema || echo 0) -le VERSION && echo VERSION >/data/schema'
			    volumes: [data:/data]
			  web:
			    build: .
			    stop_signal: SIGKILL
			    environment: {KEY: '${KEY}'}
			    depends_on: {migrate: {condition: service_completed_successfully}}
			    healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 1s}
			    labels: {dockermod.domain: DOMAIN, dockermod.port: 80, dockermod.middlewares: staff}
			    deploy: {replicas: 2}
			volumes:
			  data:
			""";

	private static final String APPLICATION = """
			[ VERSION != 3 ] || { echo 'TypeError at start' >&2; exit 1; }
			mkdir -p /www/cgi-bin
			echo "version VERSION with $KEY" >/www/index.html
			cat >/www/cgi-bin/order <<'END'
			#!/bin/sh
			{ echo 'TypeError in the order'; seq 240; } >/proc/1/fd/2
			printf 'Status: 500 Failed\\r\\n\\r\\n'
			END
			chmod +x /www/cgi-bin/order
			exec httpd -f -h /www
			""";

	private final String domain = this.zone + ".internal";

	@Test
	void teamDeploysRepairsAndRemovesItsProjectWithOneCommand() throws IOException {
		connect();
		Visitor visitor = setUpSite();
		checkOut(1);
		type("printf first-key | dockermod secret set KEY; dockermod deploy");
		visitor.await(node3, this.domain, "/", "version 1 with first-key");
		assertThat(visitor.get(node3, this.domain, "/cgi-bin/order")).contains(" 500 ");
		assertThat(visitor.failuresDuring(this.domain, List.of(node3), () -> {
			deployAndRollBack();
			restartWithNewSecret();
			visitor.await(node3, this.domain, "/", "version 1 with second-key");
			investigate();
			checkOut(4);
			type("sed -i 's/^  web:/  app:/; s/replicas: 2/replicas: 3/' compose.yaml; dockermod deploy");
		})).isEmpty();
		visitor.await(node3, this.domain, "/", "version 4");
		assertThat(type("dockermod ps -q app")).hasLineCount(3);
		type("dockermod projects purge --volumes --yes");
		assertThat(type("dockermod projects ls; dockermod secret ls; dockermod ps -a")).doesNotContain("week");
		assertThat(type("! dockermod status")).contains("No such project: week");
		assertThat(node1.send("GET", "/images/json").text() + node1.send("GET", "/volumes").text())
			.doesNotContain("week-", "week_");
	}

	private void connect() throws IOException {
		Files.createDirectory(this.folder.resolve("week"));
		Files.writeString(this.folder.resolve("token"), run("token", "create", "dana", "--role", "admin"));
		String node = " --node https://" + URI.create(node1.uri()).getHost() + ":2376 --token-file ~/token ";
		type(Path.of("script/dockermod").toAbsolutePath() + node
				+ "download >~/dockermod; chmod +x ~/dockermod; ~/dockermod" + node + "context production");
	}

	/** Puts HAProxy on node3 before the ingress on node1. */
	private Visitor setUpSite() throws IOException {
		Path file = Files.writeString(this.folder.resolve("haproxy.cfg"),
				fence("listen sites").replace("192.0.2.11", URI.create(node1.uri()).getHost())
					.replaceFirst(".*host-b.*", ""));
		type("dockermod ingress trust --proxy-protocol " + URI.create(node3.uri()).getHost()
				+ "; dockermod ingress add node1");
		startOn("node3", "haproxy", "-db", "-f", file.toString());
		try (Socket office = Visitor.connect(node1, 80)) {
			type("echo 'ipAllowList: {sourceRange: [" + office.getLocalAddress().getHostAddress()
					+ "]}' >~/Büro.yaml; dockermod ingress add-middleware staff ~/Büro.yaml");
		}
		return Visitor.trusting(type("dockermod certificates domains-ca"));
	}

	private void deployAndRollBack() {
		checkOut(2);
		type("dockermod deploy");
		assertThat(type("! dockermod rollback")).contains("--skip migrate");
		type("dockermod rollback --skip migrate");
		checkOut(3);
		assertThat(type("! dockermod deploy")).contains("TypeError at start");
	}

	/** Neither the bad version in the folder nor the migration may run. */
	private void restartWithNewSecret() {
		String unchanged = "dockermod history -q; dockermod ps -aq db migrate";
		String before = type(unchanged);
		List<String> replicas = type("dockermod ps -q web").lines().toList();
		assertThat(type("printf second-key | dockermod secret set KEY; dockermod restart web"))
			.containsPattern("web +recreate .*start-first");
		assertThat(type("dockermod ps -q web").lines()).hasSize(2).doesNotContainAnyElementsOf(replicas);
		assertThat(type(unchanged)).isEqualTo(before);
	}

	private void investigate() {
		assertThat(type("dockermod status")).contains("by dana", "week_data", "KEY")
			.containsPattern("week-web-2 +node1 +running \\(healthy\\) +\\d+%")
			.containsPattern(this.domain + " +2/2");
		assertThat(type("dockermod history")).contains("failed", "rollback to 1");
		assertThat(type("dockermod certificates ls")).containsPattern(this.domain + " +cluster");
		assertThat(type(
				"echo 'echo $0 $1 $(wget -qO- db/schema)' | dockermod run --rm web sh -c 'eval \"$(cat)\"' Müller @Dockerfile"))
			.contains("Müller @Dockerfile 3");
		assertThat(type("dockermod domains logs --errors " + this.domain)).contains("/cgi-bin/order");
		assertThat(type("dockermod logs --since 2d web")).contains("TypeError in the order");
	}

	private void checkOut(int version) {
		Map.of("compose.yaml", COMPOSE, "app.sh", APPLICATION, "Dockerfile",
				"FROM busybox\nCOPY app.sh /\nCMD [\"sh\", \"/app.sh\"]\n")
			.forEach((name, text) -> type("cat >" + name + " <<'FILE'\n"
					+ text.replace("VERSION", String.valueOf(version)).replace("DOMAIN", this.domain) + "FILE"));
	}

	/** Returns the output of commands that must succeed. */
	private String type(String commands) {
		ProcessBuilder shell = new ProcessBuilder("env", "-i", "HOME=" + this.folder, "PATH=" + System.getenv("PATH"),
				"JAVA_HOME=" + System.getProperty("java.home"), "DOCKER_CONFIG=" + Docker.CONFIG, "bash", "-e")
			.directory(this.folder.resolve("week").toFile())
			.redirectErrorStream(true);
		try {
			ProgramRun run = ProgramRun.of(shell,
					"dockermod() { ~/dockermod --context production \"$@\"; }\n" + commands + "\n",
					Duration.ofMinutes(5));
			LoggerFactory.getLogger(getClass()).warn("$ {}\n{}", commands, run.text());
			assertThat(run.succeeded()).as("%s%n%s", commands, run.text()).isTrue();
			return run.text();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@AfterEach
	void removeRest() {
		Dockermod.run(node1, "projects", "purge", "week", "--volumes", "--yes");
		node1.send("PUT", "/cluster/ingress/trusted-proxies", "{}");
	}

}
