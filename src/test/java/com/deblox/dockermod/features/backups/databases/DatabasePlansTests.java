package com.deblox.dockermod.features.backups.databases;

import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link DatabasePlans}. */
class DatabasePlansTests {

	private static final NodeName NODE = new NodeName("a");

	private final SecretStore secrets = mock();

	private final Clock clock = mock();

	private final Fallbacks fallbacks = new Fallbacks(this.secrets, this.clock);

	private final ObjectNode container = (ObjectNode) JsonMapper.shared().readTree("""
			{"Id": "1", "Name": "/db", "Image": "sha256:1", "State": {"Running": true, "StartedAt": "first"},
			 "Config": {"WorkingDir": "/data", "Labels": {"com.docker.compose.project": "p"}},
			 "Mounts": [{"Type": "volume", "Name": "v", "Destination": "/data", "RW": true}]}""");

	private final List<JsonNode> execs = new ArrayList<>();

	private String printed = "";

	private int status;

	@BeforeEach
	void concealWord() {
		given(this.secrets.concealer(any(), any())).willReturn((text) -> text.replace("s3cret", "***"));
	}

	@Test
	void serverThatPassesItsProbeIsCopied() {
		runs("PG_MAJOR", "postgres");
		DatabasePlans plans = plan();
		assertThat(replacedBy(plans)).containsExactly("=volumes/v");
		assertThat(plans.notes()).isEmpty();
	}

	@Test
	void serverThatFailsItsProbeIsLeftToTheStop() {
		runs("PG_MAJOR", "postgres");
		this.status = 1;
		this.printed = "the role s3cret does not exist";
		DatabasePlans plans = plan();
		assertThat(plans.notes()).singleElement().asString().contains("db cannot be saved", "the role *** does not");
		assertThat(plans.copies()).isEmpty();
		assertThat(plans.running()).isEmpty();
		assertThat(plans.refused()).isEmpty();
	}

	@Test
	void failedCopyLeavesItsServerToTheStopUntilItsNextStartOrForHalfADay() {
		runs("PG_MAJOR", "postgres");
		this.fallbacks.add(new ContainerDetails(this.container), "It was killed");
		assertThat(plan().notes()).singleElement().asString().contains("It was killed");
		this.container.withObjectProperty("State").put("StartedAt", "second");
		assertThat(plan().copies()).hasSize(1);
		this.fallbacks.add(new ContainerDetails(this.container), "It was killed");
		given(this.clock.millis()).willReturn(Duration.ofHours(12).toMillis());
		assertThat(plan().copies()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "live", "stop" })
	void labelWins(String label) {
		runs("PG_MAJOR", "postgres");
		this.container.withObject("/Config/Labels").put(Labels.BACKUP, label);
		DatabasePlans plans = plan();
		assertThat(plans.copies()).isEmpty();
		assertThat(plans.running()).isEmpty();
		assertThat(this.execs).isEmpty();
	}

	@Test
	void labelledRedisThatFailsItsProbeIsAnError() {
		runs("A", "start.sh");
		this.container.withObject("/Config/Labels").put(Labels.BACKUP, "redis");
		this.status = 1;
		assertThat(plan().refused()).hasSize(1);
	}

	@Test
	void copyOfRedisReplacesOnlyItsOwnFilesAndNoEventShowsItsPassword() {
		runs("REDIS_VERSION", "redis-server", "--requirepass", "s3cret");
		this.printed = "dump.rdb\n..\n../other\nappendonlydir\n";
		assertThat(replacedBy(plan())).containsExactly("%volumes/v/dump.rdb", "%volumes/v/appendonlydir");
		assertThat(this.execs.getFirst().path("Env").toString()).contains("--requirepass s3cret");
		assertThat(this.execs.getFirst().path("Cmd").toString()).doesNotContain("s3cret");
	}

	@Test
	void serversOfRedisThatShareAFolderGetACopyEach() {
		runs("REDIS_VERSION", "redis-server");
		this.printed = "dump.rdb";
		String first = plan().copies().getFirst().source();
		this.container.put("Id", "2");
		assertThat(plan().copies().getFirst().source()).isNotEqualTo(first);
	}

	@Test
	void redisWithoutPersistenceKeepsRunningWithoutACopy() {
		runs("REDIS_VERSION", "redis-server");
		DatabasePlans plans = plan();
		assertThat(plans.copies()).isEmpty();
		assertThat(plans.running()).containsExactly("1");
	}

	@Test
	void mysqlIsDumpedOnlyInAProjectAndIfItsDataIsSaved() {
		runs("MYSQL_MAJOR", "mysqld");
		assertThat(plan().dumps()).isEmpty();
		this.container.withObject("/Mounts/0").put("Destination", "/var/lib/mysql");
		assertThat(plan().dumps()).singleElement()
			.satisfies((one) -> assertThat(one.dump().replaces()).containsExactly("volumes/v"));
		this.container.withObject("/Config/Labels").removeAll();
		assertThat(plan().notes()).singleElement().asString().contains("compose project");
	}

	private void runs(String variable, String... command) {
		ObjectNode config = this.container.withObjectProperty("Config");
		config.putArray("Env").add(variable + "=1").add("PGDATA=/data");
		List.of(command).forEach(config.putArray("Cmd")::add);
	}

	private DatabasePlans plan() {
		DataHost host = new DataHost(NODE, EngineClient.ofNode(this::answer, Duration.ofMinutes(1)), () -> {
		});
		DatabasePlans plans = new DatabasePlans(host, List.of(new MountReport("a", "db", "db",
				this.container.at("/Mounts/0/Destination").asString(), "volume", "v", "volumes/v", null, null)),
				List.of(), this.fallbacks);
		plans.add(new ContainerDetails(this.container));
		return plans;
	}

	private static List<String> replacedBy(DatabasePlans plans) {
		return plans.copies().stream().flatMap(DatabaseCopy::replaced).map(DumpPlan.Replaced::argument).toList();
	}

	private EngineResponse answer(EngineRequest request) {
		return switch (request.operation().name()) {
			case "POST /containers/{id}/exec" -> {
				this.execs.add(JsonMapper.shared().readTree(Objects.requireNonNull(request.body())));
				yield EngineResponse.json(NODE, Map.of("Id", "2"));
			}
			case "POST /exec/{id}/start" -> {
				byte[] text = this.printed.getBytes(StandardCharsets.UTF_8);
				ByteBuffer frame = ByteBuffer.allocate(8 + text.length).put((byte) ((this.status == 0) ? 1 : 2));
				yield new EngineResponse(NODE, 200, Map.of(),
						new ByteArrayInputStream(frame.position(4).putInt(text.length).put(text).array()), () -> {
						});
			}
			case "GET /exec/{id}/json" -> EngineResponse.json(NODE, Map.of("ExitCode", this.status));
			default -> EngineResponse.error(NODE, 404, "No such object");
		};
	}

}
