package com.deblox.dockermod.cli.backups.repository;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CliEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

/**
 * A script prints the lines of restic 0.18.1, and then waits for the end of its input.
 */
@Slow
class ResticTests {

	private static final String NO_BUCKET = "Stat(<config/>) returned error, retrying after 1.150942575s: Stat: The specified bucket does not exist";

	private static final String FULL = "Save(<data/3f9a>) returned error, retrying after 746.358908ms: client.PutObject: no space left";

	private static final Duration LONG = Duration.ofMinutes(1);

	private static final Duration SHORT = Duration.ofSeconds(1);

	private final List<String> shown = new CopyOnWriteArrayList<>();

	@TempDir
	private Path folder;

	@Test
	void firstErrorIsShownWhileResticGoesOn() throws IOException {
		try (Restic restic = start(LONG, LONG, "cat", NO_BUCKET, FULL)) {
			await().until(() -> !this.shown.isEmpty());
			restic.finish();
		}
		assertThat(this.shown).containsExactly("Stat: The specified bucket does not exist");
	}

	@Test
	void storageThatDoesNotOpenEndsResticEarly() throws IOException {
		try (Restic restic = start(LONG, SHORT, "cat", NO_BUCKET, NO_BUCKET)) {
			assertThatIOException().isThrownBy(restic::readAllBytes)
				.withMessageContaining("could not open the repository")
				.withMessageEndingWith("Its last error was: Stat: The specified bucket does not exist");
		}
	}

	@Test
	void errorAfterTheOpeningLastsUntilTheTimeLimitWhichQuotesIt() throws IOException {
		try (Restic restic = start(SHORT.multipliedBy(3), SHORT, "cat", NO_BUCKET,
				"Stat(<config/>) operation successful after 1 retries", FULL)) {
			assertThatIOException().isThrownBy(restic::readAllBytes)
				.withMessageContaining("has not ended within")
				.withMessageEndingWith("no space left");
		}
	}

	@Test
	void lastErrorInJsonIsShownAsText() throws IOException {
		try (Restic restic = start(LONG, LONG, "exit 12",
				"{\"message_type\":\"exit_error\",\"code\":12,\"message\":\"Fatal: wrong password or no key found\"}")) {
			assertThatIOException().isThrownBy(restic::readAllBytes)
				.withMessage("'restic backup' has failed with status 12: Fatal: wrong password or no key found");
		}
	}

	private Restic start(Duration whole, Duration opening, String end, String... errors) throws IOException {
		Path lines = Files.write(this.folder.resolve("errors"), List.of(errors));
		// a link, because a file that this process has just written can be busy
		Files.createSymbolicLink(this.folder.resolve("restic"),
				Path.of("src/test/resources/fake-restic.sh").toAbsolutePath());
		Files.writeString(this.folder.resolve("instead"), "cat " + lines + " >&2; " + end);
		return new Restic(new NightlySettings(this.folder, Map.of()),
				new CliEnvironment(
						Map.of("HOME", this.folder.toString(), "PATH", this.folder + ":" + System.getenv("PATH")),
						InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream(),
						false, this.folder, Clock.systemUTC()),
				List.of("backup"), new Restic.Limits(whole, opening), this.shown::add);
	}

}
