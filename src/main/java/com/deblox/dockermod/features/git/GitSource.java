package com.deblox.dockermod.features.git;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.JsonNode;

/**
 * The branch that a project follows. Other versions read these names.
 *
 * @param id changes with each {@code git connect}
 * @param project the project, with the host on which it begins if it is new
 * @param by the administrator who has connected it
 * @param path the folder of the project in the repository, or {@code .}
 * @param options further options of {@code dockermod deploy}
 * @param announce whether the webhook reports each successful deploy
 */
record GitSource(String id, ProjectId project, String by, String url, String branch, String path, List<String> options,
		boolean announce, Access access) {

	/** The name under which the history and the audit show an administrator's push. */
	private static final Caller OF_ADMINISTRATORS = new Caller("git");

	private static final Pattern BRANCH = Pattern.compile("(?!.*(\\.\\.|//))\\w[\\w./+@-]{0,199}");

	private static final int MOST_WORDS = 20;

	private static final int LONGEST_WORD = 300;

	private static final int LONGEST_CREDENTIAL = 20_000;

	/** Reads the body of a request. */
	static GitSource read(ProjectId project, JsonNode body, Caller by) {
		String url = body.path("url").asString("");
		boolean isSsh = GitAddress.read(url).isSsh();
		String branch = body.path("branch").asString("main");
		if (!BRANCH.matcher(branch).matches()) {
			throw BadRequests.badRequest("The branch is \"" + BadRequests.shown(branch) + "\": name one such as main");
		}
		List<String> options = new ArrayList<>();
		words(body, "files").forEach((file) -> options.add("--file=" + file));
		words(body, "envFiles").forEach((file) -> options.add("--env-file=" + file));
		words(body, "profiles").forEach((profile) -> options.add("--profile=" + profile));
		String token = body.path("token").asString("");
		String authority = body.path("authority").asString("");
		if (token.length() + authority.length() > (isSsh ? 0 : LONGEST_CREDENTIAL)) {
			throw BadRequests.badRequest(isSsh ? "A token and a CA have no effect with ssh: leave them out"
					: "The token and the CA have more than 20 kB: send only the server's own CA");
		}
		return new GitSource(UUID.randomUUID().toString(), project, by.name(), url, branch,
				inRepository(checked(body.path("path").asString("."))), options, body.path("announce").asBoolean(false),
				new Access("", "", "", "", token, authority));
	}

	private static List<String> words(JsonNode body, String field) {
		JsonNode list = body.path(field);
		if (!(list.isMissingNode() || list.isArray()) || list.size() > MOST_WORDS) {
			throw BadRequests.badRequest("The field " + field + " is no list of at most " + MOST_WORDS + " names");
		}
		return list.valueStream().map((word) -> checked(word.asString(""))).toList();
	}

	private static String checked(String word) {
		if (word.isEmpty() || word.length() > LONGEST_WORD || word.chars().anyMatch(Character::isISOControl)) {
			throw BadRequests.badRequest("\"" + BadRequests.shown(word) + "\" is no name of a file or a profile");
		}
		return word;
	}

	private static String inRepository(String path) {
		List<String> names = Stream.of(path.split("/", -1))
			.filter((name) -> !name.isEmpty() && !name.equals("."))
			.toList();
		if (path.startsWith("/") || names.contains("..")) {
			throw BadRequests.badRequest("The path is \"" + BadRequests.shown(path)
					+ "\": name it from the top of the repository, as in services/shop");
		}
		return names.isEmpty() ? "." : String.join("/", names);
	}

	ProjectName name() {
		return this.project.projectName();
	}

	/** Returns the rights of a push. */
	static Caller callerOf(String owner) {
		return ProjectStarts.asOwner(owner, new RequestContext(OF_ADMINISTRATORS, RequestId.random())).caller();
	}

	/** Returns a command for this project, in quotes. */
	String command(String verb) {
		return "'dockermod git " + verb + " -p " + name().asArguments() + "'";
	}

	GitSource with(Access access) {
		return new GitSource(this.id, this.project, this.by, this.url, this.branch, this.path, this.options,
				this.announce, access);
	}

	/**
	 * What it takes to read a repository, and to trust its server. Each part can be
	 * empty.
	 *
	 * @param key the private deploy key
	 * @param hostKeys the lines of {@code known_hosts}
	 * @param fingerprints one line for each of these
	 * @param authority the CA of an HTTPS server, as PEM
	 */
	record Access(String key, String publicKey, String hostKeys, String fingerprints, String token, String authority) {

		/** Never shows the credentials. */
		@Override
		public String toString() {
			return "Access";
		}

	}

}
