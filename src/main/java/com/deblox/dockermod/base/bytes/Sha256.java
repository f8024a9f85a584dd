package com.deblox.dockermod.base.bytes;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.HexFormat;

/**
 * Computes SHA-256 digests.
 */
public final class Sha256 {

	private Sha256() {
	}

	/**
	 * Returns the digest of a text in UTF-8, as 64 hexadecimal digits.
	 */
	public static String hex(String text) {
		return hex(text.getBytes(StandardCharsets.UTF_8));
	}

	public static String hex(byte[] bytes) {
		return HexFormat.of().formatHex(digest(bytes));
	}

	/**
	 * Returns the digest in URL-safe Base64, without padding.
	 */
	public static String base64(byte[] bytes) {
		return Base64.getUrlEncoder().withoutPadding().encodeToString(digest(bytes));
	}

	private static byte[] digest(byte[] bytes) {
		return newDigest().digest(bytes);
	}

	public static MessageDigest newDigest() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("This Java lacks SHA-256", ex);
		}
	}

}
