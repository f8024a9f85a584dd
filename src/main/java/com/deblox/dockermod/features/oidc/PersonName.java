package com.deblox.dockermod.features.oidc;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.bytes.Sha256;

/**
 * Turns a provider's name for a person into a name of the cluster. The result has an
 * {@code @} after its first character, so it is never the name of a local person or of a
 * group, and never a reserved one. Two names never give the same result. Labels hold
 * these names, so the rules must never change.
 */
final class PersonName {

	private static final int LONGEST = 63;

	private static final int LONGEST_STEM = 32;

	/** Nobody finds a second name with the same 96 bits. */
	private static final int DIGITS = 24;

	private static final String DOMAIN = "oidc";

	private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

	private static final Pattern ADDRESS = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._+-]*@[A-Za-z0-9.-]+");

	private PersonName() {
	}

	/**
	 * Returns an ordinary mail address unchanged, {@code alice@oidc} for {@code alice},
	 * and {@code j_rg@DIGEST.oidc} for any other name.
	 */
	static String of(String foreign) {
		if (foreign.length() <= LONGEST && ADDRESS.matcher(foreign).matches() && !foreign.endsWith("@" + DOMAIN)
				&& !foreign.endsWith("." + DOMAIN)) {
			return foreign;
		}
		if (foreign.length() + DOMAIN.length() < LONGEST && isPlain(foreign)) {
			return foreign + "@" + DOMAIN;
		}
		String stem = foreign.substring(0, Math.min(foreign.length(), LONGEST_STEM)).replaceAll("[^A-Za-z0-9.-]", "_");
		// UTF-8 encodes all unpaired surrogates as the same byte, so the digest is of the
		// characters
		String characters = foreign.chars().mapToObj(Integer::toString).collect(Collectors.joining(" "));
		return (isPlain(stem) ? stem : "x" + stem) + "@" + Sha256.hex(characters).substring(0, DIGITS) + "." + DOMAIN;
	}

	static boolean isPlain(String name) {
		return PLAIN.matcher(name).matches();
	}

}
