package com.deblox.dockermod.features.leases;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings for containers that must never run twice.
 *
 * @param witnesses the three or five nodes that confirm the leases for new containers.
 * Without this setting, the cluster chooses three nodes
 * @param lease the time for which a host may run its containers with the policy
 * on-node-failure after most witnesses have answered. It must be longer than a start of
 * the node. 5s to 2m
 * @param guardFolder the folder through which the node and the guard of its host talk
 */
@ConfigurationProperties("dockermod.restart")
public record LeaseProperties(@DefaultValue List<String> witnesses, @DefaultValue("20s") Duration lease,
		@DefaultValue("/run/dockermod-guard") Path guardFolder) {

	/** The lease that a node takes before a graceful shutdown. */
	public static final Duration PLANNED = Duration.ofMinutes(2);

	/** Covers a late guard, and clocks that run at different speeds. */
	static final Duration MARGIN = Duration.ofSeconds(2);

	public LeaseProperties {
		Ranges.time("dockermod.restart.lease", lease, Duration.ofSeconds(5), PLANNED);
		if (!List.of(0, 3, 5).contains(witnesses.size()) || Set.copyOf(witnesses).size() != witnesses.size()
				|| !witnesses.stream().allMatch(NodeName::isValid)) {
			throw new WrongSettingException("dockermod.restart.witnesses is " + String.join(",", witnesses)
					+ ": name three or five different nodes, such as node1,node2,node3");
		}
		if (!guardFolder.isAbsolute()) {
			throw new WrongSettingException(
					"dockermod.restart.guard-folder is " + guardFolder + ": use an absolute path");
		}
		witnesses = witnesses.stream().sorted().toList();
	}

}
