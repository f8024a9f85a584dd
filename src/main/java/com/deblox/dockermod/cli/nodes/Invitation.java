package com.deblox.dockermod.cli.nodes;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;

/**
 * The values that the next host needs to join a cluster. As text, an invitation is one
 * line, short enough for the input buffer of a terminal: a version, the fields, and a
 * checksum.
 *
 * @param cluster the name of the cluster
 * @param port the port for clients
 * @param members addresses of members, as {@code host:port}
 * @param secret the secret of the nodes
 * @param token the token for clients
 */
public record Invitation(String cluster, int port, int memberPort, List<String> members, String secret, String token) {

	static final int MAX_MEMBERS = 16;

	private static final String PREFIX = "dockermod-invitation-";

	private static final String VERSION = "1";

	private static final int CHECKSUM = 12;

	private static final Pattern TEXT = Pattern.compile(PREFIX + "(\\d+)\\.([A-Za-z0-9_-]*)\\.?([0-9a-f]*)");

	private static final String FIX = ": 'dockermod cluster invite' prints one on a host of the cluster";

	public Invitation {
		members = members.stream().limit(MAX_MEMBERS).toList();
	}

	/** The line that {@link #parse} reads. It contains the secret and the token. */
	public String text() {
		List<String> lines = new ArrayList<>(List.of("cluster=" + this.cluster, "port=" + this.port,
				"memberPort=" + this.memberPort, "secret=" + this.secret, "token=" + this.token));
		this.members.forEach((member) -> lines.add("member=" + member));
		String fields = Base64.getUrlEncoder()
			.withoutPadding()
			.encodeToString(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
		return PREFIX + VERSION + "." + fields + "." + checksum(fields);
	}

	/** Parses an invitation. A terminal may have put line breaks into it. */
	public static Invitation parse(String text) {
		String line = text.replaceAll("\\s", "");
		if (line.isEmpty()) {
			throw invalid("There is no invitation on standard input" + FIX);
		}
		Matcher matcher = TEXT.matcher(line);
		if (!matcher.matches()) {
			throw invalid("This is not an invitation" + FIX);
		}
		if (!matcher.group(1).equals(VERSION)) {
			throw invalid("This invitation has version " + matcher.group(1) + ", and this DockerMod reads version "
					+ VERSION + ": install the same version as on the host that invites");
		}
		if (!checksum(matcher.group(2)).equals(matcher.group(3))) {
			throw invalid("This invitation is incomplete: copy the whole line");
		}
		return parseFields(new String(Base64.getUrlDecoder().decode(matcher.group(2)), StandardCharsets.UTF_8));
	}

	/** The message never contains the invitation, which is secret. */
	private static CommandException invalid(String message) {
		return new CommandException(ExitStatus.FAILED, message);
	}

	private static Invitation parseFields(String fields) {
		Map<String, String> values = new HashMap<>();
		List<String> members = new ArrayList<>();
		for (String line : fields.split("\n", -1)) {
			int equals = line.indexOf('=');
			String value = line.substring(equals + 1);
			if (line.startsWith("member=")) {
				members.add(value);
			}
			else if (equals > 0) {
				values.put(line.substring(0, equals), value);
			}
		}
		return new Invitation(values.getOrDefault("cluster", ""), Integer.parseInt(values.getOrDefault("port", "0")),
				Integer.parseInt(values.getOrDefault("memberPort", "0")), members, values.getOrDefault("secret", ""),
				values.getOrDefault("token", ""));
	}

	private static String checksum(String fields) {
		return Sha256.hex(fields).substring(0, CHECKSUM);
	}

	/** Leaves out the secret and the token. */
	@Override
	public String toString() {
		return "Invitation[cluster=" + this.cluster + ", members=" + this.members + "]";
	}

}
