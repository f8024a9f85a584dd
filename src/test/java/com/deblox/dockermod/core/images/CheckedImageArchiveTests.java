package com.deblox.dockermod.core.images;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;
import java.util.Set;

import com.deblox.dockermod.base.client.DaemonSamples;
import com.deblox.dockermod.base.docker.TarHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

class CheckedImageArchiveTests {

	private final byte[] whole = DaemonSamples.bytes("save-29-containerd.tar.gz");

	@ParameterizedTest
	@ValueSource(strings = { "save-29-classic.tar.gz", "save-29-containerd.tar.gz" })
	void readWhenTheImageIsWholeReturnsTheSameBytes(String sample) {
		byte[] saved = DaemonSamples.bytes(sample);
		assertThat(new CheckedImageArchive(new ByteArrayInputStream(saved))).hasBinaryContent(saved);
	}

	@Test
	void readWhenTheDaemonHasSavedOnlyTheManifestFails() {
		assertFlaw(DaemonSamples.bytes("save-29-partial.tar.gz"), "lacks 1 of its 1 layers");
	}

	@Test
	void readWhenALayerIsLeftOutFailsUnlessTheReceiverHasIt() throws IOException {
		String layer = DaemonSamples.image("29-built").at("/RootFS/Layers/0").asString();
		byte[] rest = new ImageArchive(new ByteArrayInputStream(this.whole), Set.of(PushedBlobs.digits(layer)))
			.readAllBytes();
		assertFlaw(rest, "lacks 1 of its 1 layers");
		assertThat(new CheckedImageArchive(new ByteArrayInputStream(rest), (position) -> position == 0))
			.hasBinaryContent(rest);
	}

	@Test
	void readWhenALayerHasChangedFails() {
		this.whole[new String(this.whole, StandardCharsets.ISO_8859_1).indexOf("hello")] = 'j';
		assertFlaw(this.whole, "has a file that does not match its digest");
	}

	@Test
	void readWhenTheArchiveEndsEarlyFails() {
		new Random(1).ints(200, 0, this.whole.length - TarHeaders.END)
			.forEach((length) -> assertFlaw(Arrays.copyOf(this.whole, length), "is cut off"));
		assertFlaw(new byte[TarHeaders.END], "has no manifest");
	}

	private static void assertFlaw(byte[] saved, String flaw) {
		CheckedImageArchive archive = new CheckedImageArchive(new ByteArrayInputStream(saved));
		assertThatIOException().isThrownBy(archive::readAllBytes);
		assertThat(archive.flaw()).isEqualTo("the saved image " + flaw);
	}

}
