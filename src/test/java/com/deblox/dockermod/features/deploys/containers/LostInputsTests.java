package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

class LostInputsTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			URL=db:word A=1 | URL=db:word A=2 | ''
			URL=db:word     | URL=db:         | the secret KEY
			A=word          | A=development   | the secret KEY
			A=word B=word   | A=word          | the secret KEY
			IN=a-file       | IN=a-file       | the secret KEY
			A=word B=shell  | A=word B=       | the value of B
			A=word B=shell  | A=word B        | the value of B
			A=word B=shell  | A=word B=other  | ''
			A=word B=shell  | A=word          | ''
			A=word B=file   | A=word B=       | ''
			""")
	void compareNamesOnlyTheValuesOfTheDeploy(String before, String after, String lost) {
		Secret secret = new Secret("1", new SecretName("", "shop", "KEY"), 0, 0, "", Map.of(), "d29yZA==", "", false);
		assertThat(String.join(", ",
				LostInputs.compare(new ContainerDetails(json(Map.of("Config", Map.of("Env", before.split(" ", -1))))),
						new CreateRequest(json(Map.of("Env", after.split(" ", -1)))), List.of(secret),
						List.of("shell"))))
			.isEqualTo(lost);
	}

	@ParameterizedTest
	@CsvSource({ "shop_dockermod-files, 1", "shop_dockermod-data, 1", "shop_data, 0" })
	void compareNamesOnlyTheMountsOfTheDeploy(String volume, int lost) {
		JsonNode old = json(Map.of("HostConfig", Map.of("Mounts",
				List.of(Map.of("Source", volume, "Target", "/a", "VolumeOptions", Map.of("Subpath", "a"))))));
		assertThat(
				LostInputs.compare(new ContainerDetails(old), new CreateRequest(json(Map.of())), List.of(), List.of()))
			.hasSize(lost);
		assertThat(LostInputs.compare(new ContainerDetails(old), new CreateRequest(old), List.of(), List.of()))
			.isEmpty();
	}

	private static JsonNode json(Object value) {
		return JsonMapper.shared().valueToTree(value);
	}

}
