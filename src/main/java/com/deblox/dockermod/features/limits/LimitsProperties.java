package com.deblox.dockermod.features.limits;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The limits of each user and of each group, in the whole cluster. Use the same values on
 * all nodes.
 *
 * @param containers the most containers of each user and of each group, with the stopped
 * ones
 * @param memory the most memory of their running containers together: a size, as in 8g,
 * or a part of the memory of all hosts, as in 25%
 * @param processors the most CPUs of their running containers together, as in 8
 * @param networks the most networks of each user and of each group
 * @param volumes the most named volumes of each user and of each group
 * @param ports the most ports that their running containers publish together
 * @param containerMemory the memory of a container without --memory, if memory is limited
 * @param containerProcessors the CPUs of a container without --cpus, if CPUs are limited
 * @param logSize the most space for the logs of each of their containers, as in 100m
 * @param users other limits for single users, as in alice.memory: 32g. The value
 * unlimited lifts a limit
 * @param groups other limits for single groups, as in dev.containers: 200
 */
@ConfigurationProperties("dockermod.limits")
record LimitsProperties(@Nullable String containers, @Nullable String memory, @Nullable String processors,
		@Nullable String networks, @Nullable String volumes, @Nullable String ports,
		@DefaultValue("512m") String containerMemory, @DefaultValue("1") String containerProcessors,
		@Nullable String logSize, @DefaultValue Map<String, Map<String, String>> users,
		@DefaultValue Map<String, Map<String, String>> groups) {

	LimitsProperties {
		// the node stops at a wrong value before it joins a cluster
		new Limits(byKey(containers, memory, processors, networks, volumes, ports, containerMemory, containerProcessors,
				logSize), users, groups);
	}

	Limits toLimits() {
		return new Limits(general(), this.users, this.groups);
	}

	Map<String, String> general() {
		return byKey(this.containers, this.memory, this.processors, this.networks, this.volumes, this.ports,
				this.containerMemory, this.containerProcessors, this.logSize);
	}

	/** Takes a value for each {@link Limit}, in their order. */
	private static Map<String, String> byKey(@Nullable String... values) {
		Map<String, String> general = new LinkedHashMap<>();
		Limit[] limits = Limit.values();
		for (int i = 0; i < limits.length; i++) {
			String value = values[i];
			if (value != null) {
				general.put(limits[i].key(), value);
			}
		}
		return general;
	}

}
