package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Gives a helper the names of the host's {@code /etc/hosts}, where a private git server
 * often has its only name. A mount of that file would not follow an editor's changes.
 */
final class HostNames {

	private static final int MOST = 1000;

	/** The default bridge has only IPv4, and a list of blocked names uses 0.0.0.0. */
	private static final Pattern ADDRESS = Pattern
		.compile("(?!0)((25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(\\.(?!$)|$)){4}");

	private static final Pattern NAME = Pattern.compile("(?!localhost(\\.|$))\\w[\\w.-]{0,252}");

	private HostNames() {
	}

	/** Returns values for {@code ExtraHosts}. */
	static List<String> read() {
		return parse(readFile("/etc/hosts"));
	}

	/** Returns the texts that Docker copies only when it starts a container. */
	static List<String> readSettings() {
		return List.of(readFile("/etc/hosts"), readFile("/etc/resolv.conf"));
	}

	private static String readFile(String path) {
		try {
			return Files.readString(Path.of(path), StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			// then the host's own programs know no such names, either
			return "";
		}
	}

	static List<String> parse(String text) {
		return text.lines()
			.map((line) -> line.split("#", 2)[0].strip().split("\\s+", -1))
			.filter((words) -> ADDRESS.matcher(words[0]).matches())
			.flatMap((words) -> Stream.of(words)
				.skip(1)
				.filter(NAME.asMatchPredicate())
				.map((name) -> name + ":" + (words[0].startsWith("127.") ? "host-gateway" : words[0])))
			.limit(MOST)
			.toList();
	}

}
