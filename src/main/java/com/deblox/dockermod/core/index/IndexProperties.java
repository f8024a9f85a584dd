package com.deblox.dockermod.core.index;

import java.time.Duration;

import com.deblox.dockermod.base.settings.Ranges;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the index of containers.
 *
 * @param trackingInterval the interval in which a node compares all containers of its
 * daemon with the index. Between these comparisons, the events of the daemon report each
 * change at once. A daemon whose lists are slow gets pauses of up to two minutes. 100ms
 * to 1d
 */
@ConfigurationProperties("dockermod")
record IndexProperties(@DefaultValue("10s") Duration trackingInterval) {

	IndexProperties {
		Ranges.time("dockermod.tracking-interval", trackingInterval, Duration.ofMillis(100), Duration.ofDays(1));
	}

}
