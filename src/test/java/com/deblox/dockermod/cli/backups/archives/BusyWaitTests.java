package com.deblox.dockermod.cli.backups.archives;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.output.LinePrinter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/** A job runs in the project shop. */
class BusyWaitTests {

	private static final BackupSubject SHOP = new BackupSubject("project", "shop", "", "");

	private final List<BackupSubject> running = new ArrayList<>(List.of(SHOP));

	private final List<String> disturbed = new ArrayList<>(List.of("shop-report-run-1"));

	private final List<BackupSubject> saved = new ArrayList<>();

	private final Clock clock = mock();

	private final LinePrinter out = mock();

	private final BusyWait busy = new BusyWait(() -> JsonMapper.shared().valueToTree(Map.of("withRuns", this.running)),
			(order) -> JsonMapper.shared().valueToTree(Map.of("disturbedRuns", this.disturbed)), this.saved::add,
			this.saved::contains, this.clock, new BackupOutput(this.out, this.out));

	@Test
	void attemptWhenBackupStopsNothingDoesNotWait() {
		this.disturbed.clear();
		this.busy.attempt(SHOP);
		assertThat(this.saved).containsExactly(SHOP);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void finishSavesAfterTheRunOrAtTheLimit(boolean ends) {
		this.busy.attempt(SHOP);
		assertThat(this.saved).isEmpty();
		then(this.out).should().printNow(contains("30 minutes for the end of shop-report-run-1"));
		this.running.removeIf((one) -> ends);
		given(this.clock.instant()).willReturn(Instant.EPOCH, Instant.ofEpochSecond(ends ? 0 : 1800));
		this.busy.finish();
		assertThat(this.saved).containsExactly(SHOP);
	}

}
