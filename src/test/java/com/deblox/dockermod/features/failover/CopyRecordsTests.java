package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class CopyRecordsTests {

	private final CopyFixtures fixtures = new CopyFixtures("a");

	private final CopyRecords copies = this.fixtures.copies;

	@Test
	void currentIsTheHighestGenerationWhateverTheClocksSay() {
		CopyRecord second = this.fixtures.put("web", 1, "b");
		this.fixtures.clock.goOn(Duration.ofHours(1));
		CopyRecord first = this.fixtures.put("web", 0, "a");
		this.fixtures.put("web2", 5, "c");
		assertThat(this.copies.current("web")).extracting(CopyRecord::node).isEqualTo("b");
		assertThat(this.copies.current("we")).isNull();
		assertThat(this.copies.isCurrent(second)).isTrue();
		assertThat(this.copies.isCurrent(first)).isFalse();
		assertThat(this.copies.living().map(CopyRecord::key)).containsExactly("web/b", "web2/c");
	}

	@Test
	void currentWhenBothSidesOfASplitMadeACopyIsTheSameInAnyOrder() {
		CopyFixtures other = new CopyFixtures("b");
		List.of("b", "c").forEach((node) -> this.fixtures.put("web", 1, node));
		List.of("c", "b").forEach((node) -> other.put("web", 1, node));
		assertThat(this.copies.living()).hasSize(1).containsExactlyElementsOf(other.copies.living().toList());
	}

	@Test
	void isSupersededKnowsWholeAndShortIds() {
		String old = this.fixtures.put("web", 0, "a").id();
		assertThat(this.copies.isSuperseded(null, old)).isFalse();
		String next = this.fixtures.put("web", 1, "b").id();
		assertThat(List.of(old, old.substring(0, 12))).allMatch((id) -> this.copies.isSuperseded(null, id));
		assertThat(List.of(next, old.substring(0, 11), old.substring(0, 12) + "-db", "web", ""))
			.noneMatch((id) -> this.copies.isSuperseded(null, id));
	}

	@Test
	void findWhenContainerIsReplacedKnowsOnlyTheNewId() {
		CopyRecord copy = this.fixtures.put("web", 0, "a");
		this.copies.put(copy.withContainer("f".repeat(64), copy.summary(), copy.blueprint()));
		assertThat(this.copies.find(null, copy.id())).isNull();
		assertThat(this.copies.find(null, "f".repeat(64))).isNotNull();
	}

	@Test
	void ownLineagesAreThoseOfThisHostUntilTheirEnd() {
		CopyRecord own = this.fixtures.put("web", 0, "a");
		this.fixtures.put("web", 1, "b");
		this.fixtures.put("db", 0, "b");
		assertThat(this.copies.ownLineages()).containsExactly("web");
		this.copies.put(own.with(CopyRecord.State.ENDED));
		assertThat(this.copies.ownLineages()).isEmpty();
		assertThat(this.copies.own("web")).isNull();
		assertThat(this.copies.ownOrEnded("web")).isNotNull();
	}

	@Test
	void putWritesOnlyChangesAndOrdersThemWhenTheClockGoesBack() {
		CopyRecord copy = this.fixtures.put("web", 0, "a");
		List<Long> changes = new ArrayList<>();
		this.copies.addListener((key, before, now) -> changes.add(Objects.requireNonNull(now).changed()));
		this.fixtures.clock.goOn(Duration.ofHours(-1));
		this.copies.put(copy);
		this.copies.put(copy.with(CopyRecord.State.STOPPED));
		assertThat(changes).hasSize(2).isSorted().doesNotHaveDuplicates();
	}

	@Slow
	@Test
	void expiryNeverRevivesARemovedContainer() {
		Random random = new Random(1);
		for (int history = 0; history < 50; history++) {
			List<String> nodes = new ArrayList<>(List.of("a", "b", "c", "d"));
			Collections.shuffle(nodes, random);
			for (int generation = 0; generation < nodes.size(); generation++) {
				CopyRecord copy = this.fixtures.put("web" + history, generation, nodes.get(generation));
				if (generation == nodes.size() - 1 || random.nextBoolean()) {
					this.copies.put(copy.with(CopyRecord.State.ENDED));
				}
			}
			this.fixtures.clock.goOn(Duration.ofDays(random.nextInt(20)));
			this.fixtures.tidy();
			assertThat(this.copies.living()).as("history %d", history).isEmpty();
		}
	}

	@Test
	void expiryKeepsAnEndForAMonthAndALivingContainerForEver() {
		this.fixtures.put("db", 0, "b");
		this.fixtures.put("web", 0, "c");
		this.copies.put(this.fixtures.put("web", 1, "b").with(CopyRecord.State.ENDED));
		this.fixtures.clock.goOn(Duration.ofDays(29));
		this.fixtures.tidy();
		assertThat(this.copies.all()).hasSize(3);
		this.fixtures.clock.goOn(Duration.ofDays(2));
		this.fixtures.tidy();
		this.fixtures.tidy();
		assertThat(this.copies.all()).extracting(CopyRecord::key).containsExactly("db/b");
	}

	@Test
	void checkRoomWhenUserHasTooMuchRefusesOnlyThisUser() {
		CopyRecord large = fill("ann", 1_000_000);
		assertThatThrownBy(() -> this.copies.checkRoom("ann")).hasMessageContaining("of ann: remove");
		this.copies.checkRoom("bob");
		this.copies.checkRoom("");
		this.copies.put(large.with(CopyRecord.State.ENDED));
		this.copies.checkRoom("ann");
	}

	@Slow
	@Test
	void removedContainersOfAUserCountUntilTheyExpireEarly() {
		this.copies.put(this.fixtures.put("db", 0, "b").with(CopyRecord.State.ENDED));
		for (int i = 0; i < 1000; i++) {
			this.copies.put(CopyFixtures
				.copy(CopyFixtures.mark("web" + i, 0), "b", 0,
						CopyFixtures.summary("x".repeat(1000), Map.of(Caller.OWNER, "ann")))
				.with(CopyRecord.State.ENDED));
		}
		assertThatThrownBy(() -> this.copies.checkRoom("ann")).hasMessageContaining("wait an hour");
		this.copies.checkRoom("bob");

		this.fixtures.clock.goOn(Duration.ofMinutes(61));
		this.fixtures.tidy();

		this.copies.checkRoom("ann");
		assertThat(this.copies.all()).hasSize(201).extracting(CopyRecord::key).contains("db/b");
	}

	@Test
	void checkRoomKeepsTheLastThirdForAdministrators() {
		fill("ann", 7_000_000);
		assertThatThrownBy(() -> this.copies.checkRoom("bob")).hasMessageContaining("no room");
		this.copies.checkRoom("");
		fill("bob", 3_000_000);
		assertThatThrownBy(() -> this.copies.checkRoom("")).hasMessageContaining("no room");
	}

	private CopyRecord fill(String owner, int bytes) {
		CopyRecord copy = CopyFixtures
			.copy(CopyFixtures.mark(owner, 0), "b", 0, CopyFixtures.summary("web", Map.of(Caller.OWNER, owner)))
			.withFiles("x".repeat(bytes));
		this.copies.put(copy);
		return copy;
	}

}
