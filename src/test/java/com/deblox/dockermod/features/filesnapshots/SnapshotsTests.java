package com.deblox.dockermod.features.filesnapshots;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.server.security.RoleRights;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.util.unit.DataSize;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Three nodes keep, repair and delete the blobs of a snapshot.
 */
class SnapshotsTests {

	private static final byte[] CONTENT = "the password".getBytes(StandardCharsets.UTF_8);

	private static final String CHUNK = Sha256.hex(CONTENT);

	private static final byte[] INDEX = JsonMapper.shared()
		.writeValueAsBytes(new Snapshot(List.of(TreeFile.of(CONTENT, CHUNK).entry()),
				List.of(new Snapshot.Chunk(CHUNK, CONTENT.length))));

	private static final SnapshotId ID = new SnapshotId("ann", "shop", Sha256.hex(INDEX));

	private final Set<String> up = new TreeSet<>(Set.of("a", "b", "c"));

	private final Cluster cluster = mock();

	private Clock clock = Clock.systemUTC();

	@TempDir
	Path folder;

	@BeforeEach
	void setUp() throws IOException {
		given(this.cluster.nodes())
			.willAnswer((call) -> this.up.stream().map((name) -> FakeCluster.node(name, NodeState.UP)).toList());
		given(this.cluster.execute(any())).willAnswer((call) -> {
			EngineRequest request = call.getArgument(0);
			String name = String.valueOf(request.node());
			return new SnapshotFilter(new RoleRights(), disk(name), node(name),
					new SnapshotProperties(100, DataSize.ofMegabytes(1)))
				.execute(request, mock());
		});
		node("a").store("ann",
				TarStream.ofBlobs("", List.of(CHUNK, ID.index()), (id) -> id.equals(CHUNK) ? CONTENT : INDEX));
	}

	private BlobStore disk(String name) {
		return new BlobStore(new NodeName(name), this.folder.resolve(name), this.clock);
	}

	private Snapshots node(String name) {
		return new Snapshots(disk(name), () -> this.cluster);
	}

	@Test
	void snapshotOutlastsOneHostAfterTheOther() {
		assertThat(node("a").secure(List.of(ID))).isTrue();
		this.up.remove("a");
		this.up.forEach((name) -> node(name).tidy(Set.of(ID)));
		assertThat(this.up).allSatisfy((name) -> assertThat(disk(name).read("ann", CHUNK)).isEqualTo(CONTENT));
	}

	@Test
	void replaceWhenFilesShareAChunkChangesOnlyThatFile() throws IOException {
		List<Snapshot.Entry> entries = List.of(new Snapshot.Entry("", Snapshot.Type.FOLDER, 0, 0, 0, 0, ""),
				file("/a", "the"), file("/b", " pass"), file("/c", "word"));
		byte[] index = JsonMapper.shared()
			.writeValueAsBytes(new Snapshot(entries, List.of(new Snapshot.Chunk(CHUNK, CONTENT.length))));
		node("a").store("ann", TarStream.ofBlobs("", List.of(Sha256.hex(index)), (id) -> index));
		String id = editor().replace(new SnapshotId("ann", "shop", Sha256.hex(index)), "/b",
				new ByteArrayInputStream(" last ".getBytes(StandardCharsets.UTF_8)));
		SnapshotId changed = new SnapshotId("ann", "shop", id);
		Snapshot read = node("c").index(changed);
		assertThat(read.entries()).endsWith(file("/a", "the"), file("/b", " last "), file("/c", "word"));
		assertThat(read.chunks())
			.map((chunk) -> new String(node("c").read(changed, chunk.id()), StandardCharsets.UTF_8))
			.containsExactly("the", " last ", "word");
	}

	@Test
	void createWhenTheFileExceedsTheLimitRefusesIt() {
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> editor().create("ann", new ByteArrayInputStream(new byte[200_000])))
			.withMessageContaining("The file is too large");
	}

	private SnapshotEditor editor() {
		return new SnapshotEditor(disk("b"), node("b"), new SnapshotProperties(100, DataSize.ofMegabytes(1)));
	}

	private static Snapshot.Entry file(String name, String text) {
		return new Snapshot.Entry(name, Snapshot.Type.FILE, 1, 2, 3, text.length(), Sha256.hex(text));
	}

	@Test
	void readWhenABlobIsDamagedTakesAnotherCopy() throws IOException {
		node("a").secure(List.of(ID));
		Files.writeString(disk("a").pathOf("ann", CHUNK), "damaged");
		assertThat(node("a").read(ID, CHUNK)).isEqualTo(CONTENT);
	}

	@Test
	void secureWhenNoOtherDiskTakesItFails() throws IOException {
		Files.createFile(this.folder.resolve("b"));
		Files.createFile(this.folder.resolve("c"));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> node("a").secure(List.of(ID)))
			.withMessageContaining("cannot keep the files");
	}

	@Test
	void tidyDeletesOnlyWhatNoDeployUsesOrIsAboutToUse() {
		node("a").tidy(Set.of());
		this.clock = Clock.offset(this.clock, Duration.ofDays(1));
		node("a").tidy(Set.of(ID));
		assertThat(disk("a").read("ann", CHUNK)).isEqualTo(CONTENT);
		node("a").tidy(Set.of());
		assertThat(disk("a").read("ann", CHUNK)).isNull();
	}

	@Test
	void tidyGoesOnAfterAnIndexThatIsNone() throws IOException {
		node("a").store("ben", TarStream.ofBlobs("", List.of("1"), (id) -> "null".getBytes(StandardCharsets.UTF_8)));
		this.clock = Clock.offset(this.clock, Duration.ofDays(1));
		node("a").tidy(Set.of(new SnapshotId("ben", "shop", Sha256.hex("null"))));
		assertThat(disk("a").read("ann", CHUNK)).isNull();
	}

	@Test
	void userNeitherSeesTheBlobsOfAnotherNorExceedsTheQuota() {
		assertThat(disk("a").missing("ben", List.of(CHUNK))).containsExactly(CHUNK);
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> node("a").send(new NodeName("b"), "put", "ben",
					TarStream.ofBlobs("", List.of("1", "2"), (id) -> new byte[600_000]), Deadline.untilCallerLeaves()))
			.withMessageContaining("at most 1 MB");
	}

	@Test
	void blobKeepsItsPlaceAndItsEncryption() {
		assertThat(this.folder.resolve("a").resolve(Sha256.hex("ann")).resolve(Sha256.hex("ann/" + CHUNK)))
			.hasBinaryContent(HexFormat.of().parseHex("d4a8e76ea7c0b48a1d6592a7"));
	}

}
