package com.deblox.dockermod.settings;

import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportSelector;
import org.springframework.core.type.AnnotationMetadata;

/**
 * The parts of a node that read its settings. No scan of the whole application finds it.
 */
@ConfigurationPropertiesScan("com.deblox.dockermod")
@Import({ SettingsConfiguration.class, SettingsAlone.SecurityIncluded.class })
class SettingsAlone {

	/** By its name, since it is of its package only. */
	static class SecurityIncluded implements ImportSelector {

		@Override
		public String[] selectImports(AnnotationMetadata metadata) {
			return new String[] { "com.deblox.dockermod.security.SecurityConfiguration" };
		}

	}

}
