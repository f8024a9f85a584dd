package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * An iptables chain of ours. Its rules reach {@code iptables-restore} as they are.
 *
 * @param hook the chain of the kernel that jumps to it
 * @param rules its rules. A chain without rules is removed
 */
public record FirewallChain(String table, String hook, List<String> rules) {

	private static final String PREFIX = "DOCKERMOD-";

	/**
	 * Prefers iptables-nft: the legacy iptables needs more rights, and both work side by
	 * side.
	 */
	public static String program(String suffix) {
		return (NetworkPrograms.find("iptables-nft" + suffix) != null) ? "iptables-nft" + suffix : "iptables" + suffix;
	}

	/** Replaces the rules of all these chains with one call. */
	public static void apply(List<FirewallChain> chains) throws IOException {
		String saved = NetworkPrograms.run(List.of(), program("-save"));
		NetworkPrograms.run(chains.stream().flatMap((chain) -> chain.script(saved).stream()).toList(),
				program("-restore"), "--noflush");
	}

	/**
	 * Writes the input of {@code iptables-restore}.
	 * @param saved the output of {@code iptables-save}
	 */
	List<String> script(String saved) {
		String name = PREFIX + this.hook;
		String jump = this.hook + " -j " + name;
		List<String> present = saved.lines()
			.dropWhile((line) -> !line.equals("*" + this.table))
			.takeWhile((line) -> !line.equals("COMMIT"))
			.toList();
		if (this.rules.isEmpty() && present.stream().noneMatch((line) -> line.startsWith(":" + name + " "))) {
			return List.of();
		}
		// the node and the name server can both have added the jump at the same time
		int surplus = Collections.frequency(present, "-A " + jump) - (this.rules.isEmpty() ? 0 : 1);
		List<String> script = new ArrayList<>(List.of("*" + this.table, ":" + name + " - [0:0]"));
		this.rules.forEach((rule) -> script.add("-A " + name + " " + rule));
		script.addAll((surplus < 0) ? List.of("-I " + jump) : Collections.nCopies(surplus, "-D " + jump));
		script.addAll(this.rules.isEmpty() ? List.of("-X " + name, "COMMIT") : List.of("COMMIT"));
		return script;
	}

}
