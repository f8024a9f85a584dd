package com.deblox.dockermod.features.git;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.lab.Lab;

/**
 * Runs the real {@code git.sh} without a container. In the place of a deploy, it reads
 * the file {@code page} of the checkout, and takes its further paths from {@code inputs}.
 * It fails with the file {@code errors}, if there is one.
 *
 * @param home stands for the helper's {@code /tmp}
 */
record LocalGitShell(Path home, Consumer<String> deployed) implements GitHelper.Shell {

	@Override
	public boolean isUsable() {
		return true;
	}

	@Override
	public String run(List<String> words, String input) {
		// only a deploy needs the docker command, for which the probe looks
		if (words.equals(List.of("probe"))) {
			return "";
		}
		try {
			Path out = this.home.resolve("out");
			Path err = this.home.resolve("err");
			ProcessBuilder script = new ProcessBuilder(
					Stream.concat(Stream.of("bash", "src/main/resources/git.sh"), words.stream()).toList())
				.redirectOutput(out.toFile())
				.redirectError(err.toFile());
			script.environment().keySet().retainAll(List.of("PATH"));
			script.environment().put("TMPDIR", this.home.toString());
			Process process = script.start();
			try (OutputStream in = process.getOutputStream()) {
				// the lines after the credentials name this machine's proxy
				for (String line : input.lines().limit(4).toList()) {
					in.write((line + "\n").getBytes(StandardCharsets.UTF_8));
				}
			}
			if (process.onExit().orTimeout(2, TimeUnit.MINUTES).join().exitValue() != 0) {
				throw DataHost.refusal(Files.readString(err).strip());
			}
			return Files.readString(out).strip();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public String fetch(List<String> words, String input) {
		try {
			Path online = Files.createTempDirectory(this.home, "online");
			String commit = new LocalGitShell(online, this.deployed).run(words, input);
			Lab.execute(List.of("bash", "-o", "pipefail", "-c", "TMPDIR=$1 bash $0 pack | TMPDIR=$2 bash $0 unpack",
					"src/main/resources/git.sh", online.toString(), this.home.toString()));
			return commit;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public InputStream start(List<String> words) {
		this.deployed.accept(run(words, ""));
		return new ByteArrayInputStream(new byte[0]);
	}

	@Override
	public List<String> dockermod() {
		return List.of("sh", "-c",
				"if [ -f errors ]; then cat errors >&2; false; elif [ $2 = --list-inputs ]; then xargs realpath -m <inputs; else cat page; fi",
				"sh");
	}

	@Override
	public void close() {
	}

}
