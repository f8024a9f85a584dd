package com.deblox.dockermod.base.settings;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertyResolver;
import org.springframework.core.env.StandardEnvironment;

/**
 * Reads the settings of a node that starts in a certain folder, without starting it.
 */
public final class FolderSettings {

	private static final String LOCATION = "spring.config.location";

	private static final List<String> TLS = List.of("server.ssl.bundle", "server.ssl.certificate",
			"server.ssl.key-store");

	private FolderSettings() {
	}

	/**
	 * Reads all settings of that node: those in the jar, in the files of the folder, and
	 * in the environment variables of this process.
	 * @throws RuntimeException if a file cannot be read
	 */
	public static StandardEnvironment whole(Path folder) {
		Map<String, Object> locations = new LinkedHashMap<>();
		locations.put(LOCATION, "classpath:/," + files(folder));
		locations.put("dockermod.folder", folder.toAbsolutePath().toString());
		return read(new StandardEnvironment(), locations);
	}

	/**
	 * Reads only the settings in the files of the folder.
	 * @throws RuntimeException if a file cannot be read
	 */
	public static StandardEnvironment written(Path folder) {
		StandardEnvironment environment = new StandardEnvironment();
		// the node does not have the environment of this shell
		environment.getPropertySources().remove(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME);
		return read(environment, Map.of(LOCATION, files(folder)));
	}

	/** Spring Boot's own locations, relative to the folder. */
	private static String files(Path folder) {
		String location = "optional:file:" + folder.toAbsolutePath() + "/";
		return location + "," + location + "config/";
	}

	private static StandardEnvironment read(StandardEnvironment environment, Map<String, Object> locations) {
		environment.getPropertySources().addFirst(new MapPropertySource("folder", locations));
		ConfigDataEnvironmentPostProcessor.applyTo(environment);
		// enables relaxed binding of the names
		ConfigurationPropertySources.attach(environment);
		return environment;
	}

	/**
	 * Whether the node serves clients with TLS: it has a key, and TLS is not disabled.
	 */
	public static boolean isTls(PropertyResolver settings) {
		return settings.getProperty("server.ssl.enabled", "true").equals("true")
				&& TLS.stream().anyMatch(settings::containsProperty);
	}

	/** Whether the plain port for clients listens only on loopback. */
	public static boolean isTlsOnly(PropertyResolver settings) {
		return settings.getProperty("dockermod.tls.only", Boolean.class, false) && !isTls(settings);
	}

}
