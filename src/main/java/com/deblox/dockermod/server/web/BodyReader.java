package com.deblox.dockermod.server.web;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

import com.deblox.dockermod.base.capacity.JsonSize;
import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;

/**
 * Reads the body of a request into memory. A body that trickles in holds memory, and
 * often a permit, so users have a limited time for it, and send only a few at once.
 */
public final class BodyReader {

	/** The read timeout of the connection ends a body that stays silent. */
	private static final Duration TIME = Duration.ofMinutes(1);

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	/** One for the process, because it protects the heap. */
	private static final PermitPool ARRIVING = new PermitPool(null, "This node waits for too many request bodies", 128,
			16);

	private BodyReader() {
	}

	/**
	 * Reads a body to its end, or up to a length in bytes.
	 * @throws IOException if the client disconnects
	 * @throws EngineException if a user is too slow, sends too many at once, or one with
	 * too many values
	 */
	public static byte[] read(InputStream body, int length, Caller caller) throws IOException {
		if (caller.isAdmin()) {
			return body.readNBytes(length);
		}
		try (PermitPool.Permit _ = ARRIVING.acquire(caller, PATIENCE)) {
			byte[] bytes = readUntil(body, length, Deadline.in(TIME));
			JsonSize.checkValues(bytes);
			return bytes;
		}
	}

	static byte[] readUntil(InputStream body, int length, Deadline end) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		byte[] piece = new byte[Math.min(length, 4096)];
		while (bytes.size() < length) {
			int read = body.read(piece, 0, Math.min(piece.length, length - bytes.size()));
			if (read < 0) {
				break;
			}
			if (end.isExpired()) {
				throw BadRequests.badRequest("The body of the request did not arrive within " + TIME.toSeconds()
						+ " s: send it again, without pauses");
			}
			bytes.write(piece, 0, read);
		}
		return bytes.toByteArray();
	}

}
