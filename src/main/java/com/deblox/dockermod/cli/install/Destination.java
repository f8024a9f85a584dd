package com.deblox.dockermod.cli.install;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;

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

	List<String> sshArguments() {
		String host = this.login.replaceAll("[\\[\\]]", "");
		return this.port.isEmpty() ? List.of("--", host) : List.of("-p", this.port, "--", host);
	}

	@Override
	public String toString() {
		return this.port.isEmpty() ? this.login : this.login + ":" + this.port;
	}

}
