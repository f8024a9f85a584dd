package com.deblox.dockermod.cli.backups.runs;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.SavedMount;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.backups.archives.BackupContents;
import com.deblox.dockermod.cli.backups.archives.BackupDownload;
import com.deblox.dockermod.cli.backups.repository.ClusterSide;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.Restic;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Streams one file into a new snapshot, and then gives that snapshot its result.
 */
final class Upload implements BackupDownload.Store {

	private static final int CHECKED_BYTES = 4 << 20;

	private final Repository repository;

	private final BackupSubject subject;

	private final String cluster;

	private final ClusterSide side;

	private final Clock clock;

	private final Instant began;

	/** Finds the snapshot again, whose id changes with its tags. */
	private final String mark = StoredBackup.tag("upload", UUID.randomUUID().toString().substring(24));

	private @Nullable Restic restic;

	private long size;

	private boolean lacksRoom;

	private @Nullable StoredBackup stored;

	Upload(Repository repository, BackupSubject subject, String cluster, ClusterSide side, Clock clock) {
		this.repository = repository;
		this.subject = subject;
		this.cluster = cluster;
		this.side = side;
		this.clock = clock;
		this.began = clock.instant();
	}

	@Override
	public OutputStream open() throws IOException {
		checkRoom();
		return new OutputStream() {
			@Override
			public void write(int one) throws IOException {
				write(new byte[] { (byte) one });
			}

			@Override
			public void write(byte[] bytes, int offset, int length) throws IOException {
				send(bytes, offset, length);
			}
		};
	}

	/** restic starts with the first bytes, so a refused backup leaves no lock. */
	private void send(byte[] bytes, int offset, int length) throws IOException {
		if (this.restic == null) {
			this.restic = this.repository.start(List.of("backup", "--json", "--stdin", "--stdin-filename",
					StoredBackup.fileOf(this.subject), "--tag", String.join(",", firstTags())));
		}
		if (this.size / CHECKED_BYTES != (this.size + length) / CHECKED_BYTES) {
			checkRoom();
		}
		this.size += length;
		try {
			this.restic.input().write(bytes, offset, length);
		}
		catch (IOException ex) {
			// throws restic's own error, if it has one
			this.restic.finish();
			throw ex;
		}
	}

	private void checkRoom() throws IOException {
		try {
			this.repository.disks().checkRoom();
		}
		catch (IOException ex) {
			this.lacksRoom = this.repository.disks().areTight();
			throw new IOException("On " + this.side.node() + ": " + ex.getMessage(), ex);
		}
	}

	/** Whether it has ended to leave room on the disk of the repository. */
	boolean lacksRoom() {
		return this.lacksRoom;
	}

	private List<String> firstTags() {
		List<String> tags = new ArrayList<>(
				List.of(this.repository.tagOfRun(), StoredBackup.tag("cluster", this.cluster), this.mark));
		this.subject.toJson().forEachEntry((name, value) -> tags.add(StoredBackup.tag(name, value.asString())));
		tags.removeIf((tag) -> tag.endsWith("="));
		return tags;
	}

	@Override
	public void commit(BackupDownload.Archive archive) throws IOException {
		BackupManifest manifest = archive.manifest();
		List<String> tags = new ArrayList<>(BackupContents.tagsOf(manifest));
		boolean isPartial = !manifest.deferred().isEmpty();
		tags.add((archive.errors().isEmpty() && !isPartial) ? StoredBackup.COMPLETE : StoredBackup.INCOMPLETE);
		if (archive.errors().isEmpty() && isPartial) {
			tags.add(StoredBackup.PARTIAL);
		}
		if (!archive.errors().isEmpty() && manifest.emptied().containsAll(archive.errors())) {
			tags.add(StoredBackup.EMPTIED);
		}
		manifest.deferred().forEach((source) -> tags.add(StoredBackup.tag(StoredBackup.DEFERRED, source)));
		tags.add(StoredBackup.tag("seconds", Math.max(0, this.began.until(this.clock.instant()).toSeconds())));
		if (this.subject.isProject() && manifest.hasProject()) {
			tags.add(StoredBackup.STARTS);
		}
		commit(tags, Stream.concat(Stream.of(manifest.node()), manifest.mounts().stream().map(SavedMount::node)));
	}

	/**
	 * Gives the snapshot its result. That of replaced data says so, which also keeps it
	 * from older versions.
	 * @param hosts those whose data it has
	 */
	void commit(List<String> result, Stream<String> hosts) throws IOException {
		List<String> tags = Stream.concat(result.stream(), this.side.tagsOf(hosts)).toList();
		boolean isFenced = this.side.isFenced(Stream.concat(firstTags().stream(), tags.stream()).toList());
		finish(isFenced ? StoredBackup.withResultReplaced(tags) : tags);
	}

	private void finish(List<String> tags) throws IOException {
		JsonNode summary = CliJson.read(Objects.requireNonNull(this.restic)
			.finish()
			.lines()
			.filter((line) -> line.startsWith("{"))
			.reduce("{}", (before, last) -> last));
		String id = CliJson.text(summary, "snapshot_id");
		try {
			if (!id.isEmpty() && summary.path("total_bytes_processed").asLong(-1) == this.size) {
				this.repository.runAlone("tag", "--add",
						String.join(",", tags) + "," + StoredBackup.tag("size", this.size), id);
				// 'restic tag' also ends with status 0 if it could not change the
				// snapshot
				this.stored = this.repository.backups()
					.stream()
					.filter((one) -> one.tags().contains(this.mark))
					.findFirst()
					.orElse(null);
			}
		}
		catch (CommandException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
		if (this.stored == null) {
			throw new IOException("restic has not stored the whole backup in " + this.repository
					+ ": check that it has room, and that this host may write there");
		}
	}

	StoredBackup stored() {
		return Objects.requireNonNull(this.stored);
	}

	@Override
	public void close() {
		if (this.restic != null) {
			this.restic.close();
			// one archive that is too large must leave room for the next ones
			if (this.stored == null && (this.lacksRoom || this.repository.disks().areTight())) {
				this.repository.prune();
			}
		}
	}

}
