package com.deblox.dockermod.features.git;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.features.helpers.DataHost;

/** Runs the commands of {@code git.sh}, and reads their output. */
record GitHelper(Shell shell) implements AutoCloseable {

	private static final Pattern COMMIT = Pattern.compile("[0-9a-f]{40}|[0-9a-f]{64}");

	private static final int KEY_FILES = 4;

	/** Fails if a program is missing. For ssh, it returns a new key and the server's. */
	GitSource.Access prepare(GitAddress server) {
		this.shell.run(List.of("probe"), "");
		return server.isSsh()
				? readKeys(this.shell.run(List.of("keys", server.host(), String.valueOf(server.port())), ""))
				: new GitSource.Access("", "", "", "", "", "");
	}

	static GitSource.Access readKeys(String output) {
		try {
			List<String> parts = Stream.of(output.split(" ", -1))
				.map((part) -> new String(Base64.getDecoder().decode(part), StandardCharsets.UTF_8))
				.toList();
			if (parts.size() == KEY_FILES && parts.stream().noneMatch(String::isBlank)) {
				return new GitSource.Access(parts.get(0), parts.get(1).strip(), parts.get(2), parts.get(3).strip(), "",
						"");
			}
		}
		catch (IllegalArgumentException ex) {
			// the message would show a part of the private key
		}
		throw DataHost
			.refusal("The keys of the connection are incomplete: check the host's ssh-keygen and ssh-keyscan");
	}

	/** Returns the newest commit of the branch. */
	String head(GitSource source) {
		return signedIn(this.shell::run, "head", source);
	}

	/** Checks the branch out, and returns its commit. */
	String fetch(GitSource source) {
		return signedIn(this.shell::fetch, "fetch", source);
	}

	/** The credentials go through the input, which no event and no inspect shows. */
	private String signedIn(BiFunction<List<String>, String, String> run, String command, GitSource source) {
		GitSource.Access access = source.access();
		String lines = Stream
			.of(access.key(), access.hostKeys(), access.token(), access.authority(), variable("HTTPS_PROXY"),
					variable("NO_PROXY"))
			.map((part) -> Base64.getEncoder().encodeToString(part.getBytes(StandardCharsets.UTF_8)) + "\n")
			.collect(Collectors.joining());
		return readCommit(run.apply(List.of(command, source.url(), source.branch()), lines), source.branch());
	}

	static String readCommit(String output, String branch) {
		if (!COMMIT.matcher(output).matches()) {
			throw DataHost.refusal("Git has named no commit for the branch " + branch);
		}
		return output;
	}

	private static String variable(String name) {
		return System.getenv().getOrDefault(name, System.getenv().getOrDefault(name.toLowerCase(Locale.ROOT), ""));
	}

	/**
	 * Returns a digest of the files that a deploy reads. It fails if the commit cannot be
	 * deployed.
	 */
	String examine(GitSource source) {
		return this.shell.run(withDeploy("examine", source, "--list-inputs"), "");
	}

	private List<String> withDeploy(String command, GitSource source, String option) {
		List<String> words = new ArrayList<>(List.of(command, source.path()));
		words.addAll(this.shell.dockermod());
		words.addAll(List.of("deploy", option, "--from-checkout", "--max-wait=3600",
				"--project-name=" + source.project().name()));
		words.addAll(source.options());
		return words;
	}

	/** Runs {@code dockermod deploy}, and returns whether it has succeeded. */
	boolean deploy(GitSource source, List<String> accepted, Consumer<String> output) {
		List<String> words = withDeploy("deploy", source, "--of-push");
		accepted.forEach((kind) -> words.add("--accept=" + kind));
		try (BufferedReader lines = new BufferedReader(
				new InputStreamReader(this.shell.start(words), StandardCharsets.UTF_8))) {
			for (String line = lines.readLine(); line != null; line = lines.readLine()) {
				output.accept(line);
			}
			return true;
		}
		catch (IOException ex) {
			output.accept(String.valueOf(ex.getMessage()));
			return false;
		}
	}

	@Override
	public void close() {
		this.shell.close();
	}

	/** Where the script runs. Tests run it without a container. */
	interface Shell {

		/** Whether it runs, and knows the names that the host knows now. */
		boolean isUsable();

		/** Returns the output of a command, or throws with its errors. */
		String run(List<String> words, String input);

		/**
		 * Runs the command {@code fetch} where the server can be reached, and checks its
		 * commit out here.
		 */
		String fetch(List<String> words, String input);

		/** Starts a long command. Its output throws at the end if it has failed. */
		InputStream start(List<String> words);

		/** Returns the words that start {@code dockermod} there. */
		List<String> dockermod();

		void close();

	}

}
