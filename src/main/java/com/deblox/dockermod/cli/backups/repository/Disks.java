package com.deblox.dockermod.cli.backups.repository;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.output.TextFormat;

/**
 * The disks of this host to which restic writes. That of a repository in a folder can
 * have databases, too, so the backups leave them room.
 */
public record Disks(NightlySettings settings, CliEnvironment environment) {

	private static final long LEAST = 256L << 20;

	/** Returns the bytes that restic's cache and a trial leave free on a disk. */
	public static long reserveOf(long total) {
		return Math.clamp(total / 20, LEAST, 5L << 30);
	}

	/**
	 * Returns the bytes that a repository leaves free: below them, a disk counts as full.
	 */
	static long floorOf(long total) {
		return Math.clamp(total / 10, LEAST, 20L << 30);
	}

	/** Whether the repository is so close to its limit that old hours should give way. */
	public boolean areTight() {
		return repository().filter((folder) -> hasLess(folder, floorOf(folder.getTotalSpace()) * 3 / 2)).isPresent();
	}

	/** Fails if a backup may write no more. */
	public void checkRoom() throws IOException {
		Optional<File> full = repository().filter((folder) -> hasLess(folder, floorOf(folder.getTotalSpace())))
			.or(() -> cache().filter((folder) -> hasLess(folder, reserveOf(folder.getTotalSpace()))));
		if (full.isPresent()) {
			throw new IOException("The backup would fill the disk of " + full.get() + ", which has only "
					+ TextFormat.memory(full.get().getUsableSpace())
					+ " left: free some space, or choose a repository elsewhere");
		}
	}

	/**
	 * Returns the most bytes that restic may copy to free others, if there is a limit.
	 */
	Optional<Long> roomForPrune() {
		return repository().filter((folder) -> folder.getTotalSpace() > 0)
			.map((folder) -> Math.max(0, folder.getUsableSpace() - floorOf(folder.getTotalSpace()) / 2));
	}

	private static boolean hasLess(File folder, long bytes) {
		return folder.getTotalSpace() > 0 && folder.getUsableSpace() < bytes;
	}

	private Optional<File> repository() {
		return this.settings.localFolder().map(Path::toFile);
	}

	private Optional<File> cache() {
		return Stream.of("RESTIC_CACHE_DIR", "XDG_CACHE_HOME", "HOME")
			.flatMap((name) -> Stream
				.ofNullable(this.settings.variables().getOrDefault(name, this.environment.variable(name))))
			.findFirst()
			.map(File::new);
	}

}
