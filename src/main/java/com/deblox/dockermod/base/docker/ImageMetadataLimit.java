package com.deblox.dockermod.base.docker;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;

/**
 * Leaves oversized metadata out of a daemon's answer about images. Any user can pull an
 * image with megabytes of labels, a daemon has no limit for them, and each list of its
 * images has them. An object that is left out becomes one with the label
 * {@value Labels#OMITTED}. This class scans bytes, because a JSON parser would hold each
 * text in memory. For one thread.
 */
final class ImageMetadataLimit extends ProducedStream {

	private static final Set<String> OPERATIONS = Set.of("GET /images/json", "GET /images/**/json",
			"GET /images/**/history", "GET /system/df");

	private static final int KIB = 1024;

	/** The longest labels, and the longest text outside of them and the configuration. */
	private static final int LONGEST = 64 * KIB;

	private static final int LONGEST_CONFIG = 1024 * KIB;

	/** Many short entries need far more memory as a tree than as bytes. */
	private static final int MOST_ENTRIES = 4000;

	/** An image can expose each port. */
	private static final int MOST_ENTRIES_OF_CONFIG = 70_000;

	/** Jackson fails on a whole answer for one key of 50,000 characters. */
	private static final int LONGEST_NAME = 32 * KIB;

	/** After so many bytes of labels, only the short ones stay. */
	private static final int ALL_LABELS = 2048 * KIB;

	private static final int SHORT = 4 * KIB;

	private static final int KEY_START = 16;

	private static final String OMITTED = "{\"" + Labels.OMITTED + "\":\"labels\"}";

	private final InputStream in;

	private final byte[] buffer = new byte[16 * KIB];

	private final ByteArrayOutputStream out = new ByteArrayOutputStream();

	/** The start of the last text, which is the key if a colon follows. */
	private final StringBuilder key = new StringBuilder();

	private boolean isAfterColon;

	private boolean isInText;

	private boolean isCut;

	private int textLength;

	/** The bytes that are missing of an escape sequence; -1 after its backslash. */
	private int escape;

	private long labels;

	private @Nullable Limited limited;

	ImageMetadataLimit(InputStream in) {
		this.in = in;
	}

	/** Limits a response about images. */
	static EngineResponse apply(EngineRequest request, EngineResponse response) {
		byte[] whole = response.bodyInMemory();
		if ((whole != null && whole.length < LONGEST_NAME) || response.isError()
				|| !OPERATIONS.contains(request.operation().name())) {
			return response;
		}
		Map<String, List<String>> headers = new LinkedHashMap<>(response.headers());
		headers.keySet().removeIf("Content-Length"::equalsIgnoreCase);
		return response.withHeaders(headers).withStream(new ImageMetadataLimit(response.body()));
	}

	@Override
	protected byte @Nullable [] next() throws IOException {
		int read = this.in.read(this.buffer);
		if (read < 0) {
			return null;
		}
		this.out.reset();
		for (int i = 0; i < read; i++) {
			if (this.isInText) {
				inText(this.buffer[i]);
			}
			else {
				betweenTexts(this.buffer[i]);
			}
		}
		return this.out.toByteArray();
	}

	private void inText(byte next) {
		if (this.escape == 0 && next == '"') {
			this.isInText = false;
			write(next);
			return;
		}
		boolean startsCharacter = this.escape == 0 && (next & 0xC0) != 0x80;
		if (startsCharacter && !this.isCut && this.limited == null && this.textLength >= LONGEST) {
			this.isCut = true;
			this.out.writeBytes("…".getBytes(StandardCharsets.UTF_8));
		}
		followEscape(next);
		if (this.key.length() < KEY_START) {
			this.key.append((char) next);
		}
		if (!this.isCut) {
			this.textLength++;
			write(next);
		}
	}

	private void followEscape(byte next) {
		if (this.escape < 0) {
			this.escape = (next == 'u') ? 4 : 0;
		}
		else if (this.escape > 0 || next == '\\') {
			this.escape--;
		}
	}

	private void betweenTexts(byte next) {
		if (next == '"') {
			this.isInText = true;
			this.isCut = false;
			this.textLength = 0;
			this.key.setLength(0);
		}
		else if (next == '{' && this.isAfterColon && this.limited == null) {
			this.limited = limitOf(this.key.toString());
		}
		else if (next == ':' && this.limited != null && this.textLength > LONGEST_NAME) {
			this.limited.entriesLeft = 0;
		}
		this.isAfterColon = next == ':' || (this.isAfterColon && next <= ' ');
		write(next);
		Limited object = this.limited;
		if (object != null && object.endsWith(next)) {
			byte[] kept = object.result();
			this.labels += kept.length;
			this.out.writeBytes(kept);
			this.limited = null;
		}
	}

	private @Nullable Limited limitOf(String name) {
		return switch (name) {
			case "Config", "ContainerConfig" ->
				new Limited(LONGEST_CONFIG, MOST_ENTRIES_OF_CONFIG, "{\"Labels\":" + OMITTED + "}");
			case "Labels", "annotations" ->
				new Limited((this.labels < ALL_LABELS) ? LONGEST : SHORT, MOST_ENTRIES, OMITTED);
			default -> null;
		};
	}

	private void write(byte next) {
		if (this.limited != null) {
			this.limited.add(next);
		}
		else {
			this.out.write(next);
		}
	}

	@Override
	public void close() throws IOException {
		this.in.close();
	}

	/** An object that is held back until its size is known. */
	private static final class Limited {

		private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

		private final int longest;

		private final String substitute;

		private int depth;

		private int entriesLeft;

		Limited(int longest, int entries, String substitute) {
			this.entriesLeft = entries;
			this.longest = longest;
			this.substitute = substitute;
		}

		void add(byte next) {
			if (fits()) {
				this.bytes.write(next);
			}
		}

		/** Follows a byte outside of the texts. */
		boolean endsWith(byte next) {
			this.entriesLeft -= (next == ',') ? 1 : 0;
			this.depth += (next == '{') ? 1 : (next == '}') ? -1 : 0;
			return this.depth == 0;
		}

		private boolean fits() {
			return this.bytes.size() <= this.longest && this.entriesLeft > 0;
		}

		byte[] result() {
			return fits() ? this.bytes.toByteArray() : this.substitute.getBytes(StandardCharsets.UTF_8);
		}

	}

}
