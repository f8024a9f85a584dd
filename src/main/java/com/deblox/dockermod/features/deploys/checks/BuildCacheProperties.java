package com.deblox.dockermod.features.deploys.checks;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The builds of administrators' deploys.
 *
 * @param buildCache the size to which an administrator's deploy shrinks the build cache
 * of the host that has built. The setting of the project's home counts. At least 1MB
 */
@ConfigurationProperties("dockermod.compose")
public record BuildCacheProperties(@DefaultValue("10GB") DataSize buildCache) {

	public BuildCacheProperties {
		if (buildCache.toMegabytes() < 1) {
			throw new WrongSettingException("dockermod.compose.build-cache is " + buildCache + ": use at least 1MB");
		}
	}

}
