package com.deblox.dockermod.features.git;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;

/** Tells the deploys what they must know about the followed branches. */
record BranchFacts(GitStore store) implements FollowedBranches {

	private static final String FILE = "--file=";

	private static final String ENV_FILE = "--env-file=";

	@Override
	public Optional<Branch> find(ProjectName project) {
		return this.store.find(project).map(this::describe);
	}

	private Branch describe(Followed followed) {
		GitSource source = followed.source();
		Optional<GitCheck.Attempt> running = followed.check().attemptIn(GitCheck.State.RUNNING);
		List<String> connect = new ArrayList<>(List.of("dockermod", "git", "connect", source.url()));
		if (!source.branch().equals("main")) {
			connect.add("--branch=" + source.branch());
		}
		if (!source.path().equals(".")) {
			connect.add("--path=" + source.path());
		}
		if (source.announce()) {
			connect.add("--announce");
		}
		connect.addAll(source.options());
		return new Branch(source.branch(), GitSource.callerOf(source.project().owner()).name(),
				running.map((attempt) -> GitCheck.shown(attempt.commit())).orElse(""),
				running.isPresent() || (!followed.isPaused() && followed.findFailure().isPresent()),
				valuesOf(FILE, source), valuesOf(ENV_FILE, source), typed(source.options()),
				typed(connect) + " -p " + source.name().asArguments());
	}

	private static List<String> valuesOf(String option, GitSource source) {
		return source.options()
			.stream()
			.filter((word) -> word.startsWith(option))
			.map((word) -> word.substring(option.length()))
			.toList();
	}

	/** Messages put a command into single quotes. */
	private static String typed(List<String> words) {
		return words.stream()
			.map((word) -> word.matches("[\\w@%+=:,./~-]+") ? word
					: '"' + word.replaceAll("[\"$`\\\\]", "\\\\$0") + '"')
			.collect(Collectors.joining(" "));
	}

}
