package com.deblox.dockermod.frontends.doctor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import com.deblox.dockermod.base.settings.FolderSettings;
import com.deblox.dockermod.cluster.discovery.FollowedInterface;
import com.hazelcast.config.Config;
import org.jspecify.annotations.Nullable;

import org.springframework.core.env.StandardEnvironment;

/**
 * The settings of this host's node, read without starting it.
 */
final class LocalSettings {

	private static final String DEFAULT_MEMBER_PORT = "5701";

	private static final Path SERVICE = Path.of("/etc/dockermod");

	private final Path directory;

	private final StandardEnvironment environment;

	private LocalSettings(Path directory, StandardEnvironment environment) {
		this.directory = directory;
		this.environment = environment;
	}

	/**
	 * Reads the settings.
	 * @param directory where the node is started: the folder with {@code config}
	 * @throws RuntimeException if a file cannot be read
	 */
	static LocalSettings of(Path directory) {
		StandardEnvironment environment = FolderSettings.whole(directory);
		FollowedInterface.apply(environment);
		return new LocalSettings(directory, environment);
	}

	@Nullable String get(String name) {
		return this.environment.getProperty(name);
	}

	String get(String name, String otherwise) {
		return this.environment.getProperty(name, otherwise);
	}

	/** Resolves the value of a setting against the folder in which the node starts. */
	Path path(String value) {
		return this.directory.resolve(value).normalize();
	}

	/** Whether the packaged systemd service starts the node. */
	boolean isService() {
		return this.directory.toAbsolutePath().normalize().equals(SERVICE);
	}

	boolean isLoopback() {
		String address = get("server.address", "");
		return address.startsWith("127.") || address.equals("localhost") || address.equals("::1");
	}

	/** The address of the node for clients; loopback if it listens at every address. */
	String served() {
		String address = get("server.address", "");
		return (address.isEmpty() || address.equals("0.0.0.0") || address.equals("::")) ? "127.0.0.1" : address;
	}

	boolean isTls() {
		return FolderSettings.isTls(this.environment);
	}

	boolean isTlsOnly() {
		return FolderSettings.isTlsOnly(this.environment);
	}

	String memberPort() {
		String port = get("dockermod.members.port");
		Path file = path("hazelcast.yaml");
		if (port != null || !Files.isReadable(file)) {
			return (port != null) ? port : DEFAULT_MEMBER_PORT;
		}
		try {
			return Integer.toString(Config.loadFromFile(file.toFile()).getNetworkConfig().getPort());
		}
		catch (IOException | RuntimeException ex) {
			return DEFAULT_MEMBER_PORT;
		}
	}

}
