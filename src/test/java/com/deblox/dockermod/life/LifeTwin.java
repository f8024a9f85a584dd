package com.deblox.dockermod.life;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import tools.jackson.databind.JsonNode;

/**
 * One of the two copies of a project. Compose runs one through a node, and the other
 * directly at a daemon. The copies differ only in their names, subnets and ports.
 */
final class LifeTwin {

	/** The host {@link Life#APART} has other files here than the other hosts. */
	static final Path FOLDERS = LabTests.lab.folder().resolve("own");

	private static final Lab lab = LabTests.lab;

	/** The nodes remember the projects of earlier runs. */
	private static final String RUN = Long.toString(System.currentTimeMillis() / 1000, Character.MAX_RADIX);

	private static final AtomicInteger count = new AtomicInteger();

	private final int number = count.incrementAndGet();

	private final LifeProject project;

	private final String socket;

	private List<String> hosts = Lab.NODES;

	private LifeTwin(LifeProject project, String socket) {
		this.project = project;
		this.socket = socket;
	}

	static LifeTwin inCluster(LifeProject project, String home) {
		return new LifeTwin(project, lab.socket(home));
	}

	static LifeTwin onBareDaemon(LifeProject project) {
		LifeTwin twin = new LifeTwin(project, lab.engineSocket("node1"));
		twin.hosts = List.of("node1");
		return twin;
	}

	LifeProject project() {
		return this.project;
	}

	String name() {
		return "life%s%04d".formatted(RUN, this.number);
	}

	Path folder() {
		return FOLDERS.resolve(name());
	}

	private String net() {
		return "10.99." + this.number % 256;
	}

	private String port() {
		return Integer.toString(21000 + this.number);
	}

	/** Writes its files, and starts it with the first version of the image. */
	Docker begin() {
		try {
			for (Map.Entry<String, String> file : this.project.files().entrySet()) {
				Path path = folder().resolve(file.getKey());
				createOpenFolder(path.resolve("..").normalize());
				Files.writeString(path, fill(file.getValue()));
			}
			if (this.project.failsOver()) {
				createOpenFolder(FailoverLab.SHARED.resolve(name()));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		LifeImages.publish(name(), 1);
		Docker up = compose("up", "-d");
		return (up.exit() == 0) ? runCommands() : up;
	}

	private static void createOpenFolder(Path folder) throws IOException {
		Files.setPosixFilePermissions(Files.createDirectories(folder), PosixFilePermissions.fromString("rwxrwxrwx"));
	}

	/** Runs the commands of its rows, until one fails. */
	Docker runCommands() {
		return this.project.rows()
			.stream()
			.filter((row) -> row.fields().has("then"))
			.map((row) -> compose(row.list("then").stream().map(this::fill).toArray(String[]::new)))
			.filter((ended) -> ended.exit() != 0)
			.findFirst()
			.orElse(new Docker(0, ""));
	}

	Docker compose(String... words) {
		Stream<String> compose = Stream.of("docker", "compose", "--progress", "quiet", "--project-directory",
				folder().toString());
		return Docker.other(this.socket, Stream.concat(compose, Stream.of(words)).toArray(String[]::new));
	}

	private String fill(String text) {
		return text.replace("${PROJECT}", name())
			.replace("${IMAGE}", LifeImages.name(name()))
			.replace("${STABLE}", LifeImages.name("1"))
			.replace("${SHARED}", FailoverLab.SHARED.resolve(name()).toString())
			.replace("${NET}", net())
			.replace("${PORT}", port());
	}

	/** Replaces what only this copy has. */
	String neutral(String text) {
		return text.replace(name(), "PROJECT").replace(net() + ".", "NET.").replaceAll("\\b" + port() + "\\b", "PORT");
	}

	/** Says that a host is off, so that nothing asks its daemon. */
	void lose(String host) {
		this.hosts = this.hosts.stream().filter((other) -> !other.equals(host)).toList();
	}

	/** Returns its running containers, as their daemons see them. */
	List<Running> running() {
		List<Running> found = new ArrayList<>();
		for (String host : this.hosts) {
			for (JsonNode listed : lab.engine(host).get("/containers/json").json()) {
				if (listed.at("/Labels/com.docker.compose.project").asString("").equals(name())) {
					Answer details = lab.engine(host).get("/containers/" + listed.path("Id").asString() + "/json");
					if (details.status() == 200) {
						found.add(new Running(host, details.json()));
					}
				}
			}
		}
		return found;
	}

	/**
	 * Compose's own commands leave them running.
	 * @return whether there were any
	 */
	boolean removeOneOffs() {
		List<Running> oneOffs = running().stream().filter((one) -> one.label("oneoff").equals("True")).toList();
		oneOffs.forEach((one) -> OverlayLab.done(Docker.run(this.socket, null, "rm", "-f", one.id())));
		return !oneOffs.isEmpty();
	}

	/** A running container. */
	record Running(String host, JsonNode details) {

		String id() {
			return this.details.path("Id").asString();
		}

		String name() {
			return this.details.path("Name").asString().substring(1);
		}

		String label(String ofCompose) {
			return this.details.at("/Config/Labels/com.docker.compose." + ofCompose).asString("");
		}

		/** Differs after each start. */
		String start() {
			return id() + this.details.at("/State/StartedAt").asString();
		}

	}

}
