package com.deblox.dockermod.cluster.replication;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.InflaterInputStream;

import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.ValueBytes;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.serialization.SerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import com.hazelcast.spi.impl.SerializationServiceSupport;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.crypto.DirectDecrypter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;
import static org.mockito.Mockito.withSettings;

/** The released formats of a shard's changes, and of the files of durable maps. */
class ReleasedReplicationTests {

	@Test
	void changesKeepTheirBytes() throws IOException {
		HazelcastInstance member = mock(withSettings().extraInterfaces(SerializationServiceSupport.class));
		SerializationService service = new DefaultSerializationServiceBuilder().build();
		when(((SerializationServiceSupport) member).getSerializationService()).thenReturn(service);
		ShardCodec<String> codec = new ShardCodec<>(new ValueBytes(member));
		for (Sample sample : Released.samples("shard-changes")) {
			List<EntryChange<String>> changes = sample.read((text) -> codec.decode(sample.bytes("written")));
			byte[] today = codec.encode(changes);
			sample.pin("written", () -> today);
			assertThat(inflated(today)).as(sample.origin()).isEqualTo(inflated(sample.bytes("written")));
		}
	}

	/** The compressed bytes depend on the machine's zlib. */
	private static byte[] inflated(byte[] changes) throws IOException {
		InputStream rest = new ByteArrayInputStream(changes, 1, changes.length);
		return ((changes[0] == 1) ? new InflaterInputStream(rest) : rest).readAllBytes();
	}

	@Test
	void sealedFileKeepsItsEncryptionWithAndWithoutSecret(@TempDir Path folder) throws Exception {
		for (Sample sample : Released.samples("sealed-file")) {
			Path path = Files.writeString(Files.createTempFile(folder, "map", ""), sample.written());
			boolean hasSecret = sample.json().required("secret").asBoolean();
			if (!hasSecret) {
				Files.write(Path.of(path + ".key"), sample.bytes("key"));
			}
			SealedFile file = new SealedFile(new DurableFile(path),
					hasSecret ? Released.SECRET : new ClusterSecret(null));
			String entry = sample.read((text) -> file.read()).getFirst();
			assertThat(file.write(Map.of(sample.text("name"), entry))).isTrue();
			sample.pin("written", () -> Files.readString(path));
			String[] line = Files.readString(path).strip().split(" ", 2);
			assertThat(sample.written()).startsWith(line[0] + " ");
			JWEObject today = JWEObject.parse(line[1]);
			today.decrypt(new DirectDecrypter(sample.bytes("key")));
			assertThat(today.getPayload()).hasToString(entry);
		}
	}

}
