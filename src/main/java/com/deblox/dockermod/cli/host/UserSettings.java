package com.deblox.dockermod.cli.host;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

import com.deblox.dockermod.base.settings.FolderSettings;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The settings that a user wrote into {@code application.yaml}, and into the file with
 * the variables of the service.
 */
final class UserSettings {

	/** The settings in {@code cluster.yaml}. A user's own value would override them. */
	private static final List<String> CLUSTER_SETTINGS = List.of("server.address", "dockermod.cluster-address",
			"dockermod.members.interface", "dockermod.members.port", "dockermod.members.addresses",
			"dockermod.members.addresses[0]", "dockermod.security.secret", "dockermod.security.secret-file",
			"dockermod.security.token", "dockermod.security.token-file");

	private final StandardEnvironment environment;

	/**
	 * The environment file {@code variables} need not exist. It is {@code null} without a
	 * service.
	 */
	UserSettings(Path folder, @Nullable Path variables) {
		try {
			this.environment = FolderSettings.written(folder);
			// Spring reads names in capitals if the source's name ends with
			// "systemEnvironment"
			this.environment.getPropertySources()
				.addLast(new SystemEnvironmentPropertySource("service-systemEnvironment", read(variables)));
		}
		catch (IOException | RuntimeException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"application.yaml in " + folder + " cannot be read: " + ex.getMessage(), ex);
		}
	}

	private static Map<String, Object> read(@Nullable Path file) throws IOException {
		Properties lines = new Properties();
		if (file != null && Files.exists(file)) {
			try (Reader reader = Files.newBufferedReader(file)) {
				lines.load(reader);
			}
		}
		Map<String, Object> variables = new HashMap<>();
		lines.forEach((name, value) -> variables.put(name.toString(), value.toString().replaceAll("^\"|\"$", "")));
		return variables;
	}

	List<String> conflicts() {
		return CLUSTER_SETTINGS.stream().filter(this.environment::containsProperty).toList();
	}

	/** The user's port for clients, or {@code null} for that of the cluster. */
	@Nullable Integer port() {
		return this.environment.getProperty("server.port", Integer.class);
	}

	/** Whether the node uses TLS for clients. */
	boolean isTls() {
		return FolderSettings.isTls(this.environment) || FolderSettings.isTlsOnly(this.environment);
	}

}
