package com.deblox.dockermod.features.moves;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;

/**
 * Makes the volumes and folders of the target equal to those of the source. Each pass
 * sends only the files that differ. The containers are down during the last pass, so the
 * source compresses it if both hosts have zstd.
 */
final class DataCopy {

	static final String ROLE = "data";

	private static final int MOST_PASSES = 5;

	/**
	 * Below this size, the last pass copies the rest, because another live pass would
	 * cost more time than it saves.
	 */
	private static final long FEW_BYTES = 8 * 1024 * 1024;

	/**
	 * Each comparison looks back this much further, because file systems round the times
	 * of changes.
	 */
	private static final long MARGIN_SECONDS = 2;

	private final HelperContainer source;

	private final HelperContainer target;

	private final List<String> trees;

	private final MoveStatus status;

	private final boolean canCompress;

	/** The target has every change from before this time, in seconds since 1970. */
	private long since;

	/** Creates the volumes for the copies, and the helpers on both hosts. */
	DataCopy(MoveJournal journal, List<String> left, DataHost source, DataHost target, MoveStatus status) {
		checkEmpty(journal.folders(), target);
		HostVolumes volumes = new HostVolumes(target, journal.id());
		List<VolumeDetails> staged = journal.volumes().stream().map(volumes::stage).toList();
		this.source = startHelper(source, journal, mountsAtSource(journal.volumes(), journal.folders()));
		this.target = startHelper(target, journal,
				Stream
					.concat(journal.volumes()
						.stream()
						.map((name) -> new HelperContainer.Mount(volumes.stagingName(name), HostVolumes.tree(name),
								true)),
							journal.folders().stream().map(MovedFolder::atTarget).distinct())
					.toList());
		if (!staged.isEmpty()) {
			volumes.openFolders(staged.getFirst());
		}
		this.trees = MovedFolder.without(journal.trees(), left);
		this.status = status;
		this.canCompress = Stream.of(this.source, this.target)
			.noneMatch((helper) -> helper.open(List.of(), "packer").text().isEmpty());
	}

	/**
	 * Starts a helper. One that copies folders runs as the host's root, because
	 * {@link RemapCheck} has made sure that both hosts map the ids of owners in the same
	 * way.
	 */
	private static HelperContainer startHelper(DataHost host, MoveJournal journal, List<HelperContainer.Mount> mounts) {
		return journal.folders().isEmpty() ? HelperContainer.start(host, journal.id(), ROLE, mounts)
				: HelperContainer.startAsHostRoot(host, journal.id(), ROLE, mounts);
	}

	/**
	 * Checks again that the target folders are empty: copying the images can have taken
	 * minutes since the plan.
	 */
	private static void checkEmpty(List<MovedFolder> folders, DataHost target) {
		List<String> paths = folders.stream().map(MovedFolder::path).toList();
		if (!paths.isEmpty()) {
			DiskSurvey.of(target, new DiskSurvey.Question(paths, 0)).entries().forEach((path, entry) -> {
				if (entry.hasContent()) {
					throw FolderSelector.hasFiles(target.name(), path);
				}
			});
		}
	}

	private static List<HelperContainer.Mount> mountsAtSource(List<String> volumes, List<MovedFolder> folders) {
		return Stream
			.concat(volumes.stream().map((name) -> new HelperContainer.Mount(name, HostVolumes.tree(name), false)),
					folders.stream().map(MovedFolder::atSource))
			.toList();
	}

	/**
	 * Copies while the containers run, and repeats this as long as much data changes and
	 * each pass is at least a quarter shorter than the one before.
	 */
	void whileRunning() {
		long last = Long.MAX_VALUE;
		for (int pass = 0; pass < MOST_PASSES; pass++) {
			long began = System.nanoTime();
			Difference difference = compare("live");
			if (pass > 0 && difference.bytes() < FEW_BYTES) {
				return;
			}
			send("live", difference);
			long time = System.nanoTime() - began;
			if (difference.bytes() < FEW_BYTES || time > last / 4 * 3) {
				return;
			}
			last = time;
		}
	}

	/** Copies the rest when the containers have stopped, and compares both sides. */
	void finish() {
		send("final", compare("final"));
		this.source.feed(this.target.open(this.trees, "list"), this.trees, "verify");
	}

	private Difference compare(String mode) {
		long began = Instant.now().getEpochSecond() - MARGIN_SECONDS;
		String[] numbers = this.source
			.feed(this.target.open(this.trees, "list"), this.trees, "compare", mode, String.valueOf(this.since))
			.split(" ", -1);
		return new Difference(began, !numbers[0].equals("0"), Long.parseLong(numbers[1]));
	}

	private void send(String mode, Difference difference) {
		this.status.beginPass(difference.bytes());
		if (difference.hasExtra()) {
			this.target.feed(this.source.open(List.of(), "extra"), List.of(), "remove");
		}
		// the long live passes stay uncompressed, because their progress counts the bytes
		// that the source sends
		String warning = (this.canCompress && mode.equals("final"))
				? this.target.feed(this.source.open(List.of(), "pack"), this.status::sent, this.trees, "unpack")
				: this.target.feed(this.source.open(List.of(), "send", mode), this.status::sent, this.trees, "receive",
						mode);
		if (!warning.isEmpty()) {
			this.status
				.warn("The file system of " + this.target.host().name() + " refuses some attributes: " + warning);
		}
		this.status.endPass();
		this.since = difference.time();
	}

	private record Difference(long time, boolean hasExtra, long bytes) {
	}

}
