package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CommandResult;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A host that runs the command with {@code fake-restic.sh}.
 */
final class BackupHost {

	final Map<String, String> env = new HashMap<>();

	private final Path home;

	volatile Instant now = Instant.parse("2026-01-01T03:00:00Z");

	BackupHost(Path home) throws IOException {
		this.home = home;
		Files.createSymbolicLink(home.resolve("restic"), Path.of("src/test/resources/fake-restic.sh").toAbsolutePath());
		this.env.putAll(Map.of("HOME", home.toString(), "PATH", home + ":" + System.getenv("PATH"), "RESTIC_PASSWORD",
				"test", "RESTIC_CACHE_DIR", home + "/cache"));
	}

	void connect(FakeBackupCluster cluster) {
		this.env.put("DOCKERMOD_NODE", cluster.node.url());
		cluster.time = () -> this.now;
	}

	synchronized void nextNight() {
		this.now = this.now.plus(Duration.ofDays(1));
	}

	/** Checks the exit status, and returns both outputs. */
	String run(int status, String words) {
		this.env.put("NOW", this.now.toString());
		InstantSource time = () -> this.now;
		CommandResult result = CommandResult.with(this.env, time.withZone(ZoneOffset.UTC),
				(words.startsWith("backups restore") ? words : words + " --directory " + this.home).split(" ", -1));
		assertThat(result.status()).as("%s: %s", words, result).isEqualTo(status);
		return result.out() + result.err();
	}

	List<String> backups() {
		return run(0, "backups --format {{.Name}},{{.Result}},{{.Trial}}").lines().toList();
	}

	List<String> resticCalls() throws IOException {
		return Files.readAllLines(this.home.resolve("restic.log"));
	}

}
