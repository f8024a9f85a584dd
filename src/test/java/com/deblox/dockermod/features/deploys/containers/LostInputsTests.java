package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

import static org.assertj.core.api.Assertions.assertThat;

class LostInputsTests {

	private static final Secret SECRET = new Secret("1", new SecretName("", "shop", "KEY"), 0, 0, "", Map.of(),
			"d29yZA==", "", false);

	private static final JsonNode IMAGE = json(Map.of("Env", List.of("DATA=/word"), "Cmd", List.of("word")));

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
			A=word B=u:shell@db  | A=word B=u:@db    | the value of B
			A=word B=shell:shell | A=word B=shell:   | the value of B
			A=word B=u:shell@db  | A=word B=u:new@db | ''
			A=word DATA=/word    | A=word            | ''
			""")
	void compareNamesOnlyTheValuesOfTheDeploy(String before, String after, String lost) {
		assertThat(String.join(", ", LostInputs.compare(
				new ContainerDetails(json(Map.of("Config",
						Map.of("Env", before.split(" ", -1), "Cmd", List.of("word"), "Labels",
								Map.of(Labels.SECRETS, "1"))))),
				IMAGE, new CreateRequest(json(Map.of("Env", after.split(" ", -1)))), List.of(SECRET),
				List.of("shell"))))
			.isEqualTo(lost);
	}

	@ParameterizedTest
	@CsvSource({ "shop_dockermod-files, 1", "shop_dockermod-data, 1", "shop_data, 0" })
	void compareNamesOnlyTheMountsOfTheDeploy(String volume, int lost) {
		JsonNode old = json(Map.of("HostConfig", Map.of("Mounts",
				List.of(Map.of("Source", volume, "Target", "/a", "VolumeOptions", Map.of("Subpath", "a"))))));
		assertThat(LostInputs.compare(new ContainerDetails(old), IMAGE, new CreateRequest(json(Map.of())), List.of(),
				List.of()))
			.hasSize(lost);
		assertThat(LostInputs.compare(new ContainerDetails(old), IMAGE, new CreateRequest(old), List.of(), List.of()))
			.isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Env | A=word        | A=          | the secret KEY
			Env | A=shell:word  | A=:         | the secret KEY
			Env | A=word        | A=word      | ''
			Env | A=word        | A=other     | ''
			Env | A=words B=1   | B=1         | ''
			Env | A=1           | A=          | ''
			Env | A=word        |             | the secret KEY
			Env | A=u:shell     |             | the value of A
			Env | DATA=/word    |             | ''
			Cmd | db -p word    | db -p       | the secret KEY
			Cmd | db -p=shell   | db -p= -v   | a value in the command
			Cmd | db -p shell   | db -p       | a value in the command
			Cmd | db -p shell   | db -p other | ''
			Cmd | db -p shell   | db          | ''
			""")
	void compareWithoutLabelNamesOnlyValuesThatAreLeftOut(String field, String before, @Nullable String after,
			String lost) {
		ContainerDetails old = new ContainerDetails(json(Map.of("Config", Map.of(field, before.split(" ", -1)))));
		JsonNode replacement = (after != null) ? json(Map.of(field, after.split(" ", -1))) : MissingNode.getInstance();
		assertThat(String.join(", ",
				LostInputs.compare(old, IMAGE, new CreateRequest(replacement), List.of(SECRET), List.of("shell", ""))))
			.isEqualTo(lost);
	}

	private static JsonNode json(Object value) {
		return JsonMapper.shared().valueToTree(value);
	}

}
