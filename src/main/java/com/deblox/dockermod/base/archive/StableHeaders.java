package com.deblox.dockermod.base.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.bytes.ProducedStream;
import com.deblox.dockermod.base.docker.TarHeaders;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.archivers.tar.TarUtils;
import org.jspecify.annotations.Nullable;

/**
 * Overwrites what differs from run to run in the tar headers of other programs. restic
 * stores about a megabyte anew for each changed header.
 */
public final class StableHeaders {

	private static final int TIME_OFFSET = 136;

	private static final Pattern PROCESS_ID = Pattern.compile("/GNUSparseFile\\.(\\d+)");

	private StableHeaders() {
	}

	/**
	 * Gives all files of an archive one time. In that of {@code docker save}, some have
	 * the present one. The result leaves its source open.
	 */
	public static InputStream withFixedTimes(InputStream tar) {
		TarScanner scanner = new TarScanner();
		byte[] time = new byte[TarConstants.MODTIMELEN];
		TarUtils.formatLongOctalBytes(TarHeaders.FIXED_TIME, time, 0, time.length);
		return new ProducedStream() {

			@Override
			protected byte @Nullable [] next() throws IOException {
				byte[] piece = tar.readNBytes(BackupTrailer.PIECE);
				for (int at = 0; at < piece.length;) {
					if (scanner.isAtHeader(piece.length - at)) {
						overwrite(piece, at, TIME_OFFSET, time);
					}
					at += scanner.take(piece, at, piece.length - at, (name, checksum, content) -> {
					});
				}
				return (piece.length > 0) ? piece : null;
			}

		};
	}

	/** GNU tar puts its process id into the substitute name of a sparse file. */
	static void dropProcessId(byte[] piece, int header) {
		Matcher id = PROCESS_ID.matcher(new String(piece, header, TarConstants.NAMELEN, StandardCharsets.ISO_8859_1));
		if (id.find()) {
			overwrite(piece, header, id.start(1), "0".repeat(id.group(1).length()).getBytes(StandardCharsets.US_ASCII));
		}
	}

	/** Leaves a damaged header as it is, and the empty block at the end. */
	private static void overwrite(byte[] piece, int header, int offset, byte[] value) {
		byte[] block = Arrays.copyOfRange(piece, header, header + TarHeaders.BLOCK);
		if (isIntact(block)) {
			System.arraycopy(value, 0, block, offset, value.length);
			Arrays.fill(block, TarConstants.CHKSUM_OFFSET, TarConstants.CHKSUM_OFFSET + TarConstants.CHKSUMLEN,
					(byte) ' ');
			TarUtils.formatCheckSumOctalBytes(TarUtils.computeCheckSum(block), block, TarConstants.CHKSUM_OFFSET,
					TarConstants.CHKSUMLEN);
			System.arraycopy(block, 0, piece, header, block.length);
		}
	}

	private static boolean isIntact(byte[] header) {
		try {
			return TarUtils.verifyCheckSum(header);
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

}
