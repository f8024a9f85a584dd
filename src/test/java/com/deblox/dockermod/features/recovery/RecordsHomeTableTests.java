package com.deblox.dockermod.features.recovery;

import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.features.deploys.RecordsScene;
import com.deblox.dockermod.features.helpers.DataHosts;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Where the records of each kind of project are, after each fate of its home a. */
class RecordsHomeTableTests {

	private static final NodeName A = new NodeName("a");

	@Slow(sample = 1)
	@ParameterizedTest(name = "{0}, {1}")
	@CsvFileSource(resources = "/projects/homes.txt", delimiter = '|')
	void recordsAreWhereTheTableSays(String kind, String fate, String listed, String idle, String read,
			String deployed) {
		assertThat(List.of(new Story(kind, fate).scene.listed(), new Story(kind, fate).after(RecordsScene::idle),
				new Story(kind, fate).after(RecordsScene::read), new Story(kind, fate).after(RecordsScene::sendDeploy)))
			.as("%s | %s", kind, fate)
			.isEqualTo(List.of(listed, idle, read, deployed));
	}

	private static final class Story {

		private final RecordsScene scene = new RecordsScene();

		private final ProjectScene objects = this.scene.objects;

		private final HostInventory inventory = new HostInventory(this.scene.directory, this.objects.index,
				this.objects.resourceIndex, this.scene.catalogOn("a"), mock());

		private final String kind;

		Story(String kind, String fate) {
			this.kind = kind;
			this.scene.deploy(RecordsScene.at("a"), 1, is("given") ? Caller.OWNER + ": ann" : "services:",
					is("job", "free-job"), is("free-job"));
			if (is("removed")) {
				this.scene.endSchedules();
			}
			if (is("spread", "data", "given")) {
				this.objects.container("survivor", project(), "b");
			}
			if (is("separate")) {
				this.objects.container("other", RecordsScene.at("b"), "b");
			}
			if (fate.equals("renamed")) {
				this.scene.forget("a");
				this.scene.see("d", "a", NodeState.UP);
				this.objects.rename("a", "d");
				fill("d");
				return;
			}
			fill("a");
			this.scene.see("a", "a", NodeState.LOST);
			if (is("failover")) {
				this.objects.removeContainer("web");
				this.scene.failOver();
			}
			if (!fate.equals("lost")) {
				lose(fate);
			}
		}

		private boolean is(String... kinds) {
			return List.of(kinds).contains(this.kind);
		}

		private ProjectId project() {
			return new ProjectId("shop", is("given") ? "ann" : "", "a");
		}

		private void fill(String host) {
			if (!is("job", "free-job", "removed")) {
				this.objects.container("web", project(), host);
			}
			if (is("data")) {
				this.objects.volume("shop_data", RecordsScene.at(host));
			}
		}

		private void lose(String fate) {
			this.inventory.of(Objects.requireNonNull(this.scene.nodes.find(A))).forEach(this.scene.parts::add);
			this.objects.removeContainer("web");
			this.objects.resourceIndex.removeVolume("shop_data", A);
			if (fate.equals("anew")) {
				this.scene.see("a", "new", NodeState.UP);
			}
			else {
				this.scene.forget("a");
				this.objects.giveUp("a");
			}
			if (is("restarted")) {
				this.objects.container("new", RecordsScene.at("b"), "b");
				this.scene.parts.deployed(RecordsScene.SHOP, new NodeName("b"), (service) -> true);
			}
			if (fate.equals("returned")) {
				this.scene.idle();
				bringBack();
			}
		}

		private void bringBack() {
			this.objects.bringBack("a");
			this.scene.see("a", "a", NodeState.UP);
			if (!is("failover", "restarted")) {
				fill("a");
			}
			FakeEngine daemon = new FakeEngine("a");
			daemon.answers(200, "{}");
			PartRetirement retirement = mock();
			given(retirement.hosts()).willReturn(new DataHosts(this.scene.nodes, (node) -> daemon));
			given(retirement.retire(any())).will((call) -> call.getArgument(0));
			IdentityGuard identity = mock();
			given(identity.isServing()).willReturn(true);
			Clock clock = mock();
			HostReturn back = new HostReturn(this.scene.parts, this.inventory, retirement, this.scene.recordsHome,
					mock(), identity, clock);
			for (Instant now : List.of(Instant.EPOCH, Instant.EPOCH.plus(HostReturn.SETTLING))) {
				given(clock.instant()).willReturn(now);
				back.run();
			}
		}

		String after(ThrowingConsumer<RecordsScene> step) {
			try {
				step.accept(this.scene);
				return this.scene.homes();
			}
			catch (EngineException ex) {
				return this.scene.homes() + "!";
			}
		}

	}

}
