package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.OutageCheck;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Docker's list of containers names a lost host. {@code docker events} continues without
 * it, and catches up after its return.
 */
public final class DockerListsOfLostHost implements OutageCheck {

	private final Path output;

	private final List<Process> clients = new ArrayList<>();

	private String before = "";

	private String other = "";

	private String missed = "";

	public DockerListsOfLostHost(Path folder) {
		this.output = folder.resolve("events");
	}

	@Override
	public void before() throws IOException {
		this.clients.add(Docker.start(lab.socket("node1"), this.output, "events", "-f", "event=create", "-f",
				"event=health_status", "--format", "{{.Actor.ID}} {{.Actor.Attributes.node}} {{.Action}}"));
		this.before = appears("node3", "before");
		await(30).until(() -> node1.send("GET", "/cluster/containers?node=node3").text().contains(this.before));
	}

	@Override
	public void during() {
		await(30).until(() -> node1.stateOf("node3").equals("lost"));
		this.missed = lab.engine("node3").create("missed");
		this.other = appears("node2", "other");
		await(30).until(() -> isShown(" node3 health_status: node-lost"));
		String here = lab.engine("node1").create("here");
		Answer list = node1.send("GET", "/containers/json?all=1");
		assertThat(list.status()).isEqualTo(200);
		assertThat(list.header("X-DockerMod-Incomplete")).contains("node3");
		Set<String> reachable = new HashSet<>(lab.engine("node1").ids());
		reachable.addAll(lab.engine("node2").ids());
		assertThat(list.json()).filteredOn((row) -> !row.path("Status").asString().startsWith("Host Down"))
			.extracting((row) -> row.path("Id").asString())
			.containsExactlyInAnyOrderElementsOf(reachable);
		assertThat(lab.docker("node1", "ps", "-a", "-f", "id=" + this.before).output())
			.contains("Host Down (node3 is lost)");
		assertThat(list.json()).filteredOn((row) -> row.path("Id").asString().equals(here))
			.extracting((row) -> row.path("Nodes").path(0).asString())
			.containsExactly("node1");
	}

	@Override
	public void after() throws IOException {
		await(60).until(() -> isShown(this.missed) && isShown(" node3 health_status: node-back"));
		assertThat(Files.readAllLines(this.output)).containsSubsequence(this.before + " node3 create",
				this.other + " node2 create", this.missed + " node3 create");
		assertThat(this.clients).allMatch(Process::isAlive);
	}

	@Override
	public void clean() {
		this.clients.forEach(Process::destroyForcibly);
	}

	/**
	 * Creates containers until one appears in the output: the subscription may only just
	 * have started.
	 */
	private String appears(String engine, String name) {
		List<String> made = new ArrayList<>();
		await(30).pollInterval(Duration.ofMillis(500)).until(() -> {
			made.add(lab.engine(engine).create(name + made.size()));
			return made.stream().anyMatch(this::isShown);
		});
		return made.stream().filter(this::isShown).findFirst().orElseThrow();
	}

	private boolean isShown(String text) {
		try {
			return Files.readString(this.output).contains(text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
