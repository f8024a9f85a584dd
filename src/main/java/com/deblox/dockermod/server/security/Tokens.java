package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.crypto.Mac;

import com.deblox.dockermod.base.bytes.Sha256;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tokens that clients may send: one from a setting, or those of a file, which is read
 * again when it changes. Thread-safe.
 */
final class Tokens {

	private static final Logger log = LoggerFactory.getLogger(Tokens.class);

	private static final String ALLOWED = "tokens, one a line";

	private final Supplier<Digests> digests;

	private Tokens(Supplier<Digests> digests) {
		this.digests = digests;
	}

	/**
	 * Creates the tokens of two settings, of which at most one is set. If neither is, no
	 * token is accepted.
	 * @param fileSetting the name of the setting for the file
	 */
	static Tokens of(String fileSetting, @Nullable Path file, @Nullable String token, Clock clock) {
		if (file == null) {
			Digests digests = new Digests(read(fileSetting, null, token));
			return new Tokens(() -> digests);
		}
		return new Tokens(new WatchedFile<>(fileSetting, file, ALLOWED, (path) -> {
			List<String> tokens = read(path);
			if (tokens.stream().anyMatch((each) -> each.length() < SecretFile.LEAST)) {
				log.warn("{} is {}, which holds a token that is shorter than {} characters, so it can be guessed",
						fileSetting, path, SecretFile.LEAST);
			}
			return new Digests(tokens);
		}, clock)::get);
	}

	/** Returns the tokens in plain text, for the check at the start. */
	static List<String> read(String fileSetting, @Nullable Path file, @Nullable String token) {
		if (file != null) {
			return WatchedFile.require(fileSetting, file, ALLOWED, Tokens::read);
		}
		return (token != null) ? List.of(token.strip()) : List.of();
	}

	private static List<String> read(Path path) throws IOException {
		// quotes can also be a part of a token
		List<String> tokens = TokenText.lines(TokenText.read(path))
			.stream()
			.flatMap((line) -> Stream.of(line, TokenText.bare(line)))
			.distinct()
			.toList();
		if (tokens.isEmpty()) {
			throw new IOException("which holds no token");
		}
		return tokens;
	}

	/** Compares in constant time. */
	boolean accept(byte[] presented) {
		return this.digests.get().contain(presented);
	}

	/** Whether one of the tokens has this fingerprint. */
	boolean containsFingerprint(String fingerprint) {
		return this.digests.get().fingerprints.contains(fingerprint);
	}

	/** Names a token in a sealed session. A node recognizes the token by it. */
	static String fingerprint(byte[] token) {
		return Sha256.base64(token);
	}

	/**
	 * Digests of the tokens under a random key, so that the time of a comparison tells
	 * nothing about a token's length or beginning.
	 */
	private static final class Digests {

		private final Mac keyed;

		private final List<byte[]> known;

		private final Set<String> fingerprints;

		Digests(List<String> tokens) {
			byte[] key = new byte[32];
			new SecureRandom().nextBytes(key);
			this.keyed = HmacSha256.keyed(key);
			this.known = tokens.stream().map((token) -> digest(token.getBytes(StandardCharsets.UTF_8))).toList();
			this.fingerprints = tokens.stream()
				.map((token) -> fingerprint(token.getBytes(StandardCharsets.UTF_8)))
				.collect(Collectors.toUnmodifiableSet());
		}

		boolean contain(byte[] presented) {
			byte[] digest = digest(presented);
			boolean found = false;
			for (byte[] token : this.known) {
				found |= MessageDigest.isEqual(token, digest);
			}
			return found;
		}

		private byte[] digest(byte[] token) {
			return HmacSha256.copyOf(this.keyed).doFinal(token);
		}

	}

}
