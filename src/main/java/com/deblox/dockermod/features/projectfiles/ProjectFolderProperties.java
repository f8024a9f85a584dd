package com.deblox.dockermod.features.projectfiles;

import com.deblox.dockermod.base.settings.WrongSettingException;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where compose projects lie on this host.
 *
 * @param folder the folder of this host below which each new project has its own.
 * Relative paths in a compose file, such as {@code ./data}, begin there
 */
@ConfigurationProperties("dockermod.compose")
record ProjectFolderProperties(@DefaultValue("/srv/compose") String folder) {

	ProjectFolderProperties {
		if (!folder.startsWith("/")) {
			throw new WrongSettingException("dockermod.compose.folder is " + folder + ": use an absolute path");
		}
	}

}
