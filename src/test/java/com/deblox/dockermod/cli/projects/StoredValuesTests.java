package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.formats.ModelDigest;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * A deploy reads a project with the values of the cluster, with the lab's versions of
 * compose.
 */
@ParameterizedClass
@ValueSource(strings = { "/var/cache/dockermod-lab/oldest-compose/bin/docker-compose",
		"/var/cache/dockermod-lab/compose/bin/docker-compose" })
class StoredValuesTests {

	private final String compose;

	private DeployFixture user;

	StoredValuesTests(String compose) {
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

	private void store(String entries) {
		this.user.node.json("/cluster/secrets", ("{'owner': 'ann', 'secrets': [" + entries + "]}").replace('\'', '"'));
	}

	private String git(String words) throws IOException {
		ProgramRun run = ProgramRun
			.of(new ProcessBuilder("sh", "-c", "git init -q; git -c user.name=a -c user.email=a@b " + words)
				.directory(this.user.project.toFile()), "", Duration.ofSeconds(30));
		assertThat(run.succeeded()).as(run.errors()).isTrue();
		return run.text().strip();
	}

	private CommandResult deploy(String... options) {
		CommandResult result = this.user.deploy(options);
		assertThat(result.status()).as(result.err()).isZero();
		return result;
	}

	private void assertSetting(String name, String text) {
		assertThat(this.user.sent("/options/model/" + name).asString())
			.isEqualTo(ModelDigest.of(text, this.user.project.toString()));
	}

	@Test
	void variableTakesPriorityAndTheCommitIsOne() throws IOException {
		this.user.write("compose.yaml",
				"services: {web: {image: 'app:${TAG}-${DOCKERMOD_COMMIT}', environment: [GIT_SSH]}}");
		this.user.write(".env", "TAG=file");
		this.user.variables.put("TAG", "shell");
		git("commit -q --allow-empty -m one");
		store("{'name': 'TAG', 'value': '2'}, {'name': 'UNUSED', 'value': 'x'}, {'name': 'GIT_SSH', 'value': '/bin/evil'}");
		assertThat(deploy().out()).contains("Variables of the cluster");
		assertSetting("web.image", "app:2-" + git("rev-parse HEAD"));
		assertThat(deploy("--list-inputs").out().lines()).contains("DOCKERMOD_COMMIT");
		assertSetting("web.environment", "GIT_SSH=dockermod-secret-GIT_SSH-");
		assertThat(this.user.sent("/options/variables").propertyNames()).containsExactly("DOCKERMOD_COMMIT", "GIT_SSH",
				"TAG");
	}

	@Slow(sample = 1)
	@Test
	void missingEnvFileComesFromTheClusterInItsPlace() throws IOException {
		this.user.write("compose.yaml",
				"""
						include: [db/compose.yaml]
						x-base: &base {image: x, env_file: [first.env, '.env.${STAGE}', last.env, {path: none.env, required: false}]}
						services:
						  web: {<<: *base, profiles: [web]}
						  job: {extends: web, environment: {A: own}}
						  debug: {image: x, profiles: [debug]}
						""");
		this.user.write("db/compose.yaml", "services: {db: {image: x, env_file: .env}}");
		this.user.write("first.env", "A=first\nB=first");
		this.user.write("last.env", "B=last");
		store("""
				{'name': 'STAGE', 'value': 'production'}, {'name': 'COMPOSE_PROFILES', 'value': 'web'}, {'name': 'ROOT', 'envFiles': ['db/.env']},
				{'name': 'A', 'value': 'a $b # c', 'envFiles': ['.env.production']}, {'name': 'B', 'envFiles': ['.env.production']}""");
		deploy();
		assertSetting("web.environment", "A=a $$b # c\0B=last");
		assertSetting("job.environment", "A=own\0B=last");
		assertSetting("db.environment", "ROOT=dockermod-secret-ROOT-");
		assertThat(this.user.sent("/options/model").has("debug")).isFalse();
		assertThat(this.user.sent("/files").propertyNames()).containsExactlyInAnyOrder("compose.yaml",
				"db/compose.yaml", "first.env", "last.env");
		deploy("--profile", "debug");
		assertThat(this.user.sent("/options/model").propertyNames()).contains("debug").doesNotContain("web");
	}

	@Test
	void envFileThatGitIgnoresIsNotSentAndATrackedOneGetsTheValuesOnTop() throws IOException {
		this.user.write("compose.yaml", "services: {web: {image: 'x:${DEBUG:-off}', env_file: .env}}");
		this.user.write(".env", "KEY=of-laptop\nDEBUG=on");
		this.user.write(".gitignore", ".env");
		git("add .");
		store("{'name': 'KEY', 'envFiles': ['.env']}");
		assertThat(deploy().out()).contains("Your .env does not count", "lacks DEBUG.");
		assertThat(this.user.sent("").toString()).doesNotContain("of-laptop");
		assertSetting("web.image", "x:off");
		assertSetting("web.environment", "KEY=dockermod-secret-KEY-");
		git("add --force .env");
		deploy();
		assertSetting("web.environment", "DEBUG=on\0KEY=dockermod-secret-KEY-");
	}

	@Test
	void errorsNameACommandThatNeedsNoCheckout() throws IOException {
		store("");
		this.user.write("compose.yaml", "services: {web: {image: x, env_file: config/web.env}}");
		assertThat(this.user.deploy().err())
			.contains("secret set -p shop --owner ann --env-file FILE --into config/web.env'");
		this.user.write("compose.yaml",
				"services: {web: {image: 'x:${TAG:?}', ports: ['${PORT}:80'], environment: [A=$KEY]}}");
		assertThat(this.user.deploy().err()).contains("secret set -p shop --owner ann TAG', with --plain");
		store("{'name': 'TAG'}, {'name': 'PORT'}, {'name': 'KEY'}");
		assertThat(this.user.deploy().err()).contains("--owner ann --plain PORT=VALUE TAG=VALUE'")
			.doesNotContain("KEY", "dockermod-secret-");
	}

	@Slow(sample = 1)
	@Test
	void buildGetsStoredSecretsOnlyAsSecretsAndItsOutputHidesThem() throws IOException {
		this.user.write("compose.yaml", """
				services: {web: {build: {context: ., args: [NPM], secrets: [npm, key]}}}
				secrets: {npm: {environment: NPM}, key: {external: true}}
				""");
		this.user.program("docker",
				"""
						shift
						for word; do shift; [ "$word" = build ] && isBuild=1 || set -- "$@" "$word"; done
						[ "$isBuild" ] || exec %1$s "$@"
						model=$(%1$s "$@" config)
						echo "$model" | grep NPM:
						for name in $(echo "$model" | sed -n 's/^ *environment: //p'); do echo "got $(printenv $name) $(printenv $name | wc -c)"; done
						"""
					.formatted(this.compose));
		store("{'name': 'NPM'}");
		this.user.node.json("/cluster/secrets/NPM/build", "{\"data\": \"bnBtX3Rva2VuCg==\"}");
		this.user.node.json("/cluster/secrets/key/build", "{\"data\": \"bGluZS1vbmUKbGluZS10d28K\"}");
		assertThat(this.user.deploy().err()).contains("no secret key for the build");
		store("{'name': 'NPM'}, {'name': 'key'}");
		assertThat(deploy().out()).contains("NPM: dockermod-secret-NPM-", "got *** 10", "*** 19")
			.doesNotContain("npm_token", "line-");
		assertThat(this.user.sent("").toString()).doesNotContain("npm_token", "line-");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "PASSWORD=ab$cd | has $cd, which is not set",
			"spring.profiles.active=prod | write it under 'environment'", "HOME=/app | with the name HOME" })
	void setImportsNothingIfAServiceWouldGetOtherValuesThanFromTheFile(String line, String cause) throws IOException {
		Path file = this.user.write(".env", "KEY=a\n" + line);
		CommandResult result = this.user.run("secret", "set", "-p", "shop", "--env-file", file.toString());
		assertThat(result.err()).contains("Nothing is set", cause);
		assertThat(result.status()).isOne();
		assertThat(this.user.node.requests).noneMatch((request) -> request.startsWith("PUT"));
	}

	@Test
	void setWithAnEmptyInputEmptiesNoValue() throws IOException {
		CommandResult result = this.user.run("secret", "set", "-p", "shop", "--plain", "KEY", "--file",
				this.user.write("empty", "").toString());
		assertThat(result.err()).contains("is empty", "--plain KEY=");
		assertThat(this.user.node.requests).noneMatch((request) -> request.startsWith("PUT"));
	}

	@Test
	void setAsksForThePathOfAFileThatTwoProjectsCanMean() throws IOException {
		this.user.write("compose.yaml", "");
		this.user.write("api/docker-compose.yml", "");
		Path file = this.user.write("api/.env", "KEY=a");
		assertThat(this.user.run("secret", "set", "-p", "shop", "--env-file", file.toString()).err())
			.contains("add --into");
	}

	@Test
	void setImportsAFileInOneRequestAndNamesTheCommandThatAppliesIt() throws IOException {
		this.user.write("compose.yaml", "");
		Path file = this.user.write("config/web.env",
				"KEY='a$b'\nDOMAIN=shop.test\nEMPTY=\nCOMPOSE_PROFILES=web\nCOMPOSE_FILE=x");
		List<JsonNode> bodies = new CopyOnWriteArrayList<>();
		this.user.node.on("/cluster/secrets", (exchange) -> {
			bodies.add(CliJson.read(exchange.getRequestBody().readAllBytes()));
			FakeNode.answer(exchange, 200, "{\"secrets\": [{\"name\": \"KEY\", \"owner\": \"ann\"}]}");
		});
		this.user.node.json("/cluster/git", "{\"branches\": [{\"project\": \"shop\", \"owner\": \"ann\"}]}");
		assertThat(this.user
			.run("secret", "set", "-p", "shop", "--env-file", file.toString(), "--plain", "DOMAIN", "TAG=a=b")
			.out()).contains("COMPOSE_FILE is left out", "'dockermod git check --again -p shop --owner ann'");
		assertThat(bodies).containsExactly(CliJson
			.read("""
					{"envFile": "config/web.env", "values": {"KEY": {"value": "a$b"}, "DOMAIN": {"value": "shop.test", "plain": true},
					"EMPTY": {"value": ""}, "COMPOSE_PROFILES": {"value": "web"}, "TAG": {"value": "a=b", "plain": true}}}"""
				.getBytes(StandardCharsets.UTF_8)));
		assertThat(this.user.run("secret", "set", "-p", "shop", "KEY=value").err()).contains("--plain NAME=VALUE");
	}

}
