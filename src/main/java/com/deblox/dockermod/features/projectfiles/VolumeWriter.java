package com.deblox.dockermod.features.projectfiles;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.files.HostFolders;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.secrets.SecretStore;

/**
 * Writes mounted files into the volumes of this host. Thread-safe.
 */
final class VolumeWriter {

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	/** The most unused copies that one write removes, because others wait for it. */
	private static final int MOST_REMOVED = 10;

	private final HostFolders folders;

	private final Snapshots snapshots;

	private final SecretStore secrets;

	private final Clock clock;

	/**
	 * Serializes the writes, because compose creates many containers at once. A second
	 * write would replace a file that the first container has mounted, and a host allows
	 * only a few helper containers.
	 */
	private final Lock turn = new ReentrantLock(true);

	VolumeWriter(HostFolders folders, Snapshots snapshots, SecretStore secrets, Clock clock) {
		this.secrets = secrets;
		this.snapshots = snapshots;
		this.folders = folders;
		this.clock = clock;
	}

	/**
	 * Writes only the files that a volume lacks, because a container may have changed the
	 * others.
	 * @param isUnused selects the copies of snapshots and secrets to remove, by their
	 * subpaths
	 */
	void write(String volume, Collection<MountedFile> files, Predicate<String> isUnused, RequestContext context) {

		files.stream().flatMap((file) -> Stream.ofNullable(file.snapshot())).distinct().forEach(this::prefetch);
		awaitTurn(volume);
		try (HostFolders.Folder folder = this.folders.openVolume(volume, context.privileged())) {
			for (MountedFile file : files.stream().filter((one) -> !one.isCopy()).toList()) {
				byte[] bytes = file.text().getBytes(StandardCharsets.UTF_8);
				folder.add(TarHeaders.file(file.path(), bytes.length, file.mode(), file.user(), file.group(),
						this.clock.instant().getEpochSecond()), bytes);
			}
			Map<String, List<MountedFile>> copies = files.stream()
				.filter(MountedFile::isCopy)
				.collect(Collectors.groupingBy(MountedFile::subpath, TreeMap::new, Collectors.toList()));
			if (files.stream().allMatch(MountedFile::isPortable)) {
				writeCopies(folder, copies, isUnused);
			}
			else {
				copies.forEach((subpath, parts) -> writeOnce(folder, subpath, parts));
			}
		}
		finally {
			this.turn.unlock();
		}
	}

	/** Keeps a slow transfer out of the turn. */
	private void prefetch(SnapshotId snapshot) {
		try {
			this.snapshots.provide(snapshot);
		}
		catch (EngineException ex) {
			// the volume may have its copy, and otherwise the write fails
		}
	}

	private void writeCopies(HostFolders.Folder folder, Map<String, List<MountedFile>> copies,
			Predicate<String> isUnused) {
		Map<String, Long> marks = new TreeMap<>();
		copies.keySet()
			.stream()
			.map(UnixPaths::parent)
			.distinct()
			.forEach((kind) -> folder.list("." + kind).forEach((name, size) -> marks.put(kind + "/" + name, size)));
		marks.entrySet()
			.stream()
			.filter((mark) -> !copies.containsKey(mark.getKey())
					&& (mark.getValue() == 0 || isUnused.test(mark.getKey())))
			.limit(MOST_REMOVED)
			.forEach((mark) -> remove(folder, mark.getKey()));
		copies.forEach((subpath, parts) -> {
			if (marks.getOrDefault(subpath, 0L) == 0 || !folder.has(subpath)) {
				mark(folder, subpath, "");
				folder.unpack(new TarStream(entriesOf(parts).entrySet().stream()));
				mark(folder, subpath, "whole");
			}
		});
	}

	/**
	 * Writes a file that containers can change. Its mark exists only during the write,
	 * because a power cut can empty a new mark.
	 */
	private void writeOnce(HostFolders.Folder folder, String subpath, List<MountedFile> parts) {
		if (!folder.has(subpath) || folder.has("." + subpath)) {
			mark(folder, subpath, "");
			folder.unpack(new TarStream(entriesOf(parts).entrySet().stream()));
			folder.remove("." + subpath);
		}
	}

	/** Removes a copy from a volume that exists. */
	void remove(MountedFile copy) {
		awaitTurn(copy.volume());
		try (HostFolders.Folder folder = this.folders.openVolume(copy.volume(), RequestContext.ofNode())) {
			remove(folder, copy.subpath());
		}
		finally {
			this.turn.unlock();
		}
	}

	private static void remove(HostFolders.Folder folder, String subpath) {
		mark(folder, subpath, "");
		folder.removeAll(subpath);
		folder.remove("." + subpath);
	}

	/** Each read-only copy has a mark, which is empty until the copy is whole. */
	private static void mark(HostFolders.Folder folder, String subpath, String text) {
		folder.unpack(new TarStream(Stream.of(Map.entry("." + subpath, TreeFile.of(text)))));
	}

	/** Lays the texts of one mount over its snapshot, which comes first. */
	private Map<String, TreeFile> entriesOf(List<MountedFile> parts) {
		Map<String, TreeFile> entries = new LinkedHashMap<>();
		for (MountedFile part : parts) {
			SnapshotId snapshot = part.snapshot();
			if (snapshot != null) {
				this.snapshots.provide(snapshot);
				entries.putAll(this.snapshots.open(snapshot, part.path()));
			}
			TreeFile file = (snapshot != null) ? Objects.requireNonNull(entries.get(part.path()))
					: (part.secret() != null) ? TreeFile.of(this.secrets.read(part.secret()), "")
							: TreeFile.of(part.text());
			Snapshot.Entry own = file.entry();
			entries.put(part.path(), file.with((part.mode() < 0) ? own.mode() : part.mode(),
					(part.user() < 0) ? own.user() : part.user(), (part.group() < 0) ? own.group() : part.group()));
		}
		return entries;
	}

	private void awaitTurn(String volume) {
		try {
			if (!this.turn.tryLock(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new EngineException(ErrorCode.BUSY, null,
						"This host is too busy to write the files of " + volume + ": try it again later");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.stopping();
		}
	}

}
