package com.deblox.dockermod.base.outgoing;

import java.util.regex.Pattern;

/**
 * Recognizes the names and addresses by which a host means itself, without a DNS lookup.
 */
public final class Loopback {

	private static final Pattern HOST = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|\\[::1]");

	private Loopback() {
	}

	/** Checks the host of a URL. A name must be in lower case. */
	public static boolean isHost(String host) {
		return HOST.matcher(host).matches();
	}

}
