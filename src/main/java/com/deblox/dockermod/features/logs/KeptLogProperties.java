package com.deblox.dockermod.features.logs;

import java.time.Duration;

import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The settings of the logs that outlive their containers.
 *
 * @param maxAge how long this host keeps the log of a container that a deploy, an update
 * or a move has removed, up to 365d. With 0, it keeps none
 * @param maxSize the most disk space for the kept logs of each owner on this host, at
 * least 1MB. When it is used up, the node deletes the oldest logs of that owner's service
 * that has the most
 */
@ConfigurationProperties("dockermod.kept-logs")
record KeptLogProperties(@DefaultValue("14d") Duration maxAge, @DefaultValue("200MB") DataSize maxSize) {

	KeptLogProperties {
		Ranges.time("dockermod.kept-logs.max-age", maxAge, Duration.ZERO, Duration.ofDays(365));
		if (maxSize.toMegabytes() < 1) {
			throw new WrongSettingException(
					"dockermod.kept-logs.max-size is " + maxSize.toBytes() + " bytes: use at least 1MB");
		}
	}

}
