package com.deblox.dockermod.features.secrets;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A value that somebody pastes into a real terminal is stored whole, or refused.
 */
@Tag("release-variants")
class SecretPromptLabTests extends LabTests {

	@TempDir
	private Path folder;

	@AfterEach
	void clean() {
		lab.docker("node1", "secret", "rm", "keys/KEY");
	}

	@Test
	void setAtAPromptStoresAllLinesOrNothing() throws Exception {
		String key = "-----BEGIN KEY-----\n\n" + ("a".repeat(64) + "\n").repeat(100) + "-----END KEY-----\n";
		assertThat(paste(key, "")).contains("status 0");
		assertThat(stored()).isEqualTo(key);
		assertThat(paste("word\n", "")).contains("status 0").doesNotContain("word");
		assertThat(paste("a".repeat(5000) + "\n", "")).contains("cuts off", "status 1");
		assertThat(paste("a".repeat(5000) + "\n", ">/dev/null")).contains("cuts off", "status 1");
		assertThat(paste("wörd\n", "")).contains("lacks a character", "status 1");
		assertThat(paste("", "")).contains("is empty", "status 1");
		assertThat(stored()).isEqualTo("word");
	}

	private static String stored() {
		return Dockermod.run(node1, "secret", "export", "-p", "keys", "KEY").out();
	}

	/** Types a text and Ctrl-D, and returns what the terminal has shown. */
	private String paste(String text, String redirection) throws Exception {
		Path screen = this.folder.resolve("screen");
		ProcessBuilder builder = new ProcessBuilder("script", "--quiet", "--command",
				"script/dockermod secret set -p keys KEY " + redirection + "; echo status $?", "/dev/null")
			.redirectOutput(screen.toFile());
		builder.environment()
			.putAll(Map.of("DOCKERMOD_NODE", node1.uri(), "DOCKERMOD_TOKEN", node1.token(), "LC_ALL", "C"));
		Process terminal = builder.start();
		try (OutputStream keys = terminal.getOutputStream()) {
			await(60).until(() -> !redirection.isEmpty() || Files.readString(screen).contains("Ctrl-D"));
			keys.write((text + "\4").getBytes(StandardCharsets.UTF_8));
			keys.flush();
			assertThat(terminal.waitFor(Duration.ofMinutes(1))).isTrue();
			return Files.readString(screen);
		}
		finally {
			terminal.destroyForcibly();
		}
	}

}
