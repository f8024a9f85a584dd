package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for the time and the rights of {@link AutomaticUpdates}.
 */
class AutomaticUpdatesTests {

	@ParameterizedTest
	@CsvSource({ "04:00, 0 00 04 * * *", "9:05, 0 05 9 * * *", "0 0 4 * * SUN, 0 0 4 * * SUN", "never," })
	void timeIsATimeOfDayOrACronExpression(String time, @Nullable String cron) {
		assertThat(new UpdateProperties(time).cron()).isEqualTo(cron);
	}

	/** The values include 1410, because YAML reads an unquoted 23:30 as that number. */
	@ParameterizedTest
	@ValueSource(strings = { "1410", "24:00", "4:60", "", "0 4 * * *" })
	void timeThatIsWrongIsRefused(String time) {
		assertThatExceptionOfType(WrongSettingException.class).isThrownBy(() -> new UpdateProperties(time))
			.withMessageContaining("quotes");
	}

	@Test
	void startWhenTheUpdateOfOneOwnerWaitsUpdatesTheOthersInEachRound() {
		CompletableFuture<NodeResponse> healthy = new CompletableFuture<>();
		NodeResponse done = NodeResponse.Answered.of(new FakeEngine("node1").answer(200, "{}"));
		List<String> updated = new CopyOnWriteArrayList<>();
		ContainerUpdater updater = mock();
		given(updater.plan(any(), any(), any(), any(), any())).willAnswer((call) -> {
			UpdateTarget target = call.<List<UpdateTarget>>getArgument(0).getFirst();
			UpdatePlan plan = mock();
			given(plan.steps()).willReturn(List.of(new UpdateStep(target, UpdateStep.Kind.UPDATE, () -> {
				updated.add(target.name());
				return target.name().equals("ada") ? healthy.join() : done;
			})));
			return plan;
		});
		ContainerIndex index = mock();
		List<UpdateTarget> outdated = List.of(containerOf("ada", index), containerOf("bob", index));
		try (AutomaticUpdates updates = new AutomaticUpdates(mock(), mock(), updater, mock(), index, List::of,
				mock())) {
			await().untilAsserted(() -> {
				updates.start(outdated, "round");
				assertThat(updated).filteredOn("bob"::equals).hasSizeGreaterThan(1);
				assertThat(updated).containsOnlyOnce("ada");
			});
		}
		finally {
			healthy.complete(done);
		}
	}

	private static UpdateTarget containerOf(String owner, ContainerIndex index) {
		UpdateTarget target = new UpdateTarget(new NodeName("node1"), owner, owner, "shop", "sha256:1", owner, "");
		ContainerEntry entry = mock();
		given(entry.owner()).willReturn(owner);
		given(index.on(target.node(), target.id())).willReturn(entry);
		return target;
	}

	@ParameterizedTest
	@CsvSource({ ", node", "alice, user/alice/dev", "root, user/root/", "@ops, user/@ops/ops" })
	void callerHasOnlyTheRightsOfTheOwner(@Nullable String owner, String caller) {
		List<Caller> people = Stream.of("user/alice/dev", "viewer/alice/ops", "user/bob/ops", "root")
			.map(Caller::parse)
			.toList();
		assertThat(AutomaticUpdates.callerFor(owner, people).toText()).isEqualTo(caller);
	}

}
