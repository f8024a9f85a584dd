package com.deblox.dockermod.cluster.replication;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;

/**
 * Encrypts texts for the disk of this node, as JWE (AES-256-GCM). The key comes from the
 * secret of the cluster. A node without a secret keeps a key of its own in a file.
 * Thread-safe.
 */
public final class DiskCipher {

	private static final int KEY_BYTES = 32;

	private final Path ownKey;

	private final ClusterSecret secret;

	/**
	 * Creates the cipher.
	 * @param sealed the file or folder with the encrypted texts. A node without a secret
	 * stores its key beside it
	 */
	public DiskCipher(DurableFile sealed, ClusterSecret secret) {
		this.ownKey = Path.of(sealed + ".key");
		this.secret = secret;
	}

	/**
	 * Returns the key for new texts.
	 * @throws IOException if this node's own key can be neither read nor written
	 */
	public byte[] key() throws IOException {
		return this.secret.isSet() ? this.secret.fileKeys().getFirst() : ownKey();
	}

	/**
	 * Returns the keys that may have encrypted a text.
	 * @throws IOException if this node's own key cannot be read
	 */
	public List<byte[]> keys() throws IOException {
		List<byte[]> keys = new ArrayList<>(this.secret.fileKeys());
		if (Files.exists(this.ownKey)) {
			keys.add(Files.readAllBytes(this.ownKey));
		}
		return keys;
	}

	public static String seal(String text, byte[] key) throws IOException {
		try {
			JWEObject sealed = new JWEObject(new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
					new Payload(text));
			sealed.encrypt(new DirectEncrypter(key));
			return sealed.serialize();
		}
		catch (JOSEException ex) {
			throw new IOException("The key is damaged", ex);
		}
	}

	public static Optional<String> open(String sealed, List<byte[]> keys) {
		for (byte[] key : keys) {
			try {
				JWEObject text = JWEObject.parse(sealed);
				text.decrypt(new DirectDecrypter(key));
				return Optional.of(text.getPayload().toString());
			}
			catch (ParseException | JOSEException | RuntimeException ex) {
				// another key encrypted the text, or it is damaged
			}
		}
		return Optional.empty();
	}

	private synchronized byte[] ownKey() throws IOException {
		if (!Files.exists(this.ownKey)) {
			byte[] key = new byte[KEY_BYTES];
			new SecureRandom().nextBytes(key);
			// only its owner can read a temporary file
			Path fresh = Files.createTempFile(this.ownKey.toAbsolutePath().getParent(), "key", null);
			try {
				Files.move(Files.write(fresh, key, StandardOpenOption.SYNC), this.ownKey,
						StandardCopyOption.ATOMIC_MOVE);
			}
			finally {
				Files.deleteIfExists(fresh);
			}
		}
		return Files.readAllBytes(this.ownKey);
	}

}
