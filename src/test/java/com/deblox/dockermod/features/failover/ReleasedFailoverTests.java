package com.deblox.dockermod.features.failover;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Objects;
import java.util.zip.InflaterInputStream;

import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The released records, labels and messages of failover. */
class ReleasedFailoverTests {

	@Test
	void recordsKeepTheirFields() throws IOException {
		Released.assertRecord("failover-copy", CopyRecord.class);
		Released.assertRecord("failover-order", Rescheduler.Order.class);
		Released.assertRecord("leftover", Leftover.class);
	}

	@Test
	void waitsAreLineagesWithReasons() throws IOException {
		for (Sample sample : Released.samples("failover-waits")) {
			PendingReasons pending = new PendingReasons();
			pending.note(JsonMapper.shared().readValue(sample.text("copy"), CopyRecord.class), "the-reason");
			sample.assertWritten(JsonMapper.shared().writeValueAsString(pending.all()));
		}
	}

	@Test
	void labelsKeepTheirFormat() throws IOException {
		Released.assertLabels("failover-labels",
				(spec) -> Objects.requireNonNull(FailoverLabel.of(spec.path("Labels"))), FailoverLabel::write);
	}

	@Test
	void packedPartsKeepTheirFormat() throws IOException {
		assertPacked("failover-spec", PortableSpec.class);
		assertPacked("failover-files", InitialFiles.class);
	}

	private static <T> void assertPacked(String format, Class<T> type) throws IOException {
		for (Sample sample : Released.samples(format)) {
			sample.pin("written",
					() -> RecordCompression.pack(JsonMapper.shared().readValue(sample.text("unpacked"), type)));
			T value = sample.read((text) -> RecordCompression.unpack(text, type));
			try (InputStream today = new InflaterInputStream(
					new ByteArrayInputStream(Base64.getDecoder().decode(RecordCompression.pack(value))))) {
				sample.assertKept("unpacked", new String(today.readAllBytes(), StandardCharsets.UTF_8));
			}
		}
	}

}
