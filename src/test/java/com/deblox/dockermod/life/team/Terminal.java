package com.deblox.dockermod.life.team;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;

/**
 * Runs the two commands, and keeps a transcript. Thread-safe.
 *
 * @param folder has the team's checkouts, and the repository of backups that all hosts
 * share
 */
record Terminal(Path folder, Path transcript) {

	Dockermod run(LabNode node, String line) {
		return run(node, line, List.of());
	}

	/** The words of the line are divided by spaces, and the further ones are not. */
	Dockermod run(LabNode node, String line, List<String> further) {
		note("dockermod " + line + " (through " + node.name() + ")");
		Dockermod result = look(node, line, further);
		note("status " + result.status() + " of dockermod " + line + "\n" + (result.out() + result.err()).indent(4));
		return result;
	}

	/** Runs a command that changes nothing, without a note. */
	Dockermod look(LabNode node, String line, List<String> further) {
		return Dockermod.run(node, variables(), words(line, further));
	}

	/** Runs a command in a shell of a host, and returns its output and its status. */
	String runOn(String host, String line) {
		return OverlayLab.onHost(host,
				variables().entrySet().stream().map(Object::toString).collect(Collectors.joining(" ")) + " dockermod "
						+ line + " 2>&1; echo status $? of dockermod " + line + " on " + host);
	}

	private Map<String, String> variables() {
		return Map.of("RESTIC_REPOSITORY", this.folder + "/repository", "RESTIC_CACHE_DIR", this.folder + "/cache",
				"RESTIC_PASSWORD", "test");
	}

	Docker docker(LabNode node, String line) {
		Docker result = LabTests.lab.docker(node.name(), words(line, List.of()));
		note("status " + result.exit() + " of docker " + line + "\n" + result.output().indent(4));
		return result;
	}

	Docker exec(LabNode node, String container, List<String> command) {
		return LabTests.lab.docker(node.name(), words("exec " + container, command));
	}

	private static String[] words(String line, List<String> further) {
		return Stream.concat(Stream.of(line.split(" ", -1)), further.stream()).toArray(String[]::new);
	}

	void note(String text) {
		try {
			Files.writeString(this.transcript, LocalTime.now(ZoneOffset.UTC).withNano(0) + " " + text.strip() + "\n",
					StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
