package com.deblox.dockermod.features.overlay;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the DNS settings that the daemon would give a container: those of its
 * {@code daemon.json}, or else of the host. The node must add these servers itself,
 * because the daemon adds none to a container that names a server, as each one in an
 * overlay does.
 *
 * @param root the root of the host's files
 */
record HostResolvers(Path root) {

	private static final String RESOLV_CONF = "etc/resolv.conf";

	private static final Pattern SPACE = Pattern.compile("\\s+");

	/** Docker asks at most this many servers. */
	private static final int MOST_SERVERS = 3;

	/** Returns the servers that a container reaches: none on the host's loopback. */
	List<String> find() {
		List<String> ofDaemon = ofDaemon("dns");
		return !ofDaemon.isEmpty() ? ofDaemon
				: Stream.of(RESOLV_CONF, "run/systemd/resolve/resolv.conf")
					.map((file) -> servers(file).stream()
						.filter((server) -> !InetAddress.ofLiteral(server).isLoopbackAddress())
						.toList())
					.filter((servers) -> !servers.isEmpty())
					.findFirst()
					.orElse(List.of());
	}

	/**
	 * Returns the servers that the node must ask for a container: those of the host, if
	 * one of them is on its loopback.
	 */
	List<InetAddress> findForNode() {
		List<InetAddress> servers = servers(RESOLV_CONF).stream()
			.limit(MOST_SERVERS)
			.map(InetAddress::ofLiteral)
			.toList();
		return (servers.stream().anyMatch(InetAddress::isLoopbackAddress) && ofDaemon("dns").isEmpty()) ? servers
				: List.of();
	}

	List<String> options() {
		List<String> ofDaemon = ofDaemon("dns-opts");
		return !ofDaemon.isEmpty() ? ofDaemon : lines(RESOLV_CONF, "options").stream().flatMap(List::stream).toList();
	}

	List<String> searchDomains() {
		List<String> ofDaemon = ofDaemon("dns-search");
		List<List<String>> lines = lines(RESOLV_CONF, "search", "domain");
		return (!ofDaemon.isEmpty() || lines.isEmpty()) ? ofDaemon : lines.getLast();
	}

	private List<String> ofDaemon(String setting) {
		try {
			return JsonMapper.shared()
				.readTree(read("etc/docker/daemon.json"))
				.path(setting)
				.valueStream()
				.map((value) -> value.asString(""))
				.toList();
		}
		catch (JacksonException ex) {
			return List.of();
		}
	}

	private List<String> servers(String file) {
		return lines(file, "nameserver").stream().map(List::getFirst).filter(HostResolvers::isAddress).toList();
	}

	/**
	 * Whether a text is an address without a zone. A zone names a link of the host, which
	 * no container has.
	 */
	private static boolean isAddress(String text) {
		try {
			InetAddress.ofLiteral(text);
			return !text.contains("%");
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	/** Returns the values of each line that has one of the keywords. */
	private List<List<String>> lines(String file, String... keywords) {
		return read(file).lines()
			.map((line) -> SPACE.splitAsStream(line.strip()).takeWhile((word) -> !word.startsWith("#")).toList())
			.filter((words) -> words.size() > 1 && List.of(keywords).contains(words.getFirst()))
			.map((words) -> words.subList(1, words.size()))
			.toList();
	}

	private String read(String file) {
		try {
			return Files.readString(this.root.resolve(file), StandardCharsets.ISO_8859_1);
		}
		catch (IOException ex) {
			return "";
		}
	}

}
