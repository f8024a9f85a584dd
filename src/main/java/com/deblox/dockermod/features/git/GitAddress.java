package com.deblox.dockermod.features.git;

import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.server.web.BadRequests;

/** The server of a repository. Git's other protocols run programs, or trust anybody. */
record GitAddress(boolean isSsh, String host, int port) {

	private static final String USER = "\\w[\\w.+-]*@";

	private static final String HOST = "(?<host>[a-zA-Z0-9][\\w.-]*|\\[[0-9a-fA-F:]+])";

	private static final String PATH = "[\\w~./%+@-]+";

	private static final Pattern URL = Pattern
		.compile("(?<scheme>https|ssh)://(?<user>" + USER + ")?" + HOST + "(:(?<port>\\d{1,5}))?/" + PATH);

	private static final Pattern SHORT = Pattern.compile(USER + HOST + ":(?!-|//)" + PATH);

	private static final int LONGEST = 500;

	private static final int LAST_PORT = 65_535;

	static GitAddress parse(String text) {
		Matcher url = URL.matcher(text);
		Matcher scp = SHORT.matcher(text);
		if (text.length() <= LONGEST && scp.matches()) {
			return new GitAddress(true, hostOf(scp), 22);
		}
		if (text.length() <= LONGEST && url.matches()) {
			boolean isSsh = url.group("scheme").equals("ssh");
			int port = Integer.parseInt(Objects.requireNonNullElse(url.group("port"), isSsh ? "22" : "443"));
			if ((!isSsh || url.group("user") != null) && port > 0 && port <= LAST_PORT) {
				return new GitAddress(isSsh, hostOf(url), port);
			}
		}
		// the text can have a password
		throw BadRequests.badRequest("The address of the repository is none of git@host:path, ssh://git@host:port/path "
				+ "and https://host/path: use one of these, and give a token with --password-stdin");
	}

	private static String hostOf(Matcher address) {
		return address.group("host").replaceAll("[\\[\\]]", "");
	}

}
