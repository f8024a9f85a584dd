package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.features.moves.MoveOrder;

/**
 * What one backup saves. Its JSON is part of a stored format.
 *
 * @param kind {@code project}, {@code container} or {@code volume}
 * @param owner empty for the administrators, and for a volume
 * @param from its host if other hosts have one of that name, too, or an empty string
 */
public record BackupSubject(String kind, String name, String owner, String from) {

	/** Stands for the nightly backup as a whole. */
	public static final BackupSubject CLUSTER = new BackupSubject("cluster", "", "", "");

	String key() {
		return String.join("/", this.kind, this.owner, this.name, this.from);
	}

	/** Names it in a message. */
	public String title() {
		return (this.kind.equals(MoveOrder.PROJECT) ? "" : "the " + this.kind + " ") + this.name
				+ (this.from.isEmpty() ? "" : " on " + this.from);
	}

}
