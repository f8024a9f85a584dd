package com.deblox.dockermod.cluster.discovery;

import java.time.Duration;

import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the cluster.
 *
 * @param clusterAddress the name of the cluster, and the beginning of its addresses on
 * the bus. Nodes with different names do not join each other. Letters, digits, '_', '.'
 * and '-', at most 64
 * @param lostNodeRetention the time for which lists of containers and volumes report a
 * lost node as missing. It stays in the list of nodes, and its names stay taken, until it
 * is back or unregistered. 1ms to 365d
 * @param join whether this node joins other nodes. With {@code false}, it stays alone
 */
@ConfigurationProperties("dockermod")
public record ClusterProperties(@DefaultValue("deblox") String clusterAddress,
		@DefaultValue("10m") Duration lostNodeRetention, @DefaultValue("true") boolean join) {

	public ClusterProperties {
		if (!clusterAddress.matches("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}")) {
			throw new WrongSettingException("dockermod.cluster-address is '" + clusterAddress
					+ "': use letters, digits, '_', '.' and '-', at most 64");
		}
		Ranges.time("dockermod.lost-node-retention", lostNodeRetention, Duration.ofMillis(1), Duration.ofDays(365));
	}

}
