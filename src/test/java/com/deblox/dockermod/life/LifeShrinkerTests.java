package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LifeShrinkerTests {

	private static final LifeProject LARGE = new LifeProject(LifeRow.usable(),
			List.of(LifeStep.UPDATE, LifeStep.BACKUP, LifeStep.RESTORE, LifeStep.MOVE));

	private final List<LifeProject> tried = new ArrayList<>();

	@Test
	void shrinkWhenOneStepHasTwoFaultsFindsTheFewestRowsAndStepsOfEach() {
		assertThat(new LifeShrinker(this::live, () -> true).shrink(live(LARGE)))
			.extracting((failure) -> failure.project().toString())
			.containsExactly("DOCKERMOD_ROWS=post_start DOCKERMOD_STEPS=move",
					"DOCKERMOD_ROWS=init,tty DOCKERMOD_STEPS=update,move");
	}

	@Test
	void shrinkWhenTheDifferenceHasTheWordsOfARowTriesThatRowFirst() {
		List<LifeFailure> failures = live(LARGE);
		new LifeShrinker(this::live, () -> true).shrink(failures);
		assertThat(this.tried.get(1)).hasToString("DOCKERMOD_ROWS=post_start DOCKERMOD_STEPS=move");
	}

	@Test
	void shrinkWhenTheTimeIsOverReportsARepeatedFailureOnceAsItIs() {
		LifeFailure failure = live(LARGE).getFirst();
		assertThat(new LifeShrinker(this::live, () -> false).shrink(List.of(failure, failure)))
			.containsExactly(failure);
		assertThat(this.tried).containsExactly(LARGE);
	}

	private List<LifeFailure> live(LifeProject project) {
		this.tried.add(project);
		List<String> rows = project.rows().stream().map(LifeRow::name).toList();
		List<String> differences = new ArrayList<>();
		if (rows.contains("post_start")) {
			differences.add("- PROJECT-app-1: file /data/post_start ran in 1");
		}
		if (rows.containsAll(List.of("init", "tty")) && project.steps().contains(LifeStep.UPDATE)) {
			differences.add("- PROJECT-app-1: runs");
		}
		return (differences.isEmpty() || !project.steps().contains(LifeStep.MOVE)) ? List.of()
				: List.of(new LifeFailure(project, LifeStep.MOVE, differences, ""));
	}

}
