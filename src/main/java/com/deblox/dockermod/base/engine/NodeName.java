package com.deblox.dockermod.base.engine;

/**
 * The name of a node: the name of its host, unless configured.
 *
 * @param value letters, digits, {@code _}, {@code .} and {@code -}, at most 128
 */
public record NodeName(String value) implements Comparable<NodeName> {

	/** The response header that names the node that received the request. */
	public static final String HEADER = "X-DockerMod-Node";

	private static final int LONGEST = 128;

	public NodeName {
		if (!isValid(value)) {
			throw new IllegalArgumentException(
					"'" + value + "' is not a node name. A node name begins with a letter or a digit, "
							+ "and has at most 128 letters, digits, '_', '.' and '-'");
		}
	}

	/** Each request tests several names, and a regular expression is much slower. */
	public static boolean isValid(String value) {
		if (value.isEmpty() || value.length() > LONGEST) {
			return false;
		}
		for (int i = 0; i < value.length(); i++) {
			char c = value.charAt(i);
			boolean isAlphanumeric = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
			if (!isAlphanumeric && (i == 0 || (c != '_' && c != '.' && c != '-'))) {
				return false;
			}
		}
		return true;
	}

	@Override
	public int compareTo(NodeName other) {
		return this.value.compareTo(other.value);
	}

	@Override
	public String toString() {
		return this.value;
	}

}
