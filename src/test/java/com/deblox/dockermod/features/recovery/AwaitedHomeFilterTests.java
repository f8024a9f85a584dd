package com.deblox.dockermod.features.recovery;

import java.time.Duration;
import java.util.Map;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;

class AwaitedHomeFilterTests {

	private final LossScene scene = new LossScene();

	@BeforeEach
	void loseTheHome() {
		this.scene.unregister();
		given(this.scene.nodes.isGone(LossScene.C)).willReturn(true);
	}

	@Test
	void projectHasOneHomeIfThatReturnsAfterAContainerWasCreatedWithoutIt() {
		this.scene.replica("web-3", "a", labelOfNew("shop", "a"));
		assertThat(this.scene.directory.homesOfData(LossScene.SHOP)).containsExactly(LossScene.A);
		this.scene.bringBack();
		assertThat(this.scene.directory.homesOfData(LossScene.SHOP)).containsExactly(LossScene.C);
	}

	@Test
	void restoreLabelsItsContainersWithTheNewHome() {
		given(this.scene.holds.isRestoring(LossScene.SHOP.owner(), "shop")).willReturn(true);
		assertThat(labelOfNew("shop", "a")).isEqualTo("a");
	}

	@Test
	void heirIsTheHomeOnceTheDataIsGivenUp() {
		this.scene.parts.giveUp(LossScene.SHOP);
		assertThat(labelOfNew("shop", "a")).isEqualTo("a");
	}

	@Test
	void targetOfAMoveAndOtherProjectsKeepTheirHome() {
		assertThat(labelOfNew("shop", "b")).isEqualTo("b");
		assertThat(labelOfNew("blog", "a")).isEqualTo("a");
	}

	private String labelOfNew(String project, String home) {
		FakeEngine daemon = new FakeEngine("a");
		daemon.answers(201, "{}");
		new AwaitedHomeFilter(this.scene.parts, this.scene.directory, this.scene.holds, this.scene.nodes).execute(
				EngineRequest
					.of("POST", DockerPath.of("containers", "create"), RequestContext.ofNode(),
							Deadline.in(Duration.ofSeconds(30)))
					.withBody(JsonMapper.shared()
						.writeValueAsBytes(Map.of("Labels", Map.of(Labels.PROJECT, project, Labels.HOME, home)))),
				daemon);
		return new CreateRequest(DockerFormat.readLeniently(daemon.asked.getLast().body())).label(Labels.HOME);
	}

}
