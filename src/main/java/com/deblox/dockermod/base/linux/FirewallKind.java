package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * The program that writes the firewall of a host. Other nodes read the names.
 */
public enum FirewallKind {

	UFW, FIREWALLD,

	/** Also stands for a firewall that is not known. */
	NFTABLES;

	public static FirewallKind ofThisHost() {
		return of(Path.of("/"));
	}

	static FirewallKind of(Path root) {
		if (isUfwEnabled(root)) {
			return UFW;
		}
		return Files.exists(root.resolve("run/firewalld")) ? FIREWALLD : NFTABLES;
	}

	public static FirewallKind named(String name) {
		return Stream.of(values()).filter((kind) -> kind.name().equals(name)).findFirst().orElse(NFTABLES);
	}

	private static boolean isUfwEnabled(Path root) {
		try {
			return Files.readAllLines(root.resolve("etc/ufw/ufw.conf"), StandardCharsets.ISO_8859_1)
				.contains("ENABLED=yes");
		}
		catch (IOException ex) {
			return false;
		}
	}

}
