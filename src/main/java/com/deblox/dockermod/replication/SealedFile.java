package com.deblox.dockermod.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import com.deblox.dockermod.discovery.CacheFile;
import com.deblox.dockermod.engine.Sha256;
import com.deblox.dockermod.security.ClusterSecret;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of encrypted texts. Each line has the SHA-256 of a name, and a text as JWE
 * (AES-256-GCM). The key comes from the secret of the cluster. A node without a secret
 * keeps a key of its own beside the file. Thread-safe.
 */
public final class SealedFile {

	private static final Logger logger = LoggerFactory.getLogger(SealedFile.class);

	private static final int KEY_BYTES = 32;

	private final CacheFile file;

	private final Path ownKey;

	private final ClusterSecret secret;

	/** These lines stay in the file, because a former secret may open them. */
	private final List<String> unopened = new ArrayList<>();

	private boolean isUnreadable;

	private byte[] secretOfFile = {};

	public SealedFile(CacheFile file, ClusterSecret secret) {
		this.file = file;
		this.ownKey = Path.of(file + ".key");
		this.secret = secret;
	}

	synchronized List<String> read() {
		List<String> texts = new ArrayList<>();
		try {
			List<byte[]> keys = new ArrayList<>(this.secret.fileKeys());
			if (this.file.isStored() && Files.exists(this.ownKey)) {
				keys.add(Files.readAllBytes(this.ownKey));
			}
			for (String line : this.file.read()) {
				open(line.substring(line.indexOf(' ') + 1), keys).ifPresentOrElse(texts::add,
						() -> this.unopened.add(line));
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

	private static Optional<String> open(String sealed, List<byte[]> keys) {
		for (byte[] key : keys) {
			try {
				JWEObject text = JWEObject.parse(sealed);
				text.decrypt(new DirectDecrypter(key));
				return Optional.of(text.getPayload().toString());
			}
			catch (ParseException | JOSEException | RuntimeException ex) {
				// another key sealed the line, or it is damaged
			}
		}
		return Optional.empty();
	}

	/** Whether the last write succeeded, and used today's secret. */
	synchronized boolean isCurrent() {
		return !this.file.isStored() || Arrays.equals(this.secretOfFile, this.secret.fileKeys().getFirst());
	}

	/** Replaces the texts, and returns whether they are on the disk. */
	synchronized boolean write(Map<String, String> texts) {
		return store(texts, false);
	}

	/** Adds texts to a file that {@link #isCurrent}. Of two with one name, both stay. */
	synchronized boolean append(Map<String, String> texts) {
		return isCurrent() && store(texts, true);
	}

	private boolean store(Map<String, String> texts, boolean isAppended) {
		if (!this.file.isStored() || this.isUnreadable) {
			return false;
		}
		byte[] key = this.secret.fileKeys().getFirst();
		try {
			DirectEncrypter encrypter = new DirectEncrypter(this.secret.isSet() ? key : ownKey());
			List<String> lines = new ArrayList<>();
			for (Map.Entry<String, String> text : texts.entrySet()) {
				lines.add(seal(text.getKey(), text.getValue(), encrypter));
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
		catch (IOException | JOSEException ex) {
			this.secretOfFile = new byte[0];
			logger.warn("This node cannot write {} ({}): make its folder writable", this.file, ex.toString());
			return false;
		}
	}

	private String seal(String name, String text, DirectEncrypter encrypter) throws JOSEException {
		String hash = Sha256.hex(name);
		JWEObject sealed = new JWEObject(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM), new Payload(text));
		sealed.encrypt(encrypter);
		this.unopened.removeIf((line) -> line.startsWith(hash));
		return hash + " " + sealed.serialize();
	}

	private byte[] ownKey() throws IOException {
		if (!Files.exists(this.ownKey)) {
			byte[] key = new byte[KEY_BYTES];
			new SecureRandom().nextBytes(key);
			// only its owner can read a temporary file
			Path fresh = Files.createTempFile(this.ownKey.toAbsolutePath().getParent(), "key", null);
			Files.move(Files.write(fresh, key, StandardOpenOption.SYNC), this.ownKey, StandardCopyOption.ATOMIC_MOVE);
		}
		return Files.readAllBytes(this.ownKey);
	}

}
