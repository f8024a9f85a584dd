package com.deblox.dockermod.cli.servers;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.NodeAddress;

/**
 * A server as the user has named it: {@code [USER@]HOST[:PORT][=INTERFACE]}.
 *
 * @param login the host with its user, as ssh takes it
 * @param port empty for that of the user's configuration
 * @param networkInterface empty if the user has left the choice to the command
 */
public record Destination(String login, String port, String networkInterface) {

	/** No part can be an option of ssh. */
	private static final Pattern TEXT = Pattern.compile(
			"(?:ssh://)?((?:\\w[\\w.+@-]*@)?(?:\\w[\\w.-]*|\\[[\\p{XDigit}:.]+]|(?:\\p{XDigit}*:){2,}\\p{XDigit}*))"
					+ "(?::(\\d{1,5}))?(?:=(\\w[\\w.:/@-]*))?");

	public static Destination parse(String text) {
		Matcher parts = TEXT.matcher(text);
		if (!parts.matches()) {
			throw new CommandException(ExitStatus.USAGE, "'" + text
					+ "' is not a server: write root@host-b, root@host-b:2222 with a port, or root@host-b=eth1 with an interface");
		}
		return new Destination(parts.group(1), Objects.toString(parts.group(2), ""),
				Objects.toString(parts.group(3), ""));
	}

	public static Destination of(NodeAddress address) {
		return parse(address.uri().getRawAuthority());
	}

	/** Fails if no context can hold this login. */
	public NodeAddress address() {
		String bracketed = this.login.replaceFirst("(^|@)(\\p{XDigit}*:[\\p{XDigit}:]*)$", "$1[$2]");
		try {
			return NodeAddress.parse("ssh://" + new Destination(bracketed, this.port, ""), "The server");
		}
		catch (CommandException ex) {
			throw new CommandException(ExitStatus.USAGE, "No context can hold the login " + this
					+ ": give it a Host with its User and HostName in ~/.ssh/config, and name that host", ex);
		}
	}

	List<String> sshArguments() {
		String host = this.login.replaceAll("[\\[\\]]", "");
		return this.port.isEmpty() ? List.of("--", host) : List.of("-p", this.port, "--", host);
	}

	@Override
	public String toString() {
		return this.port.isEmpty() ? this.login : this.login + ":" + this.port;
	}

}
