package com.deblox.dockermod.features.git;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.server.web.BadRequests;

/** The server of a repository. Git's other protocols run programs, or trust anybody. */
record GitAddress(boolean isSsh, String host, int port) {

	private static final String USER = "\\w(?:[\\w.+-]|%40)*+@";

	private static final String HOST = "(?<host>[a-zA-Z0-9][\\w.-]*|\\[[0-9a-fA-F:]+])";

	private static final String PATH = "[\\w~./%+@-]+";

	private static final Pattern URL = Pattern
		.compile("(?<scheme>https|ssh)://(?<user>" + USER + ")?" + HOST + "(:(?<port>\\d{1,5}))?/" + PATH);

	private static final Pattern SHORT = Pattern.compile(USER + HOST + ":(?!-|//)" + PATH);

	/**
	 * The pages of a repository at GitHub, Bitbucket, GitLab, Gitea and Azure DevOps.
	 * Each has one group, with the address of the repository.
	 */
	private static final List<Pattern> PAGES = Stream
		.of("((?:github\\.com|bitbucket\\.org)/[\\w.-]+/[\\w.-]+)(?:/[^?#]|/?[?#]).*", "([\\w.:/-]+?)/-/.*",
				"([\\w.:-]+/[\\w.-]+/[\\w.-]+)/src/(?:branch|commit|tag)/.*(?<!\\.git)",
				"([\\w.:/%-]+/_git/[\\w.%-]+)\\?.*")
		.map((page) -> Pattern.compile("https://(?:" + USER + ")?" + page))
		.toList();

	private static final int LONGEST = 500;

	private static final int LAST_PORT = 65_535;

	/** Reads what a user has typed, who can have copied it from a browser. */
	static GitAddress read(String text) {
		for (Pattern page : PAGES) {
			Matcher found = page.matcher(text);
			if (text.length() <= LONGEST && found.matches()) {
				throw BadRequests.badRequest("The address is that of a page of the repository: connect https://"
						+ found.group(1) + ", and choose with --branch and --path");
			}
		}
		return parse(text);
	}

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
