package com.deblox.dockermod.core.recreation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.cluster.replication.DiskCipher;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The {@link CreateRecord}s of this host: a folder with an encrypted file for each
 * container, named by its id. A failure of the disk fails no request: the record then
 * waits in memory. If it gets lost, {@link RecordInference} infers one. Thread-safe.
 */
final class CreateRecords implements RecordedImages {

	private static final Logger logger = LoggerFactory.getLogger(CreateRecords.class);

	private final @Nullable Path folder;

	private final DurableFile files;

	private final DiskCipher seal;

	/** For the few containers whose daemon has only the id of their image. */
	private final Map<String, String> imageNames = new ConcurrentHashMap<>();

	/** The containers that have {@linkplain CreateRecord#uploaded() uploads}. */
	private final Set<String> uploaded = ConcurrentHashMap.newKeySet();

	private byte[] sealedWith = {};

	/** Reads the folder. Blocks. */
	CreateRecords(DurableFile folder, ClusterSecret secret) {
		// an outdated record would be worse than a guess
		this.files = folder.neverOutdated();
		this.folder = folder.path();
		this.seal = new DiskCipher(folder, secret);
		for (String id : ids()) {
			CreateRecord record = read(id);
			if (record != null) {
				remember(id, record);
			}
		}
	}

	/** Returns the ids of the containers that have a file. */
	List<String> ids() {
		if (this.folder == null || !Files.isDirectory(this.folder)) {
			return List.of();
		}
		try (Stream<Path> files = Files.list(this.folder)) {
			return files.map((file) -> file.getFileName().toString()).filter(DockerFormat::isId).toList();
		}
		catch (IOException | UncheckedIOException ex) {
			logger.warn("This node cannot read {} ({}): make the folder readable", this.folder, ex.toString());
			return List.of();
		}
	}

	@Nullable CreateRecord read(String id) {
		try {
			String sealed = sealed(id);
			if (sealed == null) {
				return null;
			}
			return JsonMapper.shared()
				.readValue(
						DiskCipher.open(sealed, this.seal.keys())
							.orElseThrow(() -> new IOException("it is damaged, or the secret does not open it")),
						CreateRecord.class);
		}
		catch (IOException | JacksonException ex) {
			// the message of a parser can show secrets
			logger.warn("This node cannot read {} ({}), so an update of that container must guess its settings",
					file(id), (ex instanceof IOException) ? ex.getMessage() : "a newer version wrote it");
			return null;
		}
	}

	private @Nullable String sealed(String id) throws IOException {
		try {
			return file(id).read().stream().findFirst().orElse(null);
		}
		catch (NoSuchFileException ex) {
			return null;
		}
	}

	private DurableFile file(String id) {
		// an id must not act as a path, whatever a daemon sends
		return this.files.resolve(DockerFormat.isId(id) ? id : "invalid");
	}

	/**
	 * Stores the record of a new container, and does not wait for the disk.
	 * @see #flush
	 */
	void add(String id, CreateRecord record) {
		write(id, record, false);
	}

	/** Waits until the disk has some new records. */
	void flush(List<String> ids) {
		for (Path path : Stream.concat(ids.stream().map((id) -> file(id).path()), Stream.of(this.folder)).toList()) {
			try (FileChannel channel = (path != null) ? FileChannel.open(path) : null) {
				if (channel != null) {
					channel.force(true);
				}
			}
			catch (IOException ex) {
				logger.debug("{} is gone, or not on the disk: {}", path, ex.toString());
			}
		}
	}

	/**
	 * Changes a record.
	 * @return whether the container has a record, and the disk has the change
	 */
	synchronized boolean change(String id, UnaryOperator<CreateRecord> change) {
		CreateRecord before = read(id);
		if (before == null) {
			return false;
		}
		CreateRecord after = change.apply(before);
		return after.equals(before) || write(id, after, true);
	}

	private boolean write(String id, CreateRecord record, boolean isAwaited) {
		DurableFile file = file(id);
		if (!file.isStored() || !DockerFormat.isId(id)) {
			return false;
		}
		List<String> lines;
		try {
			lines = List.of(DiskCipher.seal(JsonMapper.shared().writeValueAsString(record), this.seal.key()));
		}
		catch (IOException ex) {
			logger.warn(
					"This node cannot write the key for {} ({}), so an update of that container must guess its settings: {}",
					file, ex.toString(), FullDisk.remedy(ex));
			remove(id);
			return false;
		}
		remember(id, record);
		try {
			if (isAwaited) {
				file.writeToDisk(lines);
			}
			else {
				file.write(lines);
			}
			return true;
		}
		catch (IOException ex) {
			logger.warn(
					"This node cannot write {} ({}). If it stops first, an update of that container must guess its settings: {}",
					file, ex.toString(), FullDisk.remedy(ex));
			return false;
		}
	}

	private void remember(String id, CreateRecord record) {
		this.imageNames.compute(id, (same, name) -> record.hasOtherImageName() ? record.image() : null);
		if (record.uploaded()) {
			this.uploaded.add(id);
		}
		else {
			this.uploaded.remove(id);
		}
	}

	synchronized void remove(String id) {
		this.imageNames.remove(id);
		this.uploaded.remove(id);
		try {
			file(id).delete();
		}
		catch (IOException ex) {
			logger.warn("This node cannot delete {} ({}): make its folder writable", file(id), ex.toString());
		}
	}

	@Override
	public @Nullable String nameOf(String container) {
		return this.imageNames.get(container);
	}

	boolean hasImageNames() {
		return !this.imageNames.isEmpty();
	}

	boolean hasUploads() {
		return !this.uploaded.isEmpty();
	}

	boolean hasUploads(String id) {
		return this.uploaded.contains(id);
	}

	/**
	 * Re-encrypts the records that are encrypted with a former secret. For one thread.
	 */
	void reseal() throws IOException {
		List<String> ids = ids();
		if (ids.isEmpty() || Arrays.equals(this.seal.key(), this.sealedWith)) {
			return;
		}
		byte[] key = this.seal.key();
		for (String id : ids) {
			reseal(id, key);
		}
		this.sealedWith = key;
	}

	private synchronized void reseal(String id, byte[] key) throws IOException {
		String sealed = sealed(id);
		if (sealed != null && DiskCipher.open(sealed, List.of(key)).isEmpty()) {
			String text = DiskCipher.open(sealed, this.seal.keys()).orElse(null);
			if (text != null) {
				file(id).writeToDisk(List.of(DiskCipher.seal(text, key)));
			}
		}
	}

}
