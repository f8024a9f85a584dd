package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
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
		return awaitGit("rev-parse", "--short=12", "HEAD")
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
		return awaitGit("ls-files", "-z").stream()
			.flatMap((names) -> Stream.of(names.split("\0", -1)))
			.filter((name) -> !name.isEmpty())
			.toList();
	}

	private Optional<String> git(String... words) {
		return textOf(run(Duration.ofSeconds(5), words));
	}

	/**
	 * Without these answers, nothing would notice a tracked file that does not arrive.
	 */
	private Optional<String> awaitGit(String... words) {
		Optional<ProgramRun> run = run(Duration.ofMinutes(1), words);
		if (run.filter(ProgramRun::timedOut).isPresent()) {
			throw new CommandException(ExitStatus.FAILED, "'git " + words[0] + "' has not answered within a minute in "
					+ this.folder + ", so nothing has changed: try again");
		}
		return textOf(run);
	}

	private static Optional<String> textOf(Optional<ProgramRun> run) {
		return run.filter(ProgramRun::succeeded).map((ended) -> ended.text().strip());
	}

	private Optional<ProgramRun> run(Duration limit, String... words) {
		Path git = this.environment.program("git");
		if (git == null) {
			return Optional.empty();
		}
		ProcessBuilder command = new ProcessBuilder(git.toString(), "--no-optional-locks", "-C",
				this.folder.toString());
		command.command().addAll(List.of(words));
		try {
			return Optional.of(ProgramRun.of(command, "", limit));
		}
		catch (IOException ex) {
			// a git that cannot start is like none
			return Optional.empty();
		}
	}

}
