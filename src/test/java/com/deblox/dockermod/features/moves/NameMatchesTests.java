package com.deblox.dockermod.features.moves;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.projects.ProjectId;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class NameMatchesTests {

	private static final MoveOrder SHOP = order("{\"name\": \"shop\"}");

	private static final ContainerEntry BOBS = IndexFixtures.of("bob", IndexFixtures.entry("1", "a", "shop-web-1"));

	private static final ResourceEntry ADAS = IndexFixtures.volume("decoy", "b", "ada/shop", "ada");

	private static MoveOrder order(String json) {
		return MoveOrder.read(JsonMapper.shared().readTree(json));
	}

	@Test
	void nameOfSeveralOwnersNeedsTheOwner() {
		NameMatches all = new NameMatches(List.of(BOBS), List.of(ADAS), List.of(IndexFixtures.entry("2", "c", "shop")),
				List.of());

		assertThatThrownBy(() -> all.settle(SHOP)).hasMessageContaining("the administrators, ada, bob");
		assertThat(all.settle(SHOP.withOwner("bob")).owner()).isEqualTo("bob");
		assertThat(all.only("bob").nodes()).containsExactly(new NodeName("a"));
		assertThat(all.only("").nodes()).isEmpty();
	}

	@Test
	void projectWithOnlyJobsIsOneMoreMeaning() {
		NameMatches all = new NameMatches(List.of(BOBS), List.of(), List.of(),
				List.of(new ProjectId("shop", "ada", "b")));

		assertThatThrownBy(() -> all.settle(SHOP)).hasMessageContaining("ada, bob");
		assertThat(all.only("ada").nodes()).containsExactly(new NodeName("b"));
	}

	@Test
	void onlyOwnerIsNotSentToNodesThatMayBeOlder() {
		NameMatches all = new NameMatches(List.of(BOBS), List.of(), List.of(), List.of());

		assertThat(all.settle(SHOP.withOwner("bob")).toJson().has("owner")).isFalse();
		assertThat(all.settle(SHOP.withOwner("ada")).owner()).isEqualTo("ada");
	}

	@Test
	void volumesThatAnAdministratorHasGivenAProjectAreNoSecondMeaning() {
		ContainerEntry mounts = new ContainerEntry("1", BOBS.node(), BOBS.names(), "alpine", "running", null, null, 0,
				BOBS.labels(), 1, List.of(), List.of("shop_data"));

		assertThat(new NameMatches(List.of(mounts), List.of(IndexFixtures.volume("shop_data", "a", "shop")), List.of(),
				List.of())
			.settle(SHOP)).isEqualTo(SHOP);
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
