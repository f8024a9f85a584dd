package com.deblox.dockermod.features.git;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * What a person asks of a check.
 *
 * @param again whether to deploy the newest commit also if it is not new, or the project
 * is stopped
 * @param accept the kinds of objections that do not stop this one attempt
 * @param commit the beginning of the commit for which they are accepted. Empty stands for
 * the last one that was tried
 */
record CheckOptions(boolean again, List<String> accept, String commit) {

	static final CheckOptions NONE = new CheckOptions(false, List.of(), "");

	/** Reads the parameters of a request. */
	static CheckOptions read(boolean again, String accept, String commit) {
		List<String> kinds = accept.isEmpty() ? List.of() : Stream.of(accept.split(",", -1)).distinct().toList();
		for (String kind : kinds) {
			if (FindingKind.ofObjection(kind).isEmpty()) {
				throw BadRequests.badRequest("\"" + BadRequests.shown(kind)
						+ "\" is no kind of objection: use the kind that the objection names");
			}
		}
		if (!commit.isEmpty() && (kinds.isEmpty() || !commit.matches("[0-9a-f]{7,64}"))) {
			throw BadRequests.badRequest(kinds.isEmpty()
					? "A commit only says for which one objections are accepted: name their kinds, or leave it out"
					: "\"" + BadRequests.shown(commit) + "\" is no commit: name at least 7 digits of its id");
		}
		return new CheckOptions(again || !kinds.isEmpty(), kinds, commit);
	}

	DockerPath addTo(DockerPath path) {
		return path.with("again", this.again)
			.with("accept", this.accept.isEmpty() ? null : String.join(",", this.accept))
			.with("commit", this.commit.isEmpty() ? null : this.commit);
	}

	/**
	 * Whether the person has seen what a commit deploys. Nobody may slip another one
	 * under an acceptance.
	 * @param digest of its files, or empty
	 */
	boolean isMeantFor(String newest, String digest, GitCheck.@Nullable Attempt last) {
		boolean meansLast = last != null && last.commit().startsWith(this.commit)
				&& (last.commit().equals(newest) || (!digest.isEmpty() && digest.equals(last.digest())));
		return this.accept.isEmpty() || meansLast || (!this.commit.isEmpty() && newest.startsWith(this.commit));
	}

}
