package com.deblox.dockermod.life;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

class LifeRowsTests {

	private final List<LifeRow> rows = LifeRow.usable();

	@Test
	void eachAttributeOfAServiceHasARowOrAReason() throws IOException {
		List<String> attributes = Files.readAllLines(LifeRow.FOLDER.resolve("attributes.txt"))
			.stream()
			.filter((line) -> !line.startsWith("#"))
			.toList();
		assertThat(LifeRow.all().stream().map(LifeRow::attribute).distinct())
			.containsExactlyInAnyOrderElementsOf(attributes);
	}

	@Test
	void eachRowUsesItsAttribute() {
		assertThat(this.rows).allMatch(
				(row) -> row.fragment().path("services").valueStream().anyMatch((one) -> one.has(row.attribute())));
	}

	@Test
	void eachRowHasOnlyKnownFieldsAndExcludesOnlyKnownRows() {
		List<String> names = this.rows.stream().map(LifeRow::name).toList();
		for (LifeRow row : this.rows) {
			assertThat(row.fields().propertyNames()).as(row.name())
				.isSubsetOf("app", "services", "top", "files", "then", "inspect", "excludes", "local", "differs");
			assertThat(row.list("excludes")).as(row.name()).isSubsetOf(names);
		}
	}

	@Test
	void eachDifferenceByDesignIsInTheManual() {
		for (LifeRow row : this.rows) {
			JsonNode differs = row.fields().path("differs");
			if (!differs.isMissingNode()) {
				assertThat(differs.propertyNames()).containsExactlyInAnyOrder("steps", "lines", "page", "says");
				assertThat(Path.of(differs.path("page").asString())).content()
					.contains(differs.path("says").asString());
			}
		}
	}

	@Test
	void dealUsesEachRowOnceInProjectsThatHaveAComposeFile() {
		for (int seed = 0; seed < 50; seed++) {
			List<List<LifeRow>> hands = LifeProject.deal(new Random(seed));
			assertThat(hands.stream().flatMap(List::stream)).containsExactlyInAnyOrderElementsOf(this.rows);
			hands.forEach((hand) -> assertThat(new LifeProject(hand, List.of()).compose()).contains("${IMAGE}"));
		}
	}

	@Test
	void dealWhenTheSeedIsTheSameIsTheSame() {
		assertThat(LifeProject.deal(new Random(1))).isEqualTo(LifeProject.deal(new Random(1)))
			.isNotEqualTo(LifeProject.deal(new Random(2)));
	}

}
