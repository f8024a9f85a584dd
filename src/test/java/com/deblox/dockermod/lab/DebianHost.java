package com.deblox.dockermod.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A bare Debian host beside the lab's hosts, with its own systemd and Docker.
 *
 * @param address its address on the lab's network
 * @param root its files, on this machine
 */
public record DebianHost(String name, String address, Path root) {

	private static final String SCRIPT = Path.of("script/cluster").toAbsolutePath().toString();

	/**
	 * Creates this many hosts unless they exist, and returns them with any others that
	 * are up.
	 */
	public static List<DebianHost> up(int count) {
		return succeeded("script/cluster debian", execute(List.of(SCRIPT, "debian", String.valueOf(count)))).lines()
			.filter((line) -> line.startsWith("debian"))
			.map((line) -> line.split(" ", -1))
			.map((words) -> new DebianHost(words[0], words[1], Path.of(words[2])))
			.toList();
	}

	/** Creates a host unless it exists. */
	public static DebianHost first() {
		return up(1).getFirst();
	}

	/** Stops the host, and deletes its disk. */
	public void off() {
		execute(List.of(SCRIPT, "debian-off", this.name));
	}

	/** Runs a program with its arguments as root. */
	public Docker run(String... words) {
		List<String> command = new ArrayList<>(List.of(SCRIPT, "on-debian", this.name));
		command.addAll(List.of(words));
		return execute(command);
	}

	/** Runs a shell command as root, and returns its output. It must succeed. */
	public String shell(String line) {
		return succeeded(line, run("bash", "-c", line)).strip();
	}

	private static String succeeded(String what, Docker ended) {
		if (ended.exit() != 0) {
			throw new IllegalStateException(what + " ended with " + ended.exit() + ":\n" + ended.output());
		}
		return ended.output();
	}

	/** Installs the package of this build. */
	public void install() {
		try {
			Files.copy(PackageHost.built(), this.root.resolve("root/dockermod.deb"));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		shell("dpkg --install /root/dockermod.deb && rm /root/dockermod.deb");
	}

	/** Adds the compose plugin, which Debian 12 lacks. */
	public void installCompose() {
		Lab.execute(List.of("install", "-D", Docker.CONFIG + "/cli-plugins/docker-compose",
				this.root + "/usr/libexec/docker/cli-plugins/docker-compose"));
	}

	public void write(String file, String text) {
		try {
			Path path = this.root.resolve(file);
			Files.createDirectories(path.getParent());
			Files.writeString(path, text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Docker execute(List<String> command) {
		return Docker.other("unix:///nonexistent", command.toArray(String[]::new));
	}

}
