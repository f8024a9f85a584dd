package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.features.failover.FailoverPolicy.Answer;
import com.deblox.dockermod.features.failover.FailoverPolicy.Loss;
import com.deblox.dockermod.features.failover.FailoverPolicy.Side;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class FailoverPolicyTests {

	private static final long DAY = Duration.ofDays(1).toMillis();

	private final FailoverPolicy failoverPolicy = new FailoverPolicy(new NodeName("b"), 0);

	@ParameterizedTest
	@CsvSource(textBlock = """
			AVAILABLE, NONE, SUDDEN,  MAJORITY, 0, 6
			AVAILABLE, HOST, SUDDEN,  MAJORITY, 0, 60
			AVAILABLE, NONE, SUDDEN,  MINORITY, 0, 60
			AVAILABLE, NONE, PLANNED, MAJORITY, 0, 120
			AVAILABLE, HOST, PLANNED, MINORITY, 0, 120
			AVAILABLE, NONE, SUDDEN,  MAJORITY, 2, 6
			AVAILABLE, NONE, SUDDEN,  MAJORITY, 3, 30
			AVAILABLE, NONE, SUDDEN,  MAJORITY, 4, 60
			AVAILABLE, NONE, PLANNED, MAJORITY, 6, 240
			EXCLUSIVE, NONE, SUDDEN,  MAJORITY, 3, 30
			EXCLUSIVE, NONE, PLANNED, MAJORITY, 0, 120
			""")
	void judgeWaitsForThePromisedSeconds(ReschedulePolicy policy, Answer answer, Loss loss, Side side, int moves,
			long seconds) {
		this.failoverPolicy.note(answer, 0);
		FailoverPolicy.Verdict early = this.failoverPolicy.judge(policy, moves, loss, side, seconds * 1000 - 1);
		assertThat(early.isDue()).isFalse();
		assertThat(early.reason()).contains(seconds + " s");
		assertThat(this.failoverPolicy.judge(policy, moves, loss, side, seconds * 1000).isDue()).isTrue();
	}

	@Test
	void judgeWhenTheNodeAnswersOrThisOneIsCutOffIsNeverDue() {
		this.failoverPolicy.note(Answer.NODE, 0);
		assertThat(isDue(Side.MAJORITY, DAY)).isFalse();
		this.failoverPolicy.note(Answer.NONE, 0);
		assertThat(isDue(Side.APART, DAY)).isFalse();
	}

	@Test
	void judgeLeavesTheStrongPromiseToTheLease() {
		this.failoverPolicy.note(Answer.HOST, 0);
		assertThat(this.failoverPolicy.judge(ReschedulePolicy.EXCLUSIVE, 0, Loss.SUDDEN, Side.MINORITY, 0).isDue())
			.isTrue();
	}

	@Test
	void judgeWhenNodeIsUnregisteredEndsEachWait() {
		assertThat(this.failoverPolicy.judge(ReschedulePolicy.AVAILABLE, 9, Loss.UNREGISTERED, Side.MINORITY, 0))
			.isEqualTo(new FailoverPolicy.Verdict(true, "b was unregistered"));
	}

	@Test
	void noteBeginsTheWaitAnewOnlyAfterAChange() {
		this.failoverPolicy.note(Answer.NONE, 0);
		this.failoverPolicy.note(Answer.HOST, 5_000);
		this.failoverPolicy.note(Answer.NONE, 7_000);
		this.failoverPolicy.note(Answer.NONE, 12_000);
		assertThat(isDue(Side.MAJORITY, 12_999)).isFalse();
		assertThat(isDue(Side.MAJORITY, 13_000)).isTrue();
	}

	@Test
	void recentMovesAreTheUnplannedOnesOfTenMinutes() {
		assertThat(FailoverPolicy.recentMoves(
				List.of(new Relocation("a", "b", DAY - 600_000, "", false),
						new Relocation("b", "c", DAY - 599_999, "", false), new Relocation("c", "a", DAY, "", true)),
				DAY))
			.isOne();
	}

	private boolean isDue(Side side, long now) {
		return this.failoverPolicy.judge(ReschedulePolicy.AVAILABLE, 0, Loss.SUDDEN, side, now).isDue();
	}

}
