package com.deblox.dockermod.features.ingress.probes;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;

/**
 * The rules of ufw on this host. A host cannot probe its own firewall, because its
 * packets to itself pass loopback.
 *
 * @param lines what {@code iptables -S} prints
 */
public record UfwRules(List<String> lines) {

	private static final Pattern PORTS = Pattern.compile(" --dports? ([\\d,:]+)");

	/** Returns no rules if the node may not read them. */
	public static UfwRules read() {
		try {
			return new UfwRules(
					ProgramRun.of(new ProcessBuilder("iptables", "-w", "2", "-S"), "", Duration.ofSeconds(3))
						.text()
						.lines()
						.toList());
		}
		catch (IOException ex) {
			return new UfwRules(List.of());
		}
	}

	/**
	 * Whether ufw drops by default, and no rule admits a TCP port. One that admits all
	 * ports for some senders does not count.
	 */
	public boolean closes(int port) {
		return this.lines.containsAll(List.of("-P INPUT DROP", "-N ufw-user-input")) && this.lines.stream()
			.filter((line) -> line.matches("-A (INPUT|ufw-\\w+-input) .*-j (ACCEPT|ufw-user-limit-accept)")
					&& !line.contains("-p udp"))
			.flatMap((line) -> PORTS.matcher(line).results())
			.flatMap((ports) -> Stream.of(ports.group(1).split(",", -1)))
			.map((range) -> range.split(":", -1))
			.noneMatch(
					(range) -> Integer.parseInt(range[0]) <= port && port <= Integer.parseInt(range[range.length - 1]));
	}

}
