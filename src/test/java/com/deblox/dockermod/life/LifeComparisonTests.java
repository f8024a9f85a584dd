package com.deblox.dockermod.life;

import java.util.List;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LifeComparisonTests {

	private static final Set<String> BARE = Set.of("app: runs", "app: version 2", "db: runs", "db: version 2");

	private static final Set<String> WITHOUT_DB = Set.of("app: runs", "app: version 2");

	private final LifeComparison comparison = new LifeComparison(new LifeProject(List.of(), List.of()));

	@Test
	void compareWhenAContainerIsMissingWithStatus0FailsOnlyTheFirstStep() {
		this.comparison.compare(LifeStep.UPDATE, 0, "db is gone", () -> BARE, () -> WITHOUT_DB);
		this.comparison.compare(LifeStep.MOVE, 0, "", () -> BARE, () -> WITHOUT_DB);
		assertThat(this.comparison.failures()).singleElement().satisfies((failure) -> {
			assertThat(failure.step()).isEqualTo(LifeStep.UPDATE);
			assertThat(failure.differences()).containsExactly("- db: runs");
		});
	}

	@Test
	void compareWhenStatus4NamesAContainerAcceptsOnlyItsDifferences() {
		this.comparison.compare(LifeStep.UPDATE, 4, "db is gone", () -> BARE,
				() -> Set.of("app: runs", "app: version 1"));
		assertThat(this.comparison.failures()).flatMap(LifeFailure::differences)
			.containsExactly("+ app: version 1", "- app: version 2");
	}

	@Test
	void compareWhenBothCopiesAreBrokenFails() {
		Set<String> facts = Set.of("app: runs", "app: broken: no answer");
		this.comparison.compare(LifeStep.UPDATE, 0, "", () -> facts, () -> facts);
		assertThat(this.comparison.failures()).flatMap(LifeFailure::differences)
			.containsExactly("+ app: broken: no answer");
	}

}
