package com.deblox.dockermod.cli.backups.cluster;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;

/**
 * Who has the {@link NightlyLease}. The nodes only compare its text, which is random for
 * older versions.
 */
public record LeaseHolder(String text) {

	public static final String BACKUP = "backup";

	public static final String RESTORE = "restore";

	/** Names a command by its kind, and by the node that it is connected to. */
	public static LeaseHolder of(String kind, String node, Instant since) {
		return new LeaseHolder(String.join(",", kind, node, since.truncatedTo(ChronoUnit.SECONDS).toString(),
				UUID.randomUUID().toString()));
	}

	public boolean is(String kind) {
		return this.text.startsWith(kind + ",");
	}

	/** Says who it is, and how to end it. */
	public String describe() {
		String[] parts = this.text.split(",", -1);
		String stop = "'systemctl stop dockermod-nightly dockermod-hourly'";
		if (parts.length != 4) {
			return "another backup or restore of the cluster. To end it, interrupt its command, or run " + stop
					+ " on the hosts that make backups";
		}
		return "the " + parts[0] + " that has run " + (parts[1].isEmpty() ? "" : "at " + parts[1] + " ") + "since "
				+ parts[2] + ". To end it, interrupt its command" + (is(BACKUP) ? ", or run " + stop + " there" : "");
	}

}
