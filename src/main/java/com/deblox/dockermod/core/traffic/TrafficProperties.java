package com.deblox.dockermod.core.traffic;

import java.time.Duration;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of the time in which a replica leaves the traffic.
 *
 * @param drainTime how long a replica still runs in a deploy, an update, a move or a
 * drain after names and proxies have stopped leading to it. It must cover the DNS cache
 * of your proxy, and the requests that the application does not finish at its stop signal
 */
@ConfigurationProperties("dockermod.traffic")
record TrafficProperties(@DefaultValue("5s") Duration drainTime) {

	TrafficProperties {
		if (drainTime.isNegative() || drainTime.compareTo(Duration.ofMinutes(2)) > 0) {
			throw new WrongSettingException(
					"dockermod.traffic.drain-time is " + drainTime.toSeconds() + "s: use a time from 0s to 120s");
		}
	}

}
