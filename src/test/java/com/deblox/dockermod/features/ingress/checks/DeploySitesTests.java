package com.deblox.dockermod.features.ingress.checks;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class DeploySitesTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"labels": {"dockermod.middleware": "staff"}}            | dockermod.middlewares for middlewares
			{"labels": {"dockermod.domains": "a.test"}}              | write dockermod.domain for
			{"deploy": {"labels": {"dockermod.domain": "a.test"}}}   | no effect below deploy
			""")
	void labelWithoutEffectIsNamed(String service, String text) {
		assertThat(DeploySites.findIgnoredLabels("web", JsonMapper.shared().readTree(service))).singleElement()
			.asString()
			.contains(text);
	}

}
