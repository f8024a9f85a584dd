package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that a deploy finds what compose reads, with the lab's versions of compose.
 */
@ParameterizedClass
@ValueSource(strings = { "/var/cache/dockermod-docker/sid/usr/bin/docker-compose",
		"/var/cache/dockermod-lab/compose/bin/docker-compose" })
class DeployDiscoveryTests {

	private final String compose;

	private DeployFixture user;

	DeployDiscoveryTests(String compose) {
		this.compose = compose;
	}

	@BeforeEach
	void setUp(@TempDir Path home) throws IOException {
		this.user = new DeployFixture(home);
		assumeTrue(Files.isExecutable(Path.of(this.compose)));
		this.user.program("docker", "shift; exec " + this.compose + " \"$@\"");
	}

	@AfterEach
	void close() {
		this.user.close();
	}

	@Slow(sample = 1)
	@Test
	void deployKeepsTheSecretsOfBuildsOnThisMachine() throws IOException {
		this.user.write("compose.yaml", """
				services:
				  web: {build: {context: ., secrets: [npm, both, listed]}}
				  task: {image: x, profiles: [tasks], secrets: [both]}
				secrets: {npm: {environment: NPM}, both: {environment: BOTH}, listed: {environment: LISTED}}
				""");
		this.user.write(".env", "A=1\nLISTED='3' # note\nBOTH=4\n");
		this.user.variables.putAll(Map.of("NPM", "1", "BOTH", "2"));
		this.user.preview("\"onHost\": true,");
		assertThat(this.user.deploy("--no-build").err()).contains("with the build secret LISTED")
			.doesNotContain("BOTH");
		assertThat(this.user.sent("/files/.env").asString()).contains("LISTED='3'");
		this.user.preview("\"onHost\": false,");
		assertThat(this.user.deploy("--no-build").err()).isEmpty();
		assertThat(this.user.sent("/files/.env").asString()).isEqualTo("A=1\nLISTED=\nBOTH=4\n");
		assertThat(this.user.sent("/options/variables")).hasToString("{\"BOTH\":\"2\",\"NPM\":\"\"}");
	}

	@Test
	void listInputsNamesWhatIsBuiltMountedAndReadAboveTheFolder() throws IOException {
		this.user.variables.put("HOME", "/nonexistent");
		this.user.write("compose.yaml", """
				include: [../db/compose.yaml]
				services:
				  web:
				    build: {context: ../app, dockerfile: ../images/Web, additional_contexts: {lib: ../lib}}
				    volumes: ['./current:/conf:ro']
				  task: {build: ../tools, profiles: [tasks]}
				""");
		this.user.write("../db/compose.yaml", "services: {db: {image: x, env_file: db.env}}");
		this.user.write("../db/db.env", "A=1");
		Files.createSymbolicLink(this.user.project.resolve("current"), this.user.write("../conf/v1", ""));
		assertThat(this.user.deploy("--list-inputs").out().lines().map((line) -> line.replaceFirst(".*/my work/", "")))
			.contains("shop/.env", "app", "images/Web", "lib", "conf/v1", "tools", "db/compose.yaml", "db/db.env");
		assertThat(this.user.deploys).isEmpty();
	}

	@Test
	void listInputsRefusesTheHomeFolder() throws IOException {
		this.user.variables.put("HOME", "/nonexistent");
		for (String source : List.of("~/data", "${HOME}/data")) {
			this.user.write("compose.yaml", "services: {web: {image: x, volumes: ['" + source + ":/data']}}");
			assertThat(this.user.deploy("--list-inputs").err()).contains("a push has no home folder");
		}
	}

	@Test
	void deployWhenComposeCannotPrintAnSshKeyNamesTheSettingAndARemedy() throws IOException {
		this.user.write("compose.yaml", "services: {web: {build: {context: ., ssh: [default=../key]}}}");
		assertThat(this.user.deploy("--no-build").err()).contains("'build.ssh'", "ssh-add");
		this.user.write("compose.yaml", "services: {web: {build: {context: ., ssh: [default]}}}");
		assertThat(this.user.deploy("--no-build").status()).isZero();
	}

	@Slow(sample = 1)
	@Test
	void deployFollowsAllReferencesAndSendsOnlyUsedVariables() throws IOException {
		this.user.write("compose.yaml", """
				\uFEFFinclude: [{path: "${PART}/compose.yaml"}]
				x-common: &common
				  env_file: [web.env, {path: none.env, required: false}]
				services:
				  web:
				    <<: *common
				    extends: {file: base/base.yaml, service: middle}
				    command: echo $$ESCAPED ${A:-${B}} # $COMMENT
				    environment: {PASSED: , SET: x}
				    label_file: labels
				    volumes: ["${PWD}/a$$b:/a", "./my conf:/conf:ro", /etc/hostname:/h:ro]
				    secrets: [key, word]
				    build: {context: ., secrets: [npm]}
				  debug: {image: x, profiles: [debug], env_file: debug.env}
				secrets: {key: {file: key.txt}, npm: {file: npmrc}, word: {environment: WORD}}
				""".replace("\n", "\r\n"));
		this.user.write("compose.override.yaml", "services: {web: {ports: !reset []}}");
		this.user.write(".env", "\uFEFFPART=db\r\nC='$QUOTED'\r\n");
		this.user.write("web.env", "BARE\r\nD=${IN_FILE}\r\n# $COMMENT");
		this.user.write("base/base.yaml",
				"services: {middle: {extends: top}, top: {image: x, env_file: top.env, environment: [LISTED]}}");
		this.user.write("db/compose.yaml", "services: {db: {image: x, env_file: $NAME.env}}");
		this.user.write("db/.env", "NAME=db");
		for (String name : "base/top.env,db/db.env,labels,debug.env,key.txt,npmrc,my conf/a,a$b/c".split(",", -1)) {
			this.user.write(name, "K=v");
		}
		for (String name : "ESCAPED B COMMENT PASSED SET WORD QUOTED BARE IN_FILE LISTED".split(" ", -1)) {
			this.user.variables.put(name, "1");
		}
		CommandResult result = this.user.deploy("--no-build");
		assertThat(result.err()).isEmpty();
		assertThat(result.out()).contains("sends a folder): a$b\n");
		assertThat(this.user.sent("/files").propertyNames()).containsExactlyInAnyOrder("compose.yaml",
				"compose.override.yaml", ".env", "web.env", "base/base.yaml", "base/top.env", "db/compose.yaml",
				"db/.env", "db/db.env", "labels", "key.txt", "my conf/a", "debug.env");
		assertThat(this.user.sent("/options/variables").propertyNames()).containsExactly("B", "BARE", "IN_FILE",
				"LISTED", "PASSED", "WORD");
		assertThat(this.user.sent("/options/envFiles")).isEmpty();
	}

	@Test
	void deploySendsTheHomeFolderAsAPath() throws IOException {
		this.user.write("compose.yaml", "services: {web: {image: x, command: ls ~}}");
		this.user.variables.put("HOME", this.user.project + "/");
		assertThat(this.user.deploy("--no-build").status()).isZero();
		assertThat(this.user.sent("/options/home").asString()).isEqualTo(this.user.project.toString());
	}

	@Test
	void findWhenBelowTheProjectSearchesUpwards() throws IOException {
		this.user.write("docker-compose.yml", "name: ${NAME}\nservices: {web: {image: x}}");
		this.user.write(".env", "NAME=blog\nCOMPOSE_PROFILES=a, b");
		LocalProject project = find(Files.createDirectory(this.user.project.resolve("src")));
		assertThat(project.name()).isEqualTo("blog");
		assertThat(project.directory()).isEqualTo(this.user.project);
		assertThat(project.profiles()).containsExactly("a", "b");
	}

	@Test
	void findWhenDotEnvNamesTheFilesSendsTheValuesOfBothEnvFiles() throws IOException {
		this.user.write(".env", "COMPOSE_FILE=prod/a.yaml:prod/b.yaml\nCOMPOSE_PROJECT_NAME=shop\nTAG=2\nUNUSED=1");
		this.user.write("prod/.env", "TAG=1\nWORD='a$b'");
		this.user.write("prod/a.yaml", "services: {web: {image: 'x:${TAG}'}}");
		this.user.write("prod/b.yaml", "services: {web: {command: $WORD}}");
		LocalProject project = find(this.user.project);
		assertThat(project.name()).isEqualTo("shop");
		assertThat(project.model().at("/services/web/image").asString()).isEqualTo("x:2");
		ObjectNode request = JsonNodeFactory.instance.objectNode();
		new DeployFiles(project).addTo(request);
		assertThat((JsonNode) request.withObjectProperty("options").without("model")).isEqualTo(CliJson.read("""
				{"composeFiles": ["a.yaml", "b.yaml"], "envFiles": [], "profiles": [], "modes": {},
				"variables": {"TAG": "2", "WORD": "a$b"}}"""));
	}

	@Test
	void deployWhenFilesAreAboveTheProjectNamesThem() throws IOException {
		this.user.write("compose.yaml", """
				services: {web: {image: x, env_file: ../web.env, volumes: ["${UP}/conf:/c:ro", "../data:/d"]}}""");
		this.user.write("../web.env", "A=1");
		this.user.write("../conf/a", "a");
		this.user.write("../data/a", "a");
		String envFile = this.user.write("prod.env", "UP=..").toString();

		assertThat(this.user.deploy("--env-file", envFile).out()).contains("Stored files: ../conf",
				"sends a folder): ../data\n");
		assertThat(this.user.sent("/options/outside").propertyNames()).containsExactly("../web.env");
		assertThat(this.user.sent("/options/envFiles")).hasToString("[\"prod.env\"]");
	}

	private LocalProject find(Path folder) {
		return new ComposeOptions()
			.locate(new LocalCompose(this.user.environment(OutputStream.nullOutputStream()), folder))
			.read(Map.of());
	}

}
