package com.deblox.dockermod.base.settings;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/**
 * The version of this DockerMod, as the build wrote it.
 */
public final class ProgramVersion {

	/** The version if there is no build information. */
	private static final String NONE = "development";

	private static final Properties BUILD = read();

	private ProgramVersion() {
	}

	/**
	 * Returns the version, as in {@code 2.0.0}, or {@code 2.0.0~20270102030405.1a2b3c4d}
	 * between two releases.
	 */
	public static String current() {
		return BUILD.getProperty("build.version", NONE);
	}

	/**
	 * Returns the full id of the commit, or {@code unknown}.
	 */
	public static String commit() {
		return BUILD.getProperty("build.commit", "unknown");
	}

	private static Properties read() {
		Properties build = new Properties();
		try (InputStream in = ProgramVersion.class.getResourceAsStream("/META-INF/build-info.properties")) {
			if (in != null) {
				build.load(in);
			}
		}
		catch (IOException ex) {
			// the defaults apply
		}
		return build;
	}

}
