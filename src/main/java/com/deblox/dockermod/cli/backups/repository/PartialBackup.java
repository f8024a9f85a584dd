package com.deblox.dockermod.cli.backups.repository;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.SavedVolume;

/**
 * A backup with deferred data, as a restore sees it. The tags that it gets from its base
 * are not stored, because a fence can give it another base.
 */
public record PartialBackup(StoredBackup backup) {

	private static final String BASE = "base";

	private static final String BASE_TIME = "base-time";

	private static final List<String> VOLUMES = List.of("volume", "copy");

	private static final List<String> FOLDERS = List.of("folder-written", "folder-partial");

	/** Returns the backup with the tags of the data that it gets from another one. */
	StoredBackup on(StoredBackup base) {
		List<String> tags = new ArrayList<>(this.backup.tags());
		tags.add(StoredBackup.tag(BASE, base.id()));
		tags.add(StoredBackup.tag(BASE_TIME, base.shownTime()));
		Stream.concat(VOLUMES.stream(), FOLDERS.stream())
			.forEach((kind) -> base.values(kind)
				.stream()
				.filter((name) -> this.backup.deferred().stream().anyMatch((source) -> isOf(name, source)))
				.forEach((name) -> tags.add(StoredBackup.tag(kind, name))));
		return new StoredBackup(this.backup.id(), this.backup.time(), this.backup.file(), tags);
	}

	private static boolean isOf(String name, String source) {
		return name.equals(source) || name.equals(SavedVolume.nameOfCopy(source));
	}

	/** Whether it has deferred data, and its repository no complete backup before it. */
	public boolean lacksBase() {
		return !this.backup.deferred().isEmpty() && base().isEmpty();
	}

	/** Returns the id of the snapshot with the deferred data. */
	Optional<String> base() {
		return this.backup.values(BASE).stream().findFirst();
	}

	/**
	 * Returns the deferred data that no backup has. Only the archive of the base shows
	 * whether it has a path.
	 */
	public List<String> lacking() {
		return this.backup.deferred()
			.stream()
			.filter((source) -> base().isEmpty() || (!source.startsWith("/") && VOLUMES.stream()
				.flatMap((kind) -> this.backup.values(kind).stream())
				.noneMatch((name) -> isOf(name, source))))
			.toList();
	}

	/** Says of which time the deferred or deleted data is, or returns an empty string. */
	public String describe() {
		List<String> lacking = lacking();
		List<String> older = this.backup.deferred().stream().filter((source) -> !lacking.contains(source)).toList();
		return ((older.isEmpty() ? ""
				: "The data of " + String.join(", ", older) + " is from " + this.backup.value(BASE_TIME)
						+ ", because its copy needs a stop.")
				+ (lacking.isEmpty() ? ""
						: " No backup has " + String.join(", ", lacking) + ", which is saved only at night.")
				+ (this.backup.isEmptied() ? base()
					.map((id) -> " All files of a volume or a folder were deleted after the backup from "
							+ this.backup.value(BASE_TIME) + ", which still has them.")
					.orElse("") : ""))
			.strip();
	}

}
