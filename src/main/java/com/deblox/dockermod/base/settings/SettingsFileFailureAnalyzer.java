package com.deblox.dockermod.base.settings;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.util.List;

import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.internal.config.SchemaViolationConfigurationException;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.core.io.FileSystemResource;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;

/**
 * Explains a mistake in a settings file: {@code application.yaml}, {@code cluster.yaml}
 * or {@code hazelcast.yaml}.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class SettingsFileFailureAnalyzer implements FailureAnalyzer {

	private static final List<String> FILES = List.of("config/application.yaml", "config/application.yml",
			"application.yaml", "application.yml", "cluster.yaml");

	private static final String HAZELCAST_FILE = "spring.hazelcast.config";

	private final String hazelcastFile;

	SettingsFileFailureAnalyzer(@Nullable Environment environment) {
		String file = (environment != null) ? environment.getProperty(HAZELCAST_FILE) : null;
		this.hazelcastFile = ((file != null) ? file : "hazelcast.yaml").replaceFirst("^file:(//)?", "");
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
			String sentence = describe(cause);
			if (sentence != null) {
				return new FailureAnalysis(sentence, null, cause);
			}
		}
		return null;
	}

	private @Nullable String describe(Throwable cause) {
		String message = String.valueOf(cause.getMessage());
		if (cause instanceof MarkedYAMLException mistake) {
			// the exception does not name the file
			String file = FILES.stream().filter((name) -> parse(name) != null).findFirst().orElse("A file of settings");
			return describe(file, mistake);
		}
		if (cause instanceof FileNotFoundException && message.endsWith("(Permission denied)")) {
			return message + ": use a file that this user can read";
		}
		if (cause instanceof SchemaViolationConfigurationException violation) {
			// the innermost violation names the wrong key
			while (!violation.getErrors().isEmpty()) {
				violation = violation.getErrors().getFirst();
			}
			return this.hazelcastFile + " is wrong at " + violation.getInstanceLocation().replaceFirst("^#/", "") + ": "
					+ violation.getMessage();
		}
		if (cause instanceof InvalidConfigurationException || message.contains("neither valid XML nor valid YAML")) {
			MarkedYAMLException mistake = parse(this.hazelcastFile);
			return (mistake != null) ? describe(this.hazelcastFile, mistake) : this.hazelcastFile + " is wrong: "
					+ NestedExceptionUtils.getMostSpecificCause(cause).getMessage();
		}
		if (message.startsWith("Hazelcast configuration does not exist")) {
			return HAZELCAST_FILE + " is " + this.hazelcastFile
					+ ", which does not exist: use a file as hazelcast.yaml";
		}
		return null;
	}

	private static String describe(String file, MarkedYAMLException mistake) {
		return file + " is not YAML, " + ParserError.describe(mistake)
				+ ": use each key once, indent alike, and quote values with special characters";
	}

	/** Returns the mistake in a file, or null if it is YAML, or cannot be read. */
	private static @Nullable MarkedYAMLException parse(String file) {
		try {
			FileSystemResource resource = new FileSystemResource(file);
			if (resource.exists()) {
				new YamlPropertySourceLoader().load(file, resource);
			}
			return null;
		}
		catch (MarkedYAMLException ex) {
			return ex;
		}
		catch (IOException | YAMLException ex) {
			return null;
		}
	}

}
