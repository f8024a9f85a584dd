package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import tools.jackson.databind.node.ObjectNode;

/** Asks git about the folder of a project. Without git, there are no answers. */
record Checkout(CliEnvironment environment, Path folder) {

	/** Whether this checkout is an ancestor of a commit, as far as it has that one. */
	boolean isBehind(String commit) {
		String id = commit.replaceFirst("-.*", "");
		return id.matches("\\p{XDigit}{7,}") && git("merge-base", "--is-ancestor", "HEAD", id).isPresent()
				&& git("merge-base", "--is-ancestor", id, "HEAD").isEmpty();
	}

	/** Marks the commit as {@code git describe} does, but also for an untracked file. */
	Optional<String> findCommit() {
		return git("rev-parse", "--short=12", "HEAD")
			.map((commit) -> commit + git("status", "--porcelain").map((changes) -> changes.isEmpty() ? "" : "-dirty")
				.orElse("-unchecked"));
	}

	/** Adds the subject and the author of the commit to the options of a deploy. */
	void describeCommit(ObjectNode options) {
		git("log", "-1", "--no-show-signature", "--encoding=UTF-8", "--format=%<(200,trunc)%an%x00%<(1000,trunc)%s")
			.map((text) -> text.split("\0", 2))
			.filter((parts) -> parts.length == 2)
			.ifPresent((parts) -> options.put("commitAuthor", parts[0].strip()).put("subject", parts[1].strip()));
	}

	/** Returns the whole id of the commit. */
	Optional<String> findHead() {
		return git("rev-parse", "--verify", "HEAD");
	}

	/** Whether git ignores a file, and does not track it. */
	boolean ignores(Path file) {
		return git("check-ignore", "--quiet", "--", file.toString()).isPresent();
	}

	/** Lists the files that git tracks in the folder, by their paths there. */
	List<String> listTracked() {
		return git("ls-files", "-z").stream()
			.flatMap((names) -> Stream.of(names.split("\0", -1)))
			.filter((name) -> !name.isEmpty())
			.toList();
	}

	private Optional<String> git(String... words) {
		Path git = this.environment.program("git");
		if (git == null) {
			return Optional.empty();
		}
		ProcessBuilder command = new ProcessBuilder(git.toString(), "--no-optional-locks", "-C",
				this.folder.toString());
		command.command().addAll(List.of(words));
		try {
			return Optional.of(ProgramRun.of(command, "", Duration.ofSeconds(5)))
				.filter(ProgramRun::succeeded)
				.map((run) -> run.text().strip());
		}
		catch (IOException ex) {
			// the commit only describes the deploy
			return Optional.empty();
		}
	}

}
