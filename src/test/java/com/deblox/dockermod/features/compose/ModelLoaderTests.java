package com.deblox.dockermod.features.compose;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.YamlExpansionTests;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretName;
import com.deblox.dockermod.lab.Lab;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.Mockito.mock;

/** Lets the lab's compose read the files. */
class ModelLoaderTests {

	private static final String COMPOSE = "/var/cache/dockermod-docker/sid/usr/bin/docker-compose";

	@Slow(sample = 1)
	@ParameterizedTest
	@CsvSource({ "../data, true", "..,  true", "../blog/data, true", "${UP}/data, true", "${PWD}/../data, true",
			"../../../../../../data, true", "./data, false", "../shop/data, false", "/srv/compose/data, false" })
	void leadsOutsideOnlyForARelativePathAboveTheFolder(String source, boolean isOutside) throws Exception {
		assumeTrue(Files.isExecutable(Path.of(COMPOSE)) && Lab.hasLandlock());
		try (Workspace workspace = new Workspace()) {
			ModelLoader loader = new ModelLoader(new ComposeProgram(new NodeName("a"), COMPOSE), workspace,
					new ProjectId("shop", "", "a"), ProjectLayout.of("/srv/compose/shop"), mock(), Map.of(),
					Caller.NODE);
			JsonNode model = loader.parse(Map.of(".env", "UP=..", "compose.yaml",
					"services: {web: {image: x, volumes: ['" + source + ":/data']}}"));
			assertThat(loader.leadsOutside(UnixPaths.clean(model.at("/services/web/volumes/0/source").asString())))
				.isEqualTo(isOutside);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "oldest-compose | web.env", "compose | web.env", "compose | {path: web.env, format: raw}" })
	void parseGivesTheValuesOfTheClusterPriority(String compose, String entry) throws Exception {
		String program = "/var/cache/dockermod-lab/" + compose + "/bin/docker-compose";
		assumeTrue(Files.isExecutable(Path.of(program)) && Lab.hasLandlock());
		Map<String, Secret> stored = Map.of("KEY", stored("KEY", "password", null, "web.env"), "TEXT",
				stored("TEXT", "a \"$b\" # c", true, "web.env"), "TAG", stored("TAG", "2", true, "other.env"),
				"COMPOSE_PROFILES", stored("COMPOSE_PROFILES", "a, web", true, ".env"));
		try (Workspace workspace = new Workspace()) {
			JsonNode model = new ModelLoader(new ComposeProgram(new NodeName("a"), program), workspace,
					new ProjectId("shop", "", "a"), ProjectLayout.of("/srv/shop"), mock(), stored, Caller.NODE)
				.parse(Map.of(".env", "TAG=1", "first.env", "KEY=sample\nOWN=1", "compose.yaml",
						"services: {web: {image: 'x:$TAG', profiles: [web], env_file: [first.env, " + entry
								+ "]}, off: {image: x, profiles: [debug]}}"));
			assertThat(model.path("services").propertyNames()).containsExactly("web");
			assertThat(model.at("/services/web/image").asString()).isEqualTo("x:2");
			assertThat(model.at("/services/web/environment")).isEqualTo(JsonMapper.shared()
				.valueToTree(Map.of("KEY", "dockermod-secret-KEY-", "OWN", "1", "TEXT", "a \"$$b\" # c")));
		}
	}

	@ParameterizedTest
	@CsvSource({ "changeme, 1", "dockermod-secret-KEY-, 0", "of-the-compose-file, 0" })
	void lineOfAnEnvFileInThePlaceOfASecretIsReported(String value, int findings) {
		Map<String, String> files = Map.of("compose.yaml", "services: {web: {env_file: web.env}}", "web.env",
				"KEY=changeme");
		JsonNode model = JsonMapper.shared()
			.valueToTree(Map.of("services", Map.of("web", Map.of("environment", Map.of("KEY", value)))));
		assertThat(new ModelVariables(mock(), ProjectLayout.of("/srv/shop"), files, DeployOptions.of(files),
				Map.of("KEY", stored("KEY", "password", null, "other.env")), false)
			.describeBypassed(model, "shop")).hasSize(findings)
			.allMatch((text) -> text.contains("'dockermod secret set -p shop KEY --into web.env'"));
	}

	@Test
	void parseRefusesAliasesThatExplodeWithoutCompose() throws IOException {
		try (Workspace workspace = new Workspace()) {
			ModelLoader loader = new ModelLoader(mock(), workspace, new ProjectId("shop", "", "a"),
					ProjectLayout.of("/srv/shop"), mock(), Map.of(), Caller.NODE);
			assertThatThrownBy(() -> loader.parse(Map.of("compose.yaml", YamlExpansionTests.explosion())))
				.hasMessageContaining("The aliases in compose.yaml expand");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			environment: {KEY: '${BIG}'}    | 131067 |
			environment: {KEY: '${BIG}'}    | 131068 | The variable KEY of the service web has 131,068 bytes
			environment: {KEY: '$BIG$BIG'}  | 70000  | The variable KEY of the service web has 140,000 bytes
			command: [echo, '${BIG}']       | 131072 | A word in the command of the service web
			""")
	void loadRefusesAValueThatIsTooLongForTheKernel(String setting, int bytes, @Nullable String refusal)
			throws IOException {
		assumeTrue(Files.isExecutable(Path.of(COMPOSE)) && Lab.hasLandlock());
		try (Workspace workspace = new Workspace()) {
			ModelLoader loader = new ModelLoader(new ComposeProgram(new NodeName("a"), COMPOSE), workspace,
					new ProjectId("shop", "", "a"), ProjectLayout.of("/srv/shop"), mock(),
					Map.of("BIG", stored("BIG", "x".repeat(bytes), null, ".env")), Caller.NODE);
			Throwable failure = catchThrowable(() -> loader
				.load(Map.of("compose.yaml", "services: {web: {image: x, " + setting + "}}"), Set.of(), List.of()));
			assertThat(String.valueOf(failure)).contains(String.valueOf(refusal));
			assertThat(failure == null).as(String.valueOf(failure)).isEqualTo(refusal == null);
		}
	}

	private static Secret stored(String name, String value, @Nullable Boolean plain, String envFile) {
		return new Secret(name, new SecretName("", "shop", name), 0, 0, "", Map.of(),
				Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8)), "", false, plain,
				List.of(envFile));
	}

}
