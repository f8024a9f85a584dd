package com.deblox.dockermod.base.formats;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import org.jspecify.annotations.Nullable;

/**
 * A field of a daemon's JSON with an id. All ids have 64 digits, so the bytes can change
 * in place, and nothing has to be parsed. A quote inside a string is escaped, so no
 * string can look like such a field.
 */
public final class IdField {

	/** The number of digits of an id. */
	public static final int LENGTH = 64;

	/**
	 * Lacks the closing quote, since the search is slow if it ends with a frequent byte.
	 */
	private final BytePattern name;

	/** What is between the name and the digits. */
	private final byte[] separator;

	public IdField(String name) {
		this(name, "");
	}

	/**
	 * Creates a field whose digits follow a prefix, such as {@code sha256:} for images.
	 */
	public IdField(String name, String prefix) {
		this.name = new BytePattern("\"" + name);
		this.separator = ("\":\"" + prefix).getBytes(StandardCharsets.US_ASCII);
	}

	/**
	 * Replaces the ids in the field, wherever it is between two indexes.
	 * @param json the JSON, which changes
	 * @param from the index of the first byte
	 * @param to the index after the last byte
	 * @param ids gives the new id for an id
	 */
	public void replace(byte[] json, int from, int to, UnaryOperator<String> ids) {
		// the containers of a list often share a network
		byte[] before = new byte[0];
		byte[] after = before;
		for (int at = next(json, from, to); at >= 0; at = next(json, at + LENGTH, to)) {
			if (!Arrays.equals(json, at, at + LENGTH, before, 0, before.length)) {
				before = Arrays.copyOfRange(json, at, at + LENGTH);
				after = ids.apply(new String(before, StandardCharsets.US_ASCII)).getBytes(StandardCharsets.US_ASCII);
			}
			System.arraycopy(after, 0, json, at, LENGTH);
		}
	}

	/**
	 * Changes the ids in a response. A list that is read as a stream changes piece by
	 * piece, and any other response as a whole.
	 * @param change replaces the ids in a piece
	 */
	public static EngineResponse replaceIn(EngineResponse response, EngineRequest request, Consumer<byte[]> change) {
		if (request.streaming() != null && request.operation().isContainerList()) {
			return response.withStream(new Pieces(response.body(), change));
		}
		byte[] body = response.takeBody();
		change.accept(body);
		return EngineResponse.of(response.node(), response.status(), response.headers(), body);
	}

	/** Returns the index of the next id, or -1. Empty fields are skipped. */
	public int next(byte[] json, int from, int to) {
		for (int at = this.name.find(json, from, to); at >= 0; at = this.name.find(json, at + 1, to)) {
			int separator = at + this.name.length();
			int id = separator + this.separator.length;
			if (isId(json, id, to) && Arrays.equals(json, separator, id, this.separator, 0, this.separator.length)) {
				return id;
			}
		}
		return -1;
	}

	private static boolean isId(byte[] json, int from, int to) {
		int end = from + LENGTH;
		if (end >= to || json[end] != '"') {
			return false;
		}
		for (int i = from; i < end; i++) {
			byte digit = json[i];
			if (!((digit >= '0' && digit <= '9') || (digit >= 'a' && digit <= 'f'))) {
				return false;
			}
		}
		return true;
	}

	/** Cuts JSON after commas, which no field with an id contains. */
	private static final class Pieces extends ProducedStream {

		private static final int PIECE = 32 * 1024;

		private final InputStream in;

		private final Consumer<byte[]> change;

		/** The bytes after the last comma, or {@code null} at the end. */
		private byte @Nullable [] rest = {};

		Pieces(InputStream in, Consumer<byte[]> change) {
			this.in = in;
			this.change = change;
		}

		@Override
		protected byte @Nullable [] next() throws IOException {
			byte[] start = this.rest;
			if (start == null) {
				return null;
			}
			int wanted = Math.max(PIECE, start.length);
			byte[] bytes = Arrays.copyOf(start, start.length + wanted);
			int end = start.length + this.in.readNBytes(bytes, start.length, wanted);
			boolean isLast = end < bytes.length;
			while (!isLast && end > 0 && bytes[end - 1] != ',') {
				end--;
			}
			this.rest = isLast ? null : Arrays.copyOfRange(bytes, end, bytes.length);
			byte[] piece = Arrays.copyOf(bytes, end);
			this.change.accept(piece);
			return piece;
		}

	}

}
