package com.deblox.dockermod.features.charts;

import com.deblox.dockermod.frontends.api.ServedApi;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ChartsController}.
 */
class ChartsControllerTests extends ServedApi {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			200 | {"step":10}                  | "step":10
			403 | {"message":"not allowed"}    | "notice":"not allowed"
			""")
	void readHasPartOfEachNodeOrWhyItLacks(int status, String body, String expected) {
		this.node.engine.answers(status, body);
		assertThat(get("/cluster/history").body()).contains("\"dockerInstance\":\"node1\"", expected);
	}

}
