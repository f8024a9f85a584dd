package com.deblox.dockermod.cluster.replication;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.history.DeployHistory;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Which changes of the stores get the present time, and which only a millisecond more
 * than the value before. These times decide between the sides of a split.
 */
class WriteTimesTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "a");

	private static final ProjectLayout LAYOUT = ProjectLayout.of("/srv");

	@Test
	void filesAreNewAndTheirConfirmationAndRollbackAreNot() {
		MemoryMap<StoredProject> files = new MemoryMap<>();
		Map<String, String> texts = Map.of("a", "new");
		new ProjectStore(files.map, at(files, 100)).put(SHOP, LAYOUT, texts, Map.of("a", "old"), List.of(), null,
				Caller.TOKEN);
		assertThat(files.time()).isEqualTo(100);
		ProjectStore later = new ProjectStore(files.map, at(files, 200));
		later.confirm(SHOP, texts, List.of());
		assertThat(files.time()).isEqualTo(101);
		later.revert(SHOP, texts, null);
		assertThat(files.time()).isEqualTo(102);
		later.put(SHOP, LAYOUT, texts, Caller.TOKEN);
		assertThat(files.time()).isEqualTo(200);
	}

	@Test
	void deployIsNewAndItsSettlementIsNot() {
		MemoryMap<Deploy> deploys = new MemoryMap<>();
		Deploy deploy = Deploy.running(SHOP, 1, 1, "ann", null, LAYOUT);
		new DeployHistory(deploys.map, at(deploys, 100)).amend(deploy);
		assertThat(deploys.time()).isEqualTo(100);
		DeployHistory later = new DeployHistory(deploys.map, at(deploys, 200));
		later.amend(deploy.failed());
		assertThat(deploys.time()).isEqualTo(101);
		later.record(deploy);
		assertThat(deploys.time()).isEqualTo(200);
		new DeployHistory(deploys.map, at(deploys, 50)).put(deploy.forgotten());
		assertThat(deploys.time()).as("with a slow clock").isBetween(201L, 202L);
	}

	@Test
	void decisionOnALostPartOutranksAnObservationOfTheSameMoment() {
		MemoryMap<LostPart> lost = new MemoryMap<>();
		LostParts parts = new LostParts(lost.map, mock(), mock(), mock(), at(lost, 100));
		parts.add(new LostPart("a", "daemon", "", "shop", 7, true, List.of(), List.of(), List.of(), List.of(),
				LostPart.State.AWAITED, List.of(), 0));
		assertThat(lost.time()).isEqualTo(100);
		parts.giveUp(SHOP.projectName());
		assertThat(lost.time()).isEqualTo(102);
		LostPart seen = parts.all().toList().getFirst();
		new LostParts(lost.map, mock(), mock(), mock(), at(lost, 200)).observe(seen, seen.in(LostPart.State.RETURNED));
		assertThat(lost.time()).isEqualTo(103);
	}

	private static Clock at(MemoryMap<?> map, long time) {
		Clock clock = Clock.fixed(Instant.ofEpochMilli(time), ZoneOffset.UTC);
		map.clock = clock;
		return clock;
	}

}
