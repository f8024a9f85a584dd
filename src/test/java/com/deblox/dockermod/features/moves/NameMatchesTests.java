package com.deblox.dockermod.features.moves;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class NameMatchesTests {

	private static final MoveOrder SHOP = order("{\"name\": \"shop\"}");

	private static final ProjectId BOBS = new ProjectId("shop", "bob", "a");

	private static final ProjectId ADAS = new ProjectId("shop", "ada", "b");

	private final ProjectScene scene = new ProjectScene();

	@BeforeEach
	void start() {
		this.scene.container("shop-web-1", BOBS, "a", "shop_data");
	}

	private NameMatches match(ContainerEntry... namesakes) {
		return new NameMatches(this.scene.directory.named("shop"), List.of(namesakes), null);
	}

	private static MoveOrder order(String json) {
		return MoveOrder.read(JsonMapper.shared().readTree(json));
	}

	@Test
	void nameOfSeveralOwnersNeedsTheOwner() {
		this.scene.volume("decoy", ADAS);
		NameMatches all = match(IndexFixtures.entry("2", "c", "shop"));

		assertThatThrownBy(() -> all.settle(SHOP)).hasMessageContaining("the administrators, ada, bob");
		assertThat(all.settle(SHOP.withOwner("bob")).owner()).isEqualTo("bob");
		assertThat(all.only("bob").nodes()).containsExactly(new NodeName("a"));
		assertThat(all.only("").nodes()).isEmpty();
	}

	@Test
	void projectWithOnlyJobsIsOneMoreMeaning() {
		this.scene.deployJob(ADAS, false);
		NameMatches all = match();

		assertThatThrownBy(() -> all.settle(SHOP)).hasMessageContaining("ada, bob");
		assertThat(all.only("ada").nodes()).containsExactly(new NodeName("b"));
	}

	@Test
	void onlyOwnerIsNotSentToNodesThatMayBeOlder() {
		NameMatches all = match();

		assertThat(all.settle(SHOP.withOwner("bob")).toJson().has("owner")).isFalse();
		assertThat(all.settle(SHOP.withOwner("ada")).owner()).isEqualTo("ada");
	}

	@Test
	void volumesThatAnAdministratorHasGivenAProjectAreNoSecondMeaning() {
		this.scene.volume("shop_data", new ProjectId("shop", "", "a"));
		assertThat(match().settle(SHOP)).isEqualTo(SHOP);
	}

	@Test
	void hyphenStandsForTheAdministrators() {
		MoveOrder order = order("{\"project\": \"shop\", \"owner\": \"-\"}");

		assertThat(order.owner()).isEmpty();
		assertThat(MoveOrder.read(order.toJson())).isEqualTo(order);
		assertThatThrownBy(() -> order("{\"volume\": \"data\", \"owner\": \"bob\"}"))
			.hasMessageContaining("leave it out");
	}

}
