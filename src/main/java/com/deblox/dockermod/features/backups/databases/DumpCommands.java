package com.deblox.dockermod.features.backups.databases;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.ShellWord;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns the labels of dumps into commands, and says how to load a dump by hand. */
public final class DumpCommands {

	/**
	 * Runs a line so that each command in it counts. Otherwise, a failed dump in front of
	 * a pipe would end with the status 0. If the container runs out of memory, the kernel
	 * kills these commands, and not the server.
	 */
	private static final String SHELL = """
			{ echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null
			for shell in bash sh; do ! $shell -o pipefail -c : </dev/null 2>/dev/null || exec $shell -eo pipefail -c "$0"; done
			case $0 in *\\|*) echo "This shell cannot tell whether a pipe fails: use an image with bash, or no pipe" >&2; exit 1; esac
			exec sh -ec "$0\"""";

	private DumpCommands() {
	}

	/** Says how to load a dump without a node. */
	static String byHand(SavedDump dump) {
		return "start only " + dump.container() + " on empty storage, and run: tar -xOf FILE " + dump.tree()
				+ " | docker exec -i " + dump.container() + " "
				+ (isList(dump.load()) ? words(dump.load()).stream() : Stream.of("sh", "-c", dump.load()))
					.map(DumpCommands::quote)
					.collect(Collectors.joining(" "))
				+ (dump.settings().isEmpty() ? "" : " && tar -xOf FILE " + dump.settingsTree() + " | docker cp - "
						+ quote(dump.container() + ":" + dump.settings()) + " && docker restart " + dump.container());
	}

	static String quote(String word) {
		return word.matches("[\\w./=:-]+") ? word : ShellWord.quote(word);
	}

	/** Returns the error of a load on top of files that can be the database. */
	public static Optional<String> overlap(SavedDump dump) {
		return dump.copied().isEmpty() ? Optional.empty() : Optional.of(dump.container()
				+ " gets its dump on top of the files of " + String.join(", ", dump.copied())
				+ ". If they include the database, the load can fail or double its rows: remove what this restore has created, "
				+ "and repeat it with --leave for the database's volume or path. For later backups, set the label "
				+ Labels.DUMP_REPLACES + ".");
	}

	/** As in a Dockerfile, a command is a JSON array, or else a line for the shell. */
	public static List<String> words(String command) {
		return isList(command) ? DockerFormat.texts(JsonMapper.shared().readTree(command))
				: List.of("sh", "-c", SHELL, command);
	}

	private static boolean isList(String command) {
		try {
			JsonNode json = JsonMapper.shared().readTree(command);
			return json.isArray() && !json.isEmpty() && json.valueStream().allMatch(JsonNode::isString);
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	public static String unloaded(SavedDump dump, String reason) {
		return "The database of " + dump.container() + " is not restored. It is in a dump, and " + reason
				+ ". To load it by hand, " + byHand(dump);
	}

}
