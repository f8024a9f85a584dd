package com.deblox.dockermod.base.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarConstants;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Any bytes pass a check unchanged or are called damaged, and the checksums of an archive
 * do not depend on the pieces in which it arrives.
 */
class BackupChecksumsFuzzTarget extends FuzzTarget {

	@Override
	protected boolean check(byte[] input) throws IOException {
		// a header has a checksum, which few mutations would keep
		TarArchiveEntry extension = new TarArchiveEntry("extension", TarConstants.LF_PAX_EXTENDED_HEADER_LC);
		extension.setSize(input.length);
		ByteArrayOutputStream archive = new ByteArrayOutputStream();
		archive.writeBytes(TarHeaders.format(extension));
		archive.writeBytes(Arrays.copyOf(input, input.length + TarHeaders.padding(extension)));
		archive.writeBytes(CheckedBackupTests.backup(List.of("volumes/a")));
		return checkArchive(input) || checkArchive(archive.toByteArray());
	}

	private static boolean checkArchive(byte[] input) {
		CheckedBackup checked = new CheckedBackup(new ByteArrayInputStream(input));
		try {
			assertThat(checked.readAllBytes()).isEqualTo(input);
		}
		catch (IOException ex) {
			assertThat(checked.damage()).isNotNull();
		}
		List<String> whole = scan(input, input.length);
		assertThat(scan(input, 100)).isEqualTo(whole);
		return whole.stream().anyMatch((line) -> line.startsWith("file "));
	}

	private static List<String> scan(byte[] input, int piece) {
		TarScanner scanner = new TarScanner();
		List<String> found = new ArrayList<>();
		try {
			for (int at = 0; at < input.length;) {
				at += scanner.take(input, at, Math.min(piece, input.length - at),
						(name, checksum, content) -> found.add("file " + name + " " + checksum));
			}
		}
		catch (IOException ex) {
			found.add(String.valueOf(ex.getMessage()));
		}
		return found;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("11 size=20\n", "9 path=a\n", "21 GNU.sparse.name=b\n", "");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("10 size=9\n", "11 size=-1\n", "9 path=a\n", "0 ", "-1 ", "checksums/", "\0");
	}

	@Override
	protected int mutations() {
		return 1000;
	}

}
