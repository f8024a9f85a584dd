package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import org.assertj.core.api.Assertions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A compose project in a folder, and the commands that a test runs on it.
 *
 * @param node the node to which the command connects, with the token of its user
 */
public record DeployLab(Path folder, LabNode node) {

	/** Stops at once, and is healthy while it serves its version. */
	static final String WEB = """
			image: busybox
			    command: [sh, -c, 'mkdir -p /www; echo $$V >/www/index.html; echo starting $$V; [ $$V = bad ] || httpd -h /www; sleep 1000']
			    stop_signal: SIGKILL
			    healthcheck: {test: 'wget -qO- 127.0.0.1', interval: 700ms, retries: 4, start_period: 1ms}""";

	public void write(String name, String text) throws IOException {
		Files.createDirectories(Objects.requireNonNull(this.folder.resolve(name).getParent()));
		Files.writeString(this.folder.resolve(name), text.replace("WEB", WEB));
	}

	public String[] words(String... options) {
		return Stream.concat(Stream.of("deploy", "--project-directory", this.folder.toString()), Stream.of(options))
			.toArray(String[]::new);
	}

	public Dockermod tryDeploy(String... options) {
		return Dockermod.run(this.node, words(options));
	}

	/** Deploys, and returns the output. */
	public String deploy(String... options) {
		return succeeded(tryDeploy(options));
	}

	public String run(String... words) {
		return succeeded(Dockermod.run(this.node, words));
	}

	private static String succeeded(Dockermod command) {
		assertThat(command.status()).as(command.toString()).isZero();
		return command.out();
	}

	public static String docker(String... words) {
		Docker docker = LabTests.lab.docker("node1", words);
		assertThat(docker.exit()).as(docker.output()).isZero();
		return docker.output().strip();
	}

	/** Lists the name, the id and the state of each container. */
	public static List<String> containers() {
		return docker("ps", "-a", "-f", "label=" + Labels.PROJECT, "--format", "{{.Names}} {{.ID}} {{.State}}").lines()
			.sorted()
			.toList();
	}

	public static List<String> names() {
		return containers().stream().map((line) -> line.split(" ", -1)[0]).toList();
	}

	public void clean() {
		// as in the shell of a person
		Dockermod.run(this.node, Map.of("USER", "alice"), "projects", "remove", "shop");
		LabTests.lab.engines().forEach(LabDaemon::clear);
		LabTests.forgetMounts();
		// a home that was given up can have returned
		Lab.NODES.forEach((home) -> this.node.send("DELETE", "/cluster/projects/shop/files?node=" + home));
	}

	/** Returns the texts that the node has kept of a file. */
	public List<String> kept(String name) throws IOException {
		try (Stream<Path> all = Files.walk(this.folder.resolve(".dockermod-kept"))) {
			return all.filter((path) -> path.endsWith(name))
				.map((path) -> Assertions.contentOf(path.toFile()))
				.toList();
		}
	}

}
