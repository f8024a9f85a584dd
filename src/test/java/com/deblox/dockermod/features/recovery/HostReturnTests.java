package com.deblox.dockermod.features.recovery;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.TrackingStatus;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.core.projects.StoredProjects;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.then;
import static org.mockito.Mockito.mock;

/** The home c returns after a refused deploy has given its stored files to a. */
class HostReturnTests {

	private static final ProjectId AT_HEIR = ProjectId.at(LossScene.SHOP, LossScene.A);

	private final LossScene scene = new LossScene();

	private final ProjectCatalog catalog = mock();

	private final Clock clock = mock();

	private final IdentityGuard identity = mock();

	private final PartRetirement retirement = mock();

	private final HostReturn hostReturn = new HostReturn(this.scene.parts,
			new HostInventory(this.scene.directory, this.scene.index, this.scene.resources, this.catalog, mock()),
			this.retirement, new RecordsHome(this.scene.directory, this.scene.stored, this.scene.index,
					this.scene.parts, this.scene.nodes),
			this.scene.holds, this.identity, this.clock);

	@BeforeEach
	void bringBack() {
		FakeEngine daemon = new FakeEngine("c");
		daemon.answers(200, "{}");
		given(this.scene.nodes.self()).willReturn(LossScene.C);
		given(this.identity.isServing()).willReturn(true);
		given(this.retirement.hosts()).willReturn(new DataHosts(this.scene.nodes, (node) -> daemon));
		given(this.retirement.retire(any())).will((call) -> call.getArgument(0));
		this.scene.unregister();
		given(this.scene.stored.select(any())).will((call) -> Stream
			.of(new StoredProjects.Records(AT_HEIR, new StoredProjects.Files(Instant.EPOCH, "ann"), null)));
		this.scene.bringBack();
	}

	@ParameterizedTest
	@ValueSource(strings = { "c", "clone" })
	void hostTakesItsFilesBackWithAnyDaemonId(String daemon) {
		runAs(FakeCluster.node(daemon, NodeState.UP).engine(), true);
		assertThat(this.scene.part().state()).isEqualTo(LostPart.State.RETURNED);
		then(this.catalog).should().moveHere(AT_HEIR);
	}

	@Test
	void returnWaitsForTheDaemonsId() {
		runAs(null, true);
		assertThat(this.scene.part().state()).isEqualTo(LostPart.State.AWAITED);
	}

	@Test
	void returnWaitsForTheIndex() {
		runAs(FakeCluster.node("c", NodeState.UP).engine(), false);
		assertThat(this.scene.part().state()).isEqualTo(LostPart.State.AWAITED);
	}

	private void runAs(@Nullable DaemonInfo engine, boolean isTracked) {
		this.scene.see(new Node(LossScene.C, NodeState.UP, Instant.EPOCH, true, false, "", Map.of(), engine, "",
				new TrackingStatus(Duration.ZERO, isTracked, null, Duration.ZERO), false, "", null, Set.of()));
		for (Instant now : new Instant[] { Instant.EPOCH, Instant.EPOCH.plus(HostReturn.SETTLING) }) {
			given(this.clock.instant()).willReturn(now);
			this.hostReturn.run();
		}
	}

}
