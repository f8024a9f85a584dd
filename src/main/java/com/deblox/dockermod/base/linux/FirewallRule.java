package com.deblox.dockermod.base.linux;

import java.util.Locale;

/**
 * A rule that lets packets into a host.
 *
 * @param protocol {@code tcp} or {@code udp}
 * @param ports one port, or a range such as {@code 5710-5729}
 * @param link the name of the interface, which may end with {@code *}; empty for any
 * @param source the address of the sender; empty for any
 */
public record FirewallRule(String protocol, String ports, String link, String source) {

	/** The interfaces of the networks that users create. */
	public static final String BRIDGES = "br-*";

	/**
	 * Only a daemon that starts after firewalld puts its bridges into the zone that
	 * accepts their packets.
	 */
	private static final String RESTART_DOCKER = "restart Docker if 'firewall-cmd --get-active-zones' lacks the zone docker, and otherwise ";

	public static FirewallRule on(String link, String protocol, String ports) {
		return new FirewallRule(protocol, ports, link, "");
	}

	public static FirewallRule from(String source, String protocol, String ports) {
		return new FirewallRule(protocol, ports, "", source);
	}

	/** Describes the packets, as in "UDP port 5704 on dmwg". */
	public String packets() {
		return this.protocol.toUpperCase(Locale.ROOT) + (this.ports.contains("-") ? " ports " : " port ") + this.ports
				+ part(" on ", this.link) + part(" from ", this.source);
	}

	/** Tells how to add this rule. The words contain no colon before a space. */
	public String remedy(FirewallKind firewall) {
		return switch (firewall) {
			case UFW -> "run 'ufw allow in" + part(" on ", this.link.replace('*', '+')) + part(" from ", this.source)
					+ " to any port " + this.ports.replace('-', ':') + " proto " + this.protocol + "'";
			case FIREWALLD -> (this.link.equals(BRIDGES) ? RESTART_DOCKER : "") + "run 'firewall-cmd --permanent "
					+ firewalldOption() + " && firewall-cmd --reload'";
			case NFTABLES -> "add '" + (this.link.isEmpty() ? "" : "iifname \"" + this.link + "\" ")
					+ (this.source.isEmpty() ? "" : (isIpv6() ? "ip6" : "ip") + " saddr " + this.source + " ")
					+ this.protocol + " dport " + this.ports + " accept' to the input chain of the firewall";
		};
	}

	/** A rule of firewalld belongs to a zone, and has no interface of its own. */
	private String firewalldOption() {
		if (!this.source.isEmpty()) {
			return "--add-rich-rule=\"rule family=" + (isIpv6() ? "ipv6" : "ipv4") + " source address=" + this.source
					+ " port port=" + this.ports + " protocol=" + this.protocol + " accept\"";
		}
		String port = "--add-port=" + this.ports + "/" + this.protocol;
		if (this.link.equals(BRIDGES)) {
			return "--zone=docker " + port;
		}
		return this.link.isEmpty() ? port : "--zone=trusted --add-interface=" + this.link;
	}

	private boolean isIpv6() {
		return this.source.contains(":");
	}

	private static String part(String word, String value) {
		return value.isEmpty() ? "" : word + value;
	}

}
