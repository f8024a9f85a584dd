package com.deblox.dockermod.dist;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Busy containers must starve neither the node nor the guard, and a backup must not
 * starve the containers. {@code script/bench weight} measures the effect.
 */
class CpuWeightTests {

	/** The weight of a container, and of a unit that names none. */
	private static final int CONTAINER = 100;

	@Test
	void nodeWeighsAsMuchAsTwentyContainers() throws IOException {
		assertThat(weightOf("dockermod")).isGreaterThanOrEqualTo(20 * CONTAINER);
	}

	@Test
	void guardWeighsMoreThanTheNode() throws IOException {
		assertThat(weightOf("dockermod-guard")).isGreaterThan(weightOf("dockermod"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "dockermod-nightly", "dockermod-hourly" })
	void backupWeighsNoMoreThanAContainer(String unit) throws IOException {
		assertThat(weightOf(unit)).isLessThanOrEqualTo(CONTAINER);
	}

	/** Of runc's two formulas for cgroups v2, this one gives the lower weight. */
	@Test
	void nodeInAContainerWeighsAboutAsMuchAsItsUnit() throws IOException {
		long shares = find("compose.yaml", " +cpu_shares: ", 1024);
		assertThat(1 + (shares - 2) * 9999 / 262_142).isGreaterThan(weightOf("dockermod") * 9L / 10);
	}

	private static int weightOf(String unit) throws IOException {
		return find("src/main/dist/" + unit + ".service", "CPUWeight=", CONTAINER);
	}

	private static int find(String file, String setting, int otherwise) throws IOException {
		Matcher line = Pattern.compile("(?m)^" + setting + "(\\d+)$").matcher(Files.readString(Path.of(file)));
		return line.find() ? Integer.parseInt(line.group(1)) : otherwise;
	}

}
