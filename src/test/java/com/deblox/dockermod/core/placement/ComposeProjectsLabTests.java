package com.deblox.dockermod.core.placement;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compose projects stay whole, and where their files are, whichever nodes the client
 * uses.
 */
class ComposeProjectsLabTests extends LabTests {

	/** The services start at the same time, and one mounts a folder of the host. */
	private static final String SERVICES = """
			services:
			  cache:
			    image: busybox
			    command: sleep 3600
			    stop_signal: SIGKILL
			  web:
			    image: busybox
			    command: httpd -f -h /conf
			    stop_signal: SIGKILL
			    volumes: ["./conf:/conf:ro", "data:/data"]
			volumes:
			  data:
			""";

	@TempDir
	private Path folder;

	@BeforeEach
	void write() throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), SERVICES);
		Files.writeString(Files.createDirectory(this.folder.resolve("conf")).resolve("index.html"), "hello");
	}

	@AfterEach
	void clean() {
		lab.engines().forEach(LabDaemon::clear);
	}

	@Test
	void newProjectBeginsOnTheAskedNodeAndStaysThere() {
		for (String node : Lab.NODES) {
			String project = "on" + node;
			done(node, project, "up", "-d");
			Set<String> ids = lab.engine(node).ids();
			assertThat(ids).hasSize(2);
			assertThat(done(node, project, "exec", "-T", "web", "cat", "/conf/index.html")).contains("hello");
			assertThat(done(node, project, "exec", "-T", "cache", "wget", "-qO-", "http://web/")).contains("hello");
			String other = Lab.NODES.get((Lab.NODES.indexOf(node) + 1) % Lab.NODES.size());
			done(other, project, "up", "-d", "--force-recreate", "--scale", "cache=2");
			assertThat(lab.engine(node).ids()).as("what is made anew stays")
				.hasSize(3)
				.doesNotContainAnyElementsOf(ids);
			done(other, project, "down", "-t", "0");
			assertThat(lab.engine(node).ids()).isEmpty();
			done(other, project, "up", "-d");
			assertThat(lab.engine(node).ids()).as("its volume is there").hasSize(2);
			done(node, project, "down", "-v", "-t", "0");
		}
	}

	/** People limit each service to more than it uses. */
	@Test
	@Tag("release-variants")
	void servicesWithLimitsLargerThanTheHostAllRun() throws IOException {
		writeServices("""
				x-limited: &limited
				  image: busybox
				  command: sleep 3600
				  stop_signal: SIGKILL
				  deploy: {resources: {limits: {cpus: '1.0', memory: 20g}}}
				services: {web: *limited, api: *limited, db: *limited, cache: *limited}
				""");
		done("node1", "limits", "up", "-d");
		assertThat(done("node2", "limits", "ps", "-q").lines()).hasSize(4);
	}

	@Test
	void servicesExchangeTheirPorts() throws IOException {
		writeServices("""
				services:
				  web: {image: busybox, command: httpd -f, stop_signal: SIGKILL, ports: ['8088:80']}
				  api: {image: busybox, command: httpd -f, stop_signal: SIGKILL, ports: ['8089:80']}
				""");
		done("node1", "ports", "up", "-d");
		writeServices(
				"services: {proxy: {image: busybox, command: httpd -f, stop_signal: SIGKILL, ports: ['8088:80']}, "
						+ "web: {image: busybox, command: httpd -f, stop_signal: SIGKILL}}");
		done("node2", "ports", "up", "-d", "--remove-orphans");
		assertThat(done("node3", "ports", "port", "proxy", "80")).contains("8088");
		Docker failed = lab.docker("node1", "run", "-d", "-p", "8080:80", "busybox", "httpd", "-f");
		assertThat(failed.output()).contains("Port 8080 belongs to DockerMod or Docker on this host");
	}

	private void writeServices(String services) throws IOException {
		Files.writeString(this.folder.resolve("compose.yaml"), services);
	}

	@Test
	@Tag("release-variants")
	void sameProjectOfSeveralHostsStaysApart() {
		for (String node : Lab.NODES) {
			assertThat(direct(node, "agents", "up", "-d").exit()).isZero();
		}
		await(30).until(() -> node1.listedIds().size() == 6);
		Set<String> before = idsOfEngines();
		assertThat(done("node1", "agents", "up", "-d")).doesNotContain("Recreate", "Creat");
		assertThat(idsOfEngines()).isEqualTo(before);
		assertThat(done("node2", "agents", "ps", "-q").lines()).hasSize(2);

		done("node1", "agents", "up", "-d", "--force-recreate");
		assertThat(lab.engine("node1").ids()).hasSize(2).doesNotContainAnyElementsOf(before);
		assertThat(before).containsAll(lab.engine("node2").ids()).containsAll(lab.engine("node3").ids());

		for (int times = 0; times < 2; times++) {
			done("node2", "agents", "down", "-t", "0");
			assertThat(lab.engine("node2").ids()).isEmpty();
			assertThat(lab.engine("node1").ids()).hasSize(2);
			assertThat(lab.engine("node3").ids()).hasSize(2);
		}
		assertThat(done("node1", "agents", "exec", "-T", "cache", "wget", "-qO-", "http://web/")).contains("hello");
	}

	@Test
	@Tag("release-outages")
	void projectOfLostHostIsRefusedAndNothingIsBegunElsewhere() throws Exception {
		outage("cut", "heal", new ProjectOfCutHost(this.folder));
	}

	@Test
	@Tag("release-variants")
	void containerWithFolderOfHostStaysOnTheAskedNode() {
		for (String node : Lab.NODES) {
			String name = "agent-" + node;
			run(node, name, "A=1");
			assertThat(nodeOf(name)).isEqualTo(node);
			String other = Lab.NODES.get((Lab.NODES.indexOf(node) + 1) % Lab.NODES.size());
			assertThat(lab.docker(other, "rm", "-f", name).exit()).isZero();
			run(other, name, "A=2");
			assertThat(nodeOf(name)).as("what is made anew stays").isEqualTo(node);
		}
		for (int i = 0; i < 3; i++) {
			assertThat(lab
				.docker("node1", "run", "-d", "--stop-signal", "SIGKILL", "-v", "/etc/localtime:/etc/localtime:ro",
						"busybox", "sleep", "3600")
				.exit()).isZero();
		}
		assertThat(lab.engines()).as("this file is the same everywhere")
			.allSatisfy((engine) -> assertThat(engine.ids()).hasSize(2));
	}

	private void run(String node, String name, String variable) {
		Docker run = lab.docker(node, "run", "-d", "--name", name, "--stop-signal", "SIGKILL", "-e", variable, "-v",
				this.folder + "/conf:/conf", "busybox", "sleep", "3600");
		assertThat(run.exit()).as(run.output()).isZero();
	}

	private static String nodeOf(String container) {
		return lab.docker("node2", "inspect", "-f", "{{.Node.Name}}", container).output().strip();
	}

	private String done(String node, String project, String... words) {
		Docker compose = compose(node, project, words);
		assertThat(compose.exit()).as(compose.output()).isZero();
		return compose.output();
	}

	private Docker compose(String node, String project, String... words) {
		return compose(lab.socket(node), project, List.of(words));
	}

	/** Directly at the daemon of one host. */
	private Docker direct(String node, String project, String... words) {
		return compose(lab.engineSocket(node), project, List.of(words));
	}

	private Docker compose(String socket, String project, List<String> words) {
		List<String> command = new ArrayList<>(
				List.of("docker", "compose", "--project-directory", this.folder.toString(), "-p", project));
		command.addAll(words);
		return Docker.other(socket, command.toArray(String[]::new));
	}

}
