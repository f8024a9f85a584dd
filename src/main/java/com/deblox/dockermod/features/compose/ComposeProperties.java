package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;

/**
 * The settings of the program {@code docker compose}.
 *
 * @param program the file of the program {@code docker compose}. Without it, the node
 * looks where Docker's packages install it
 */
@ConfigurationProperties("dockermod.compose")
record ComposeProperties(@Nullable String program) {

	ComposeProperties {

		if (program != null && !program.startsWith("/")) {
			throw new WrongSettingException("dockermod.compose.program is " + program + ": use an absolute path");
		}
	}

}
