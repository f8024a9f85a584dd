package com.deblox.dockermod.features.limits;

import java.io.IOException;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.formats.DockerSize;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.FileSystemResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * The settings of limits, as people write them.
 */
class LimitsTests {

	private static final long GIB = 1L << 30;

	private static Limits bind(Map<String, String> settings) {
		return new Binder(new MapConfigurationPropertySource(settings))
			.bindOrCreate("dockermod.limits", LimitsProperties.class)
			.toLimits();
	}

	@Test
	void withoutSettingsNobodyIsLimited() {
		Limits limits = bind(Map.of());
		assertThat(limits.countsAnybody()).isFalse();
		assertThat(limits.digest()).isEmpty();
		assertThat(limits.of("alice", () -> 0)).containsOnlyKeys(Limit.CONTAINER_MEMORY, Limit.CONTAINER_PROCESSORS);
	}

	@Test
	void fileOfThePackageSetsEachLimit() throws IOException {
		PropertySource<?> file = new YamlPropertySourceLoader()
			.load("limits", new FileSystemResource("config/limits.yaml"))
			.getFirst();
		Limits limits = new Binder(ConfigurationPropertySources.from(List.<PropertySource<?>>of(file)))
			.bindOrCreate("dockermod.limits", LimitsProperties.class)
			.toLimits();
		assertThat(limits.countsEverybody()).isTrue();
		assertThat(limits.of("@dev", () -> 100 * GIB)).containsOnlyKeys(Limit.values())
			.containsEntry(Limit.MEMORY, 25 * GIB)
			.containsEntry(Limit.PROCESSORS, 20 * Limit.PROCESSOR);
	}

	@Test
	void ownLimitsReplaceTheGeneralOnes() {
		Limits limits = bind(Map.of("dockermod.limits.memory", "1g", "dockermod.limits.networks", "2",
				"dockermod.limits.users[ann.lee@example.com].memory", "unlimited", "dockermod.limits.groups.dev.memory",
				"4 GiB"));
		assertThat(limits.of("ann.lee@example.com", () -> 0)).doesNotContainKey(Limit.MEMORY)
			.containsEntry(Limit.NETWORKS, 2L);
		assertThat(limits.of("@dev", () -> 0)).containsEntry(Limit.MEMORY, 4 * GIB);
		assertThat(limits.of("dev", () -> 0)).containsEntry(Limit.MEMORY, GIB);
	}

	@Test
	void unknownLimitOfOneUserNamesTheKnownOnes() {
		assertThatException().isThrownBy(() -> bind(Map.of("dockermod.limits.users.ann.lee.memory", "1g")))
			.havingRootCause()
			.withMessageContainingAll("users.ann.lee.memory is not a setting", "containers, memory", "in brackets");
	}

	@ParameterizedTest
	@CsvSource({ "512m, 536870912", "512MB, 536870912", "1.5G, 1610612736", "2 GiB, 2147483648", "1000, 1000",
			"9999999999999t, 1125899906842624", "-1, -1", "m, -1", "1e9, -1", "'1,5g', -1" })
	void sizeCountsInPowersOf1024(String text, long bytes) {
		assertThat(DockerSize.parse(text)).isEqualTo(bytes);
	}

}
