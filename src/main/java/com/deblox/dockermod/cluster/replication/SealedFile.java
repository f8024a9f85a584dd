package com.deblox.dockermod.cluster.replication;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.server.security.ClusterSecret;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of encrypted texts. Each line has the SHA-256 of a name, and a text that a
 * {@link DiskCipher} has encrypted. Thread-safe.
 */
public final class SealedFile {

	private static final Logger logger = LoggerFactory.getLogger(SealedFile.class);

	private final DurableFile file;

	private final DiskCipher seal;

	private final ClusterSecret secret;

	/**
	 * The lines that no key decrypts. They stay in the file, because a former secret may
	 * decrypt them.
	 */
	private final List<String> unopened = new ArrayList<>();

	private boolean isUnreadable;

	private byte[] secretOfFile = {};

	private String failure = "has no folder for its state, or cannot read its file there";

	public SealedFile(DurableFile file, ClusterSecret secret) {
		this.file = file;
		this.seal = new DiskCipher(file, secret);
		this.secret = secret;
	}

	public synchronized List<String> read() {
		List<String> texts = new ArrayList<>();
		try {
			List<byte[]> keys = this.seal.keys();
			for (String line : this.file.read()) {
				DiskCipher.open(line.substring(line.indexOf(' ') + 1), keys)
					.ifPresentOrElse(texts::add, () -> this.unopened.add(line));
			}
		}
		catch (IOException ex) {
			this.isUnreadable = true;
			logger.warn(
					"This node cannot read {} ({}), and stores nothing in it: repair or delete it, and restart the node",
					this.file, ex.toString());
		}
		if (!this.unopened.isEmpty()) {
			logger.warn(
					"The secret does not open {} entries in {}. If no other node has them, add the former secret as the second line "
							+ "of the secret's file, and restart this node",
					this.unopened.size(), this.file);
		}
		return texts;
	}

	/** Whether the last write succeeded, and used the current secret. */
	public synchronized boolean isCurrent() {
		return !this.file.isStored() || Arrays.equals(this.secretOfFile, this.secret.fileKeys().getFirst());
	}

	/** Says why the last write has failed, in words that follow the name of the node. */
	synchronized String failure() {
		return this.failure;
	}

	/** Replaces the texts, and returns whether they are on the disk. */
	public synchronized boolean write(Map<String, String> texts) {
		return store(texts, false);
	}

	/** Adds texts to a file that {@link #isCurrent}. Of two with one name, both stay. */
	public synchronized boolean append(Map<String, String> texts) {
		return isCurrent() && store(texts, true);
	}

	private boolean store(Map<String, String> texts, boolean isAppended) {
		if (!this.file.isStored() || this.isUnreadable) {
			return false;
		}
		byte[] key = this.secret.fileKeys().getFirst();
		try {
			byte[] sealing = this.seal.key();
			List<String> lines = new ArrayList<>();
			for (Map.Entry<String, String> text : texts.entrySet()) {
				lines.add(seal(text.getKey(), text.getValue(), sealing));
			}
			if (isAppended) {
				this.file.appendToDisk(lines);
			}
			else {
				lines.addAll(this.unopened);
				this.file.writeToDisk(lines);
				this.secretOfFile = key;
			}
			return true;
		}
		catch (IOException ex) {
			this.secretOfFile = new byte[0];
			this.failure = "cannot write " + this.file + " (" + ex + "): " + FullDisk.remedy(ex);
			logger.warn("This node {}", this.failure);
			return false;
		}
	}

	private String seal(String name, String text, byte[] key) throws IOException {
		String hash = Sha256.hex(name);
		String line = hash + " " + DiskCipher.seal(text, key);
		this.unopened.removeIf((other) -> other.startsWith(hash));
		return line;
	}

	public boolean isStored() {
		return this.file.isStored();
	}

	/** Whether this node has read all that the file has. */
	synchronized boolean isOpened() {
		return !this.isUnreadable && this.unopened.isEmpty();
	}

}
