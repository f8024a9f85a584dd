package com.deblox.dockermod.base.archive;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Any bytes can end a stream, and no content of a volume passes for the manifest. A bar
 * in the input stands for the zeros up to the next block.
 */
class BackupTrailerFuzzTarget extends FuzzTarget {

	private static final String MANIFEST = "{\"real\":true}";

	@Override
	protected boolean check(byte[] input) throws IOException {
		ByteArrayOutputStream blocks = new ByteArrayOutputStream();
		for (byte each : input) {
			blocks.writeBytes((each == '|') ? new byte[TarHeaders.BLOCK - blocks.size() % TarHeaders.BLOCK]
					: new byte[] { each });
		}
		byte[] stream = blocks.toByteArray();
		BackupTrailer.Parts parts = partsOf(stream);
		assertThat(parts.data()).isEqualTo(Arrays.copyOf(stream, parts.data().length));
		assertThat(parts.data().length % TarHeaders.BLOCK).isZero();
		checkAsContent(stream);
		return parts.manifest() != null;
	}

	private static void checkAsContent(byte[] content) throws IOException {
		TarArchiveEntry file = TarHeaders.file("volumes/data/file", content.length, 0, 0, 0, 0);
		ByteArrayOutputStream backup = new ByteArrayOutputStream();
		backup.writeBytes(TarHeaders.of(file));
		backup.writeBytes(Arrays.copyOf(content, content.length + TarHeaders.padding(file)));
		byte[] data = backup.toByteArray();
		TarArchiveEntry manifest = TarHeaders.file(BackupManifest.FILE, MANIFEST.length(), 0, 0, 0, 0);
		// as in the archives of hosts, it gets an extended header
		manifest.setLastAccessTime(manifest.getLastModifiedTime());
		TarHeaders.archive(manifest, new ByteArrayInputStream(MANIFEST.getBytes(StandardCharsets.UTF_8)))
			.transferTo(backup);
		BackupTrailer.Parts parts = partsOf(backup.toByteArray());
		assertThat(parts.data()).isEqualTo(data);
		assertThat(String.valueOf(parts.manifest())).isEqualTo(MANIFEST);
		assertThat(parts.note()).isNull();
	}

	/** The trailer keeps only the end of a long stream, so this adds the start. */
	private static BackupTrailer.Parts partsOf(byte[] bytes) {
		BackupTrailer trailer = new BackupTrailer();
		InputStream stream = new ByteArrayInputStream(bytes);
		ByteArrayOutputStream data = new ByteArrayOutputStream();
		while (trailer.readFrom(stream).length > 0) {
			data.writeBytes(trailer.takeOlder());
		}
		BackupTrailer.Parts parts = trailer.parts();
		data.writeBytes(parts.data());
		return new BackupTrailer.Parts(data.toByteArray(), parts.manifest(), parts.note());
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("file|content|manifest.json|{\"volumes\":[]}|||",
				"a long name of a file|manifest.json|{}||||\nDockerMod: db does not run\n",
				"./PaxHeaders/manifest.json" + "\0".repeat(130) + "x|11 mtime=1\n|manifest.json|{}|||");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("|", "manifest.json|", "{}|", "\nDockerMod: ", "\n", "\0");
	}

	@Override
	protected int mutations() {
		return 1000;
	}

}
