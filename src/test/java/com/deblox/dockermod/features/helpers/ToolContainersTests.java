package com.deblox.dockermod.features.helpers;

import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** How many operations may use the helpers of a host. */
class ToolContainersTests {

	@Test
	void lastingHelperTakesNoPlaceAndItsEndGivesNone() {
		try (ToolContainers tools = new ToolContainers(() -> {
			throw DataHost.refusal("The daemon is away");
		})) {
			String lasting = tools.beginLasting();
			IntStream.range(0, 8).forEach((i) -> tools.begin());
			assertThatThrownBy(tools::begin).hasMessageContaining("Too many backups");
			tools.end(tools.beginLasting());
			tools.end(lasting);
			assertThatThrownBy(tools::begin).hasMessageContaining("Too many backups");
		}
	}

}
