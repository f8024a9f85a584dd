package com.deblox.dockermod.features.moves;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.VolumeDetails;

/**
 * Makes the volumes and folders of the target equal to those of the source. Each pass
 * sends only the files that differ. The last one, which the containers wait for, is
 * compressed if both hosts have zstd.
 */
final class DataCopy {

	static final String ROLE = "data";

	private static final int MOST_PASSES = 5;

	/** Another pass would take longer than the copy of so few bytes. */
	private static final long FEW_BYTES = 8 * 1024 * 1024;

	/** The clock of a file system is coarse. */
	private static final long MARGIN_SECONDS = 2;

	private final HelperContainer source;

	private final HelperContainer target;

	private final List<String> trees;

	private final MoveStatus status;

	private final boolean canCompress;

	/** The target has every change before this time, in seconds. */
	private long since;

	/** Creates the volumes for the copies, and the helpers on both hosts. */
	DataCopy(MoveJournal journal, List<String> left, MoveHost source, MoveHost target, MoveStatus status) {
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

	/** With folders, both hosts have the same ids: see {@link RemapCheck}. */
	private static HelperContainer startHelper(MoveHost host, MoveJournal journal, List<HelperContainer.Mount> mounts) {
		return journal.folders().isEmpty() ? HelperContainer.start(host, journal.id(), ROLE, mounts)
				: HelperContainer.startAsHostRoot(host, journal.id(), ROLE, mounts);
	}

	/**
	 * Checks again that the target folders are empty: copying the images can have taken
	 * minutes since the plan.
	 */
	private static void checkEmpty(List<MovedFolder> folders, MoveHost target) {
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
	 * Copies while the containers run, as long as each pass is a quarter shorter than the
	 * one before.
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
		// the progress counts the bytes on the way, so the long live passes are not
		// compressed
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
