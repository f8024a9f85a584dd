package com.deblox.dockermod.base.formats;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ComposeStepsTests {

	@Test
	void acceptPrintsEachStepOfCompose5OnceAndKeepsOtherLines() {
		List<String> printed = new ArrayList<>();
		List.of(" Image s-web Building ", " Image s-web Building ", "a", "a", " Network s_default Creating ",
				" Volume s_data Creating ", " Network s_default Creating ", " Network s_default Created ",
				" Container s-web-1  Started")
			.forEach(new ComposeSteps(printed::add));
		assertThat(printed).containsExactly(" Image s-web  Building", "a", "a", " Network s_default  Creating",
				" Volume s_data  Creating", " Network s_default  Created", " Container s-web-1  Started");
	}

}
