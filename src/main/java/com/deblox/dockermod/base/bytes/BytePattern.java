package com.deblox.dockermod.base.bytes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Searches bytes for a text with the Boyer-Moore-Horspool algorithm, which skips most of
 * them. That pays off for long container lists.
 */
public final class BytePattern {

	private final byte[] text;

	/** The distance to the next possible match, by the last byte that was compared. */
	private final int[] skips = new int[256];

	/**
	 * Creates a pattern for an ASCII text of at least two characters.
	 */
	public BytePattern(String text) {
		this.text = text.getBytes(StandardCharsets.US_ASCII);
		Arrays.fill(this.skips, this.text.length);
		for (int i = 0; i < this.text.length - 1; i++) {
			this.skips[this.text[i]] = this.text.length - 1 - i;
		}
	}

	/**
	 * The length of the text in bytes.
	 */
	public int length() {
		return this.text.length;
	}

	/**
	 * Finds the first match between two indexes.
	 * @param from the index of the first byte
	 * @param to the index after the last byte
	 * @return the index of the match, or -1
	 */
	public int find(byte[] bytes, int from, int to) {
		int last = this.text.length - 1;
		for (int at = from + last; at < to; at += this.skips[bytes[at] & 0xff]) {
			if (bytes[at] == this.text[last] && bytes[at - 1] == this.text[last - 1]
					&& Arrays.equals(bytes, at - last, at, this.text, 0, last)) {
				return at - last;
			}
		}
		return -1;
	}

}
