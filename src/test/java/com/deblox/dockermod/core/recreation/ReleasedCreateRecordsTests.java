package com.deblox.dockermod.core.recreation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.crypto.DirectDecrypter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A node recreates a container from the record that a release has stored or sent. */
class ReleasedCreateRecordsTests {

	private static final String ID = "c0ffee00".repeat(8);

	@Test
	void recordKeepsItsFileEncryptionAndFields(@TempDir Path folder) throws Exception {
		CreateRecords records = new CreateRecords(new DurableFile(folder), Released.SECRET);
		Path file = folder.resolve(ID);
		for (Sample sample : Released.samples("create-record")) {
			records.add(ID, JsonMapper.shared().readValue(sample.text("sent"), CreateRecord.class));
			String today = Files.readString(file);
			JWEObject sealed = JWEObject.parse(today.strip());
			sealed.decrypt(new DirectDecrypter(sample.bytes("key")));
			sample.assertKept("sent", sealed.getPayload().toString());
			sample.pin("written", () -> today);
			Files.writeString(file, sample.written());
			sample.read((text) -> Objects.requireNonNull(records.read(ID)));
		}
	}

}
