package com.deblox.dockermod.base.outgoing;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the certificates in a PEM file, which can also have comments and private keys.
 */
public final class PemBlocks {

	private static final Pattern CERTIFICATE = Pattern
		.compile("-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\\s]++-----END CERTIFICATE-----");

	private PemBlocks() {
	}

	/** Returns the text of each certificate, with its first and its last line. */
	public static List<String> certificates(String text) {
		return CERTIFICATE.matcher(text).results().map(MatchResult::group).toList();
	}

}
