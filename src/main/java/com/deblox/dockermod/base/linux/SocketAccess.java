package com.deblox.dockermod.base.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Set;

/**
 * Tells a user without the right to open a unix socket how to get it.
 */
public final class SocketAccess {

	/** These groups own a socket only if nobody chose a group for it. */
	private static final Set<String> NO_GROUPS = Set.of("root", "nogroup", "nobody");

	private static final Path CONTAINER = Path.of("/.dockerenv");

	private SocketAccess() {
	}

	/**
	 * Returns the name of this process's user, or its id if it has no name, as in a
	 * container.
	 */
	public static String user() {
		String name = System.getProperty("user.name", "?");
		try {
			return name.equals("?") ? "with the id " + Files.getAttribute(Path.of("/proc/self"), "unix:uid") : name;
		}
		catch (IOException | UnsupportedOperationException | IllegalArgumentException ex) {
			return name;
		}
	}

	/**
	 * Says how to let a user open a socket of Docker, or of a node.
	 * @return a command, or the option for the container in which this process runs
	 */
	public static String fix(Path socket, String user) {
		String group = "docker";
		try {
			if (Files.exists(CONTAINER)) {
				return "start this container with --group-add " + Files.getAttribute(socket, "unix:gid");
			}
			if (isOnlyForRoot(socket)) {
				// a daemon that started before its group existed left the socket to root
				return "sudo groupadd -f docker && sudo usermod -aG docker " + user
						+ " && sudo systemctl restart docker";
			}
			group = Files.readAttributes(socket, PosixFileAttributes.class).group().getName();
		}
		catch (IOException | UnsupportedOperationException ex) {
			// this user cannot see the socket: it belongs to the usual group
		}
		return "sudo usermod -aG " + group + " " + user;
	}

	/**
	 * Checks whether only root can open a socket, and no member of a group.
	 * @return {@code false} also if this user cannot see the socket
	 */
	public static boolean isOnlyForRoot(Path socket) {
		try {
			PosixFileAttributes attributes = Files.readAttributes(socket, PosixFileAttributes.class);
			Set<PosixFilePermission> permissions = attributes.permissions();
			return !permissions.contains(PosixFilePermission.OTHERS_WRITE)
					&& (!permissions.contains(PosixFilePermission.GROUP_WRITE)
							|| NO_GROUPS.contains(attributes.group().getName()));
		}
		catch (IOException | UnsupportedOperationException ex) {
			return false;
		}
	}

}
