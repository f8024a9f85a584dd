package com.deblox.dockermod.features.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.features.deploys.ProjectEraser;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

/** Pins where a restore writes, and what it refuses. */
class RestorePlanTests {

	static Stream<Arguments> rows() throws IOException {
		return Stream
			.of(Files.readString(Path.of("src/test/resources/restore-plans.txt"))
				.replaceAll("(?m)^(#.*)?\n", "")
				.split("\n(?! )", -1))
			.filter((row) -> !row.isEmpty())
			.map((row) -> row.lines().map(String::strip).toList())
			.map((lines) -> Arguments.of(lines.getFirst(), lines.subList(1, lines.size())));
	}

	@Slow(sample = 1)
	@ParameterizedTest(name = "{0}")
	@MethodSource("rows")
	void restoreDecidesAsTheTableSays(String row, List<String> decisions) {
		assertThat(new RestoreScene(row).restore()).isEqualTo(decisions);
	}

	@ParameterizedTest
	@CsvSource({ "objection, refuses: Nothing was restored. The deploy objects, 0",
			"dump db@none, 'refuses: Nothing was restored, because no available host', 0", "--dry-run, a gets, 0",
			"'', a gets, 1" })
	void copyGetsSecretsAndForgetsAnEarlierCopyOnlyAfterAllRefusals(String words, String result, int changes) {
		RestoreScene scene = new RestoreScene("--as=try secret " + words);
		SecretStore secrets = scene.beans.get(SecretStore.class);
		Secret secret = mock();
		when(secrets.of("", "shop")).thenReturn(Map.of("KEY", secret));
		assertThat(scene.restore().getFirst()).startsWith(result);
		verify(secrets, times(changes)).copy(eq(secret), eq("try"), any());
		verify(scene.beans.get(ProjectEraser.class), times(changes)).forgetDeploys(new ProjectName("", "try"));
		verify(scene.beans.get(ProjectStarts.class)).preview(any(), any(), eq("shop"), any());
	}

	/** A plan fails with an unexpected exception if it reads what nobody has asked. */
	@Slow
	@Test
	void surveyCollectsAllThatThePlanReadsWhenRowsAreMixed() throws IOException {
		List<String> rows = rows().map((row) -> String.valueOf(row.get()[0])).toList();
		Random random = new Random(1);
		for (String row : rows) {
			for (int i = 0; i < 3; i++) {
				Stream<String> more = random.ints(2, 0, rows.size())
					.mapToObj(rows::get)
					.flatMap((other) -> Stream.of(other.split(" ", -1)))
					.filter((word) -> !word.startsWith("--") && !row.contains(word));
				String mixed = row + " " + more.distinct().collect(Collectors.joining(" "));
				assertThatNoException().as(mixed).isThrownBy(new RestoreScene(mixed)::restore);
			}
		}
	}

}
