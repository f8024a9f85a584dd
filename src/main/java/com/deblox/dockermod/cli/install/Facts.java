package com.deblox.dockermod.cli.install;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.servers.Destination;

/**
 * What a server has reported about itself, under the names in {@code facts.sh}.
 */
record Facts(Destination destination, Map<String, List<String>> values) {

	static Facts parse(Destination destination, String text) {
		return new Facts(destination,
				text.lines()
					.map((line) -> line.split("=", 2))
					.filter((parts) -> parts.length == 2 && !parts[1].isBlank())
					.collect(Collectors.groupingBy((parts) -> parts[0],
							Collectors.mapping((parts) -> CliJson.printable(parts[1].strip()), Collectors.toList()))));
	}

	boolean has(String name) {
		return this.values.containsKey(name);
	}

	/** Returns an empty text for a missing fact. */
	String get(String name) {
		return this.values.getOrDefault(name, List.of("")).getFirst();
	}

	List<String> all(String name) {
		return this.values.getOrDefault(name, List.of());
	}

	/** Returns the words of a program in brackets, if it has said any. */
	String quote(String name) {
		return has(name) ? " (" + get(name) + ")" : "";
	}

	int number(String name, int otherwise) {
		return get(name).matches("\\d{1,9}") ? Integer.parseInt(get(name)) : otherwise;
	}

	boolean isMember() {
		return has("cluster");
	}

	List<HostAddress> addresses() {
		return HostAddress.outward(all("address").stream()
			.map((line) -> line.split(" ", 2))
			.map((parts) -> new HostAddress(parts[0], parts[1]))
			.toList());
	}

	boolean hasAddress(String address) {
		return HostAddress.isThere(address, addresses());
	}

	/** Whether the interface has no other address, so that its name can stand for it. */
	boolean isAloneOnInterface(HostAddress address) {
		return HostAddress.matching(address.networkInterface(), addresses()).size() == 1;
	}

	/** Returns the nodes that its node knows, and none if that does not answer. */
	List<ListedNode> nodes() {
		return has("nodes") ? ListedNode.parse(get("nodes")) : List.of();
	}

	/** Finds the node of a member, if it is up. */
	Optional<ListedNode> findOwnNode() {
		return nodes().stream().filter((node) -> node.isUp() && hasAddress(node.address())).findFirst();
	}

	/** Whether it may serve domains already, which a node that is down cannot tell. */
	boolean mayServeDomains() {
		return isMember() && findOwnNode().map((node) -> all("ingress").contains(node.name())).orElse(true);
	}

	@Override
	public String toString() {
		return this.destination.toString();
	}

}
