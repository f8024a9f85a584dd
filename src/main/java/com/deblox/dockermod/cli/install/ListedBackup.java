package com.deblox.dockermod.cli.install;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.cli.output.CliJson;

/**
 * A row of {@code dockermod backups}.
 *
 * @param subject what it saves, as in {@code the project shop}
 */
record ListedBackup(String subject, Instant time, boolean isComplete) {

	/** Two servers make their nightly backups one after the other. */
	private static final Duration NIGHT = Duration.ofHours(26);

	static List<ListedBackup> parse(String lines) {
		return lines.lines()
			.map(CliJson::read)
			.map((row) -> new ListedBackup(
					CliJson.text(row, "Kind").equals("cluster") ? "the cluster"
							: "the " + CliJson.text(row, "Kind") + " " + CliJson.text(row, "Name"),
					Instant.parse(CliJson.text(row, "Time")), CliJson.text(row, "Result").equals("complete")))
			.toList();
	}

	/** Whether it is as complete as another one, and at most a night older. */
	boolean replaces(ListedBackup other) {
		return this.subject.equals(other.subject) && (this.isComplete || !other.isComplete)
				&& this.time.plus(NIGHT).isAfter(other.time);
	}

}
