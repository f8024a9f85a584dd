package com.deblox.dockermod.features.deploys.containers;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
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
			"d29yZA==", "", false, null, List.of());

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

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					'composeFiles':['compose.yaml']            | /a/compose.yaml                          | ``           | new | ``
					'composeFiles':['compose.yaml']            | /a/compose.yaml,/a/more.yaml             | ``           | new | ``
					'composeFiles':['compose.yaml']            | /a/compose.yaml,/a/compose.override.yaml | ``           | new | --file compose.yaml
					'composeFiles':['compose.yaml','live.yml'] | /a/compose.yaml                          | ``           | new | --file compose.yaml --file live.yml
					'composeFiles':['compose.yaml','live.yml'] | /a/compose.yaml                          | ``           | old | ``
					'envFiles':['live/.env']                   | /a/compose.yaml                          | /a/test/.env | new | --env-file live/.env
					'envFiles':['live/.env']                   | /a/compose.yaml                          | /a/live/.env | new | ``
					'outerEnvFile':true                        | /a/compose.yaml                          | /a/.env      | new | --env-file
					'outerEnvFile':true                        | /a/compose.yaml                          | /etc/a.env   | new | ``
					""")
	void lostOptionsNamesThoseWithoutWhichTheSettingsDiffer(String options, String files, String envFiles, String hash,
			String lost) {
		ContainerDetails old = new ContainerDetails(
				json(Map.of("Config", Map.of("Labels", Map.of(Labels.CONFIG_HASH, "old")))));
		CreateRequest wanted = new CreateRequest(
				json(Map.of("Labels", Map.of(Labels.CONFIG_HASH, hash, Labels.PROJECT + ".working_dir", "/a",
						Labels.PROJECT + ".config_files", files, Labels.PROJECT + ".environment_file", envFiles))));
		assertThat(LostInputs.lostOptions(old, wanted, deploy(options)).findAny().orElse(""))
			.isEqualTo(lost.replaceFirst(".+", "the settings from $0"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			'Env':['A=s3://%s'] | file  | ``    | the value of A
			'Env':['A=s3://%s'] | file  | other | ``
			'Env':['A=%s']      | shell | test  | the value of A
			'Env':['A=%s']      | shell | other | ``
			'Image':'app:%s'    | shell | test  | the image
			'Labels':{'a':'%s'} | shell | ``    | the label a
			""")
	void lostValuesNamesThoseThatAreEmptyOrFallBack(String spec, String before, String after, String lost) {
		String config = "{" + spec.replace('\'', '"') + "}";
		ContainerDetails old = new ContainerDetails(
				json(Map.of("Config", JsonMapper.shared().readTree(config.formatted(before)))));
		CreateRequest wanted = new CreateRequest(JsonMapper.shared().readTree(config.formatted(after)));
		assertThat(LostInputs.lostValues(old, wanted, deploy("'variables':{'S':'shell'}")).findAny().orElse(""))
			.isEqualTo(lost);
	}

	private static Deploy deploy(String options) {
		return Deploy.running(new ProjectId("shop", "", "a"), 1, 0, "", null, ProjectLayout.of("/a"))
			.withFiles(Map.of(DeployOptions.FILE, "{" + options.replace('\'', '"') + "}", ".env", "F='file' # note",
					"compose.yaml", "services: {a: {command: '$F ${S:-test}'}}"), Map.of());
	}

}
