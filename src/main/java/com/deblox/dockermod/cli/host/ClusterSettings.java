package com.deblox.dockermod.cli.host;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.docker.HostAddress;
import com.deblox.dockermod.base.settings.ParserError;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.YAMLException;

import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

/**
 * The content of {@code cluster.yaml}, which makes a node a member of a cluster.
 *
 * @param cluster the name of the cluster
 * @param address the address of this host, for clients and members
 * @param selector the interface or the network whose address the node follows, or the
 * address itself
 * @param port the port for clients
 * @param members addresses of other members, as {@code host:port}
 * @param tlsOnly whether the plain port for clients listens only on loopback
 */
public record ClusterSettings(String cluster, String address, String selector, int port, int memberPort,
		List<String> members, boolean tlsOnly) {

	/**
	 * Decides whether the plain port stays on loopback. Unless the user has chosen, no
	 * token travels in clear text over a public address, and a closed port stays closed.
	 */
	public static boolean isTlsOnly(HostAddress address, @Nullable Boolean chosen, boolean wasClosed) {
		return (chosen != null) ? chosen : wasClosed || address.isPublic();
	}

	/**
	 * Returns the settings for a new address. The former address is left out of the
	 * members, since another host can get it.
	 */
	public ClusterSettings at(String address, String selector, int port, boolean tlsOnly) {
		List<String> members = new ArrayList<>(this.members);
		members.removeIf((member) -> !address.equals(this.address) && member.equals(member()));
		return new ClusterSettings(this.cluster, address, selector, port, this.memberPort, members, tlsOnly);
	}

	public String yaml(Path secret, Path token, Path remembered) {
		StringBuilder members = new StringBuilder();
		this.members.forEach((member) -> members.append("\n      - \"").append(member).append('"'));
		return """
				# Written by 'dockermod cluster create' or 'join'. 'dockermod cluster leave' deletes it. Do not change this file:
				# put your own settings into application.yaml, which has priority.
				server:
				  address: %s
				  port: %d
				dockermod:
				  cluster-address: "%s"
				  members:
				    interface: %s
				    port: %d
				    addresses:%s
				    remembered: %s
				  security:
				    secret-file: %s
				    token-file: %s
				"""
			.formatted(this.address, this.port, this.cluster, this.selector, this.memberPort,
					members.isEmpty() ? " []" : members, remembered, secret, token)
				+ (this.tlsOnly ? "  tls:\n    only: true\n" : "");
	}

	public static ClusterSettings read(Path file) {
		try {
			PropertySource<?> yaml = new YamlPropertySourceLoader().load("cluster", new FileSystemResource(file))
				.getFirst();
			List<String> members = new ArrayList<>();
			Object member;
			while ((member = yaml.getProperty("dockermod.members.addresses[" + members.size() + "]")) != null) {
				members.add(member.toString());
			}
			String cluster = value(yaml, "dockermod.cluster-address");
			String selector = value(yaml, "dockermod.members.interface");
			return new ClusterSettings(cluster,
					HostAddress.following(value(yaml, "server.address"), selector, HostAddress.ofThisHost()), selector,
					Integer.parseInt(value(yaml, "server.port")),
					Integer.parseInt(value(yaml, "dockermod.members.port")), members,
					Boolean.TRUE.equals(yaml.getProperty("dockermod.tls.only")));
		}
		catch (IOException | RuntimeException ex) {
			throw new CommandException(ExitStatus.FAILED,
					file + " is not as 'dockermod cluster' wrote it ("
							+ ((ex instanceof YAMLException mistake) ? ParserError.describe(mistake) : ex.getMessage())
							+ "): 'dockermod cluster leave' deletes it");
		}
	}

	private static String value(PropertySource<?> yaml, String name) {
		Object value = yaml.getProperty(name);
		if (value == null) {
			throw new IllegalStateException("it has no " + name);
		}
		return value.toString();
	}

	/** The address of this host's member, with its port. */
	public String member() {
		return this.address + ":" + this.memberPort;
	}

	/** The address for clients on other machines, for a message. */
	public String forClients() {
		return this.tlsOnly ? "TLS at " + this.address : this.address + ":" + this.port;
	}

}
