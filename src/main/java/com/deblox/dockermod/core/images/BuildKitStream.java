package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.io.InputStream;

import com.deblox.dockermod.base.bytes.BulkStream;

/**
 * The stream of BuildKit's responses to its client: gRPC over HTTP/2. It runs an action
 * before the client can see the end of a call, for example of a build. For one thread.
 *
 * @see <a href="https://www.rfc-editor.org/rfc/rfc9113#section-4.1">RFC 9113, section
 * 4.1</a>
 */
final class BuildKitStream extends BulkStream.Filter {

	private static final int FRAME_HEADER = 9;

	private static final int HEADERS = 1;

	private static final int END_STREAM = 1;

	private final Runnable atEndOfCall;

	/** The position in the header of a frame. */
	private int position;

	/** The rest of the frame, in bytes. */
	private int payload;

	private int type;

	BuildKitStream(InputStream answers, Runnable atEndOfCall) {
		super(answers);
		this.atEndOfCall = atEndOfCall;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		int read = super.read(bytes, offset, length);
		if (endsCall(bytes, offset, offset + read)) {
			this.atEndOfCall.run();
		}
		return read;
	}

	private boolean endsCall(byte[] bytes, int from, int end) {
		boolean ends = false;
		int i = from;
		while (i < end) {
			if (this.position == FRAME_HEADER) {
				int skipped = Math.min(this.payload, end - i);
				this.payload -= skipped;
				i += skipped;
				if (this.payload > 0) {
					break;
				}
				this.position = 0;
				continue;
			}
			int value = bytes[i++] & 0xff;
			switch (this.position++) {
				case 0, 1, 2 -> this.payload = (this.payload << 8) | value;
				case 3 -> this.type = value;
				case 4 -> ends |= this.type == HEADERS && (value & END_STREAM) != 0;
				default -> {
					// the stream id does not matter
				}
			}
		}
		return ends;
	}

}
