package com.deblox.dockermod.features.ingress.probes;

import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;

/**
 * The rules of iptables, and so of ufw, for packets to this host. A host cannot probe its
 * own firewall, because its packets to itself pass loopback.
 *
 * @param lines what {@code iptables -S} prints
 */
public record InputRules(List<String> lines) {

	private static final Pattern PORTS = Pattern.compile(" --dports? ([\\d,:]+)");

	private static final Pattern TARGET = Pattern.compile(" -[jg] (\\S+)");

	private static final Pattern END = Pattern
		.compile("-A INPUT (-m comment --comment (\"[^\"]*\"|\\S+) )?-j (DROP|REJECT).*");

	/** The conditions that a visitor's first packet never meets. */
	private static final Pattern NO_VISITOR = Pattern
		.compile("(?<!!) (-p (?!tcp)|-i (lo |dm|br-|docker|tailscale)|--(ct)?state (?!\\S*NEW))");

	/** Returns no rules if the node may not read them. */
	public static InputRules read() {
		try {
			return new InputRules(
					ProgramRun.of(new ProcessBuilder("iptables", "-w", "2", "-S"), "", Duration.ofSeconds(3))
						.text()
						.lines()
						.toList());
		}
		catch (IOException ex) {
			return new InputRules(List.of());
		}
	}

	/**
	 * Whether the firewall drops by default, and no rule admits a TCP port. One that
	 * admits all ports for some senders does not count.
	 */
	public boolean closes(int port) {
		boolean dropsByPolicy = this.lines.contains("-P INPUT DROP");
		if (this.lines.stream().anyMatch(END.asMatchPredicate()) && !mayAdmit("INPUT", port, new HashSet<>())) {
			return true;
		}
		if (dropsByPolicy && this.lines.contains("-N ufw-user-input")) {
			return this.lines.stream()
				.filter((line) -> line.matches("-A (INPUT|ufw-\\w+-input) .*-j (ACCEPT|ufw-user-limit-accept)")
						&& !line.contains("-p udp"))
				.noneMatch((line) -> names(line, port));
		}
		return dropsByPolicy && !mayAdmit("INPUT", port, new HashSet<>());
	}

	/** A condition that this class does not know counts as met. */
	private boolean mayAdmit(String chain, int port, Set<String> visited) {
		return visited.add(chain) && this.lines.stream()
			.filter((line) -> line.startsWith("-A " + chain + " "))
			.takeWhile(END.asMatchPredicate().negate())
			.filter((line) -> !NO_VISITOR.matcher(line).find())
			.filter((line) -> line.contains(" ! ")
					|| (PORTS.matcher(line).find() ? names(line, port) : !line.matches(".* -s .*-j ACCEPT")))
			.flatMap((line) -> TARGET.matcher(line).results())
			.map((target) -> target.group(1))
			.anyMatch((target) -> target.matches("ACCEPT|NFQUEUE") || mayAdmit(target, port, visited));
	}

	private static boolean names(String rule, int port) {
		return PORTS.matcher(rule)
			.results()
			.flatMap((ports) -> Stream.of(ports.group(1).split(",", -1)))
			.map((range) -> range.split(":", -1))
			.anyMatch(
					(range) -> Integer.parseInt(range[0]) <= port && port <= Integer.parseInt(range[range.length - 1]));
	}

}
