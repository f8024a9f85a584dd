package com.deblox.dockermod.core.recreation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.DaemonSamples;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.server.security.ClusterSecret;
import com.deblox.dockermod.server.security.SecurityFixtures;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RecordFilter}, {@link CreateRecords} and {@link RecordMaintenance}.
 */
class RecordFilterTests {

	private static final String OLD_SECRET = "the former secret of the cluster, long enough";

	private static final String NEW_SECRET = "the newer secret of the cluster, long enough";

	private final RecreationDaemon daemon = new RecreationDaemon();

	@TempDir
	Path state;

	@Test
	void recordOutlastsTheNodeAndShowsNoSecret() throws IOException {
		String id = create(open(OLD_SECRET), "PASSWORD=swordfish");
		assertThat(open(OLD_SECRET).read(id)).extracting((record) -> record.spec().at("/Env/0").asString())
			.isEqualTo("PASSWORD=swordfish");
		String[] parts = Files.readString(folder().resolve(id)).strip().split("\\.", -1);
		assertThat(parts).hasSize(5)
			.noneMatch((part) -> new String(Base64.getUrlDecoder().decode(part), StandardCharsets.ISO_8859_1)
				.contains("swordfish"));
	}

	@Test
	void recordFollowsANewSecret() throws IOException {
		String id = create(open(OLD_SECRET), "A=1");
		assertThat(open(NEW_SECRET).read(id)).isNull();
		ClusterSecret both = SecurityFixtures
			.secretOf(Files.writeString(this.state.resolve("secret"), NEW_SECRET + "\n" + OLD_SECRET));
		new CreateRecords(new DurableFile(folder()), both).reseal();
		assertThat(open(NEW_SECRET).read(id)).isNotNull();
	}

	@Test
	void createWhenTheRecordIsTooLargeSucceedsWithoutIt() throws IOException {
		CreateRecords records = open(OLD_SECRET);
		String id = create(records, "A=" + "x".repeat(RecordFilter.LONGEST_SPEC));
		assertThat(records.ids()).isEmpty();
		EngineClient client = containers(records);
		assertThat(new ContainerBuilder(client).describe(client.inspect(id)).spec().path("Env")).hasSize(1);
	}

	@Test
	void createWhenTheDiskFailsSucceedsAndKeepsTheRecordInMemory() throws IOException {
		Files.writeString(folder(), "no folder");
		CreateRecords records = open(OLD_SECRET);
		String id = create(records, "A=1");
		assertThat(containers(records).find(id)).isNotNull();
		assertThat(records.read(id)).extracting((record) -> record.spec().at("/Env/0").asString()).isEqualTo("A=1");
	}

	@Test
	void damagedRecordCountsAsNone() throws IOException {
		CreateRecords records = open(OLD_SECRET);
		String id = create(records, "A=1");
		String whole = Files.readString(folder().resolve(id));
		Files.writeString(folder().resolve(id), whole.substring(0, whole.length() / 2));
		assertThat(open(OLD_SECRET).read(id)).isNull();
	}

	@Test
	void inspectShowsTheNameOfAnImageThatTheDaemonKnowsByItsId() throws IOException {
		EngineClient client = containers(open(OLD_SECRET));
		String id = client.create("web", spec("A=1").put("Image", "sha256:1"));
		assertThat(new ContainerBuilder(client).complete(id, CreateRecord.of(spec("B=2"), null), CopiedFiles.NONE))
			.isTrue();
		CreateRecords reopened = open(OLD_SECRET);
		assertThat(containers(reopened).inspect("web").imageName()).isEqualTo("shop:1");
		assertThat(reopened.read(id)).extracting((record) -> record.spec().at("/Env/0").asString()).isEqualTo("A=1");
	}

	@Test
	void inspectWhenTheDaemonSortsItsKeysShowsTheNameOfTheImage() throws IOException {
		byte[] inspected = DaemonSamples.bytes("container-29.json");
		String id = DockerFormat.readLeniently(inspected).path("Id").asString();
		CreateRecords records = open(OLD_SECRET);
		records.add(id, CreateRecord.of(spec("A=1").put("Image", "sha256:1"), null));
		records.change(id, (record) -> record.withImage("shop:named", record.doubts()));
		NodeName self = new NodeName("node1");
		Engine engine = new RecordFilter(self, records, (changed) -> {
		}).before((request) -> EngineResponse.of(self, 200, Map.of(), inspected));
		assertThat(new EngineClient(engine, RequestContext.ofNode()).inspect(id).imageName()).isEqualTo("shop:named");
	}

	@Test
	void sweepRemovesOnlyTheRecordsOfRemovedContainers() throws IOException {
		CreateRecords records = open(OLD_SECRET);
		containers(records).remove(create(records, "A=1"));
		String id = create(records, "A=2");
		try (RecordMaintenance maintenance = new RecordMaintenance(records, this.daemon)) {
			maintenance.sweep();
		}
		assertThat(records.ids()).containsExactly(id);
	}

	/** Disks have this text, so it must open in each later version. */
	@Test
	void recordKeepsItsFormat() {
		String stored = """
				{"spec":{"Image":"sha256:1"},"image":"shop:1","platform":"linux/arm64","doubts":{"User":"www"},\
				"files":{"archives":{"/key":"dGFy"},"paths":["/large"],"partial":false},"uploaded":true}""";
		CreateRecord record = JsonMapper.shared().readValue(stored, CreateRecord.class);
		assertThat(JsonMapper.shared().readTree(JsonMapper.shared().writeValueAsString(record)))
			.isEqualTo(JsonMapper.shared().readTree(stored));
	}

	private String create(CreateRecords records, String variable) {
		return containers(records).create("web", spec(variable));
	}

	private static ObjectNode spec(String variable) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().put("Image", "shop:1");
		spec.putArray("Env").add(variable);
		spec.putObject("HostConfig");
		return spec;
	}

	private EngineClient containers(CreateRecords records) {
		return new EngineClient(
				new RecordFilter(new NodeName("a"), records, (id) -> records.flush(List.of(id))).before(this.daemon),
				RequestContext.ofNode());
	}

	private Path folder() {
		return this.state.resolve("containers");
	}

	private CreateRecords open(String secret) {
		return new CreateRecords(new DurableFile(folder()), new ClusterSecret(secret));
	}

}
