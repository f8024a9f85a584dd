package com.deblox.dockermod.core.networks;

import java.util.List;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of spread networks. They must be equal on all nodes.
 *
 * @param subnets the ranges from which a node takes a subnet of 4,096 addresses for a new
 * spread network. The default has room for 256 such networks. Containers and their hosts
 * cannot reach other machines in these ranges
 * @param encrypted whether WireGuard encrypts the packets of new networks between hosts.
 * With {@code false}, everybody on the wire can read and forge them
 */
@ConfigurationProperties("dockermod.overlay")
public record OverlayProperties(@DefaultValue("10.208.0.0/12") List<String> subnets,
		@DefaultValue("true") boolean encrypted) {

	/** The prefix length of the subnets that a node allocates. */
	public static final int LENGTH = 20;

	public OverlayProperties {
		subnets = Subnet.checkRanges("dockermod.overlay.subnets", subnets, LENGTH);
	}

	public List<Subnet> ranges() {
		return this.subnets.stream().map(Subnet::parse).toList();
	}

}
