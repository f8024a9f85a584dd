package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.cluster.replication.SealedFile;
import com.deblox.dockermod.core.projects.ProjectId;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Which starts use up their time, and which records stay. */
class RunRecordsTests {

	private static final TestNode NODE = TestNode.start("a", null);

	private static final ProjectId SHOP = new ProjectId("shop", "ann", "a");

	private static final RunRecord.Cause DUE = new RunRecord.Cause("schedule", 1, 60_000, 0);

	private final DurableMap<RunRecord> map = new DurableMap<>(NODE.hazelcast, NODE.handlers,
			UUID.randomUUID().toString(), new SealedFile(new DurableFile(null), TestMembers.SECRET), RunRecord.class,
			new NodeName("a"), Clock.systemUTC());

	private final RunRecords records = new RunRecords(this.map, (project) -> true, Clock.systemUTC());

	@AfterAll
	static void stop() {
		NODE.close();
	}

	private void failStart(ErrorCode code, Consumer<String> before) {
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.records.start(SHOP, "report", DUE, SHOP.home(), (name) -> {
				before.accept(name);
				throw new EngineException(code, null, "no answer");
			}));
	}

	@ParameterizedTest
	@CsvSource({ "false, TIMEOUT, 59999", "true, ENGINE_DOWN, 59999", "true, TIMEOUT, 60000",
			"true, NODE_LEFT, 60000" })
	void startThatFailsIsSpentOnlyIfItMayHaveRun(boolean isHandedOver, ErrorCode code, long done) {
		failStart(code, (name) -> {
			if (isHandedOver) {
				this.records.spend(SHOP, name);
			}
		});
		assertThat(this.records.of(SHOP)).map((run) -> run.state() + " " + run.cause().due())
			.containsExactly("FAILED " + done);
		assertThat(this.records.isSpent(SHOP, "report", DUE)).isEqualTo(done == DUE.due());
	}

	@Test
	void recordOfAHostThatHasStartedTheRunWinsEvenIfItComesLate() {
		List<RunRecord> seen = new ArrayList<>();
		failStart(ErrorCode.NODE_LOST, (name) -> {
			this.records.spend(SHOP, name);
			seen.addAll(this.records.of(SHOP));
		});
		this.records.startOn(seen.getFirst(), new NodeName("b"), "id");
		assertThat(this.records.of(SHOP)).map(RunRecord::cause).containsExactly(DUE);
	}

	@Test
	void eachChangeOutranksOnlyTheRecordThatItHasSeen() {
		String name = this.records.start(SHOP, "report", DUE, SHOP.home(), Function.identity());
		long began = stored().changed();
		this.records.spend(SHOP, name);
		assertThat(stored().changed()).isEqualTo(began + 1);
		this.records.startOn(stored(), new NodeName("b"), "id");
		assertThat(stored().changed()).isEqualTo(began + 3);
		this.records.end(stored(), RunRecord.State.SUCCEEDED, 0, "");
		assertThat(stored().changed()).isEqualTo(began + 4);
		this.records.forget(SHOP.projectName());
		assertThat(stored().changed()).isEqualTo(began + 6);
	}

	private RunRecord stored() {
		return this.map.copy().all().firstEntry().getValue();
	}

	@Test
	void repeatedAttemptsPushOutNoOtherRecord() {
		this.records.omit(SHOP, "report", DUE, SHOP.home(), RunRecord.State.SKIPPED, "");
		for (int i = 0; i < 12; i++) {
			failStart(ErrorCode.ENGINE_DOWN, (name) -> this.map.restore());
		}
		this.map.restore();
		assertThat(this.map.copy().all().values()).map(RunRecord::state)
			.containsExactlyInAnyOrder(RunRecord.State.SKIPPED, RunRecord.State.FAILED);
	}

	@Test
	@Slow
	void userWithManyJobsKeepsFewerRunsAndStartsMore() {
		for (int i = 0; i < 1000; i++) {
			this.records.omit(SHOP, "job" + i % 100, DUE, SHOP.home(), RunRecord.State.SKIPPED, "");
		}
		for (String service : List.of("job1", "another")) {
			String name = this.records.start(SHOP, service, DUE, SHOP.home(), Function.identity());
			assertThat(this.records.findStarting(SHOP, name)).isPresent();
		}
		this.map.restore();
		assertThat(this.records.of(SHOP, "job2")).hasSize(9);
	}

}
