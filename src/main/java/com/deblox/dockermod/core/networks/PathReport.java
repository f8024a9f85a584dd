package com.deblox.dockermod.core.networks;

import java.util.List;

import com.deblox.dockermod.cluster.membership.HostNotices;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the containers of one host from reaching others. Other versions read the
 * names of the components.
 *
 * @param rulesLostSince when the node missed Docker's firewall rules, in seconds since
 * 1970, or 0
 * @param paths the broken paths to other hosts
 * @param dropsSince when the node noticed that its firewall drops the packets of its
 * containers, in seconds since 1970, or {@code null}
 */
public record PathReport(long rulesLostSince, List<PathReport.Path> paths,
		@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long dropsSince) {

	/** The fault, with its remedy after the last colon. */
	public static final String LOST_RULES = "a firewall or a script has removed Docker's firewall rules, so containers "
			+ "can miss each other, their published ports and the internet: run 'systemctl restart docker' there, "
			+ "which restarts its containers unless the daemon has live-restore";

	/** The fault, with its remedy after the last colon. */
	public static final String DROPS = "a forward chain of its firewall drops the packets between its containers and other hosts: "
			+ "accept those of Docker's bridges there, in nftables with 'iifname \"br-*\" accept'";

	boolean isFine() {
		return this.dropsSince == null && !lacksRules() && this.paths.isEmpty();
	}

	public boolean lacksRules() {
		return this.rulesLostSince > 0;
	}

	/**
	 * A path to another host that does not work.
	 *
	 * @param other the name of its node
	 * @param networks the names of the spread networks that suffer
	 * @param port the UDP port of their packets
	 * @param largest the size of the largest packet that passes, or 0 if none does
	 * @param mtu the size that they need
	 * @param since when the node noticed it, in seconds since 1970
	 */
	public record Path(String other, List<String> networks, int port, int largest, int mtu, long since) {

		/**
		 * Says what is wrong, with the remedy after the last colon.
		 * @param hosts names both ends, as in {@code it and host-b}
		 */
		public String describe(String hosts) {
			if (this.largest == 0) {
				return "packets do not pass between " + hosts + " in " + HostNotices.list(this.networks)
						+ ": let the UDP port " + this.port
						+ " through the firewalls of both hosts, or add the rule that 'dockermod doctor' names";
			}
			return "only packets of up to " + this.largest + " bytes pass between " + hosts
					+ ", so large answers hang in " + HostNotices.list(this.networks) + ", whose MTU is " + this.mtu
					+ ": give the links of both hosts the same MTU of at least " + (this.mtu + overhead())
					+ ", or give each such network a new name and the value " + this.largest + " for " + Overlay.MTU
					+ " in its driver_opts, and deploy";
		}

		private int overhead() {
			return Overlay.VXLAN_BYTES + ((this.port == Overlay.WIREGUARD_PORT) ? Overlay.WIREGUARD_BYTES : 0);
		}

	}

}
