package com.deblox.dockermod.features.git;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.deploys.DeployLab;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabTests;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A project gets its variables, its env file and the secret of its build from the
 * cluster.
 */
@Tag("release-variants")
class VariablesLabTests extends LabTests {

	/** Starts each secret. */
	private static final String MARK = "m4rked";

	private static final String COMPOSE = """
			name: shop
			services:
			  web:
			    profiles: [web]
			    image: shop-web:${TAG:?}
			    build: {context: ., args: [TAG, DOCKERMOD_COMMIT], secrets: [npm]}
			    command: sleep 1000
			    stop_signal: SIGKILL
			    env_file: .env
			    labels: ['site=${DOMAIN:?}']
			    healthcheck: {test: 'true', interval: 500ms}
			  debug: {image: busybox, profiles: [debug]}
			secrets: {npm: {environment: NPM_TOKEN}}
			""";

	private static final String DOCKERFILE = """
			FROM busybox
			ARG TAG DOCKERMOD_COMMIT
			RUN --mount=type=secret,id=npm echo "token $(cat /run/secrets/npm)"; echo $TAG $DOCKERMOD_COMMIT $(wc -c </run/secrets/npm) >/built
			""";

	private final StringBuilder seen = new StringBuilder();

	@TempDir
	Path folder;

	private GitServer server;

	@BeforeEach
	void serve() throws IOException {
		this.server = GitServer.forLab(this.folder);
		Files.writeString(this.server.file("compose.yaml"), COMPOSE);
		Files.writeString(this.server.file(".gitignore"), ".env\n");
	}

	@AfterEach
	void clean() {
		this.server.close();
		for (String owner : List.of("-", "alice")) {
			node1.send("DELETE", "/cluster/git/shop?owner=" + owner);
			Dockermod.run(node1, "projects", "purge", "shop", "--owner", owner, "--volumes", "--yes");
		}
	}

	@Test
	void pushAndDeployByHandUseTheValuesOfTheCluster() throws IOException {
		String commit = this.server.push("Dockerfile", DOCKERFILE);
		run(1, "git", "connect", this.server.serveSsh(), "--on", "node2");
		this.server.allow(node1.send("GET", "/cluster/git").json().at("/branches/0/deployKey").asString());
		Path file = Files.writeString(this.folder.resolve("production.env"),
				"PASSWORD='" + MARK + " $a'\nDOMAIN=shop.test\nTAG=one\nEMPTY=\nCOMPOSE_PROFILES=web\n");
		assertThat(run(0, "secret", "set", "--env-file", file.toString(), "--into", ".env", "--plain", "TAG"))
			.contains("'dockermod git check --again -p shop'");
		run(0, "secret", "set", "NPM_TOKEN", "--file", Files.writeString(file, MARK + "-npm\n").toString());
		assertThat(run(1, "git", "check")).contains("secret set -p shop --plain DOMAIN=VALUE");
		run(0, "secret", "set", "--plain", "DOMAIN=shop.test");
		assertThat(run(0, "git", "check", "--again")).contains("token ***");
		assertThat(inWeb("cat /built; echo \"$PASSWORD|${EMPTY-unset}|$NPM_TOKEN\""))
			.matches("one " + commit + "\\w* 10\n" + MARK + " \\$a\\|\\|");
		assertThat(describeWeb()).isEqualTo("shop-web:one shop.test");

		Files.writeString(this.server.file(".env"), "PASSWORD=" + MARK + "-of-laptop\nCOMPOSE_PROFILES=debug\n");
		run(0, "secret", "set", "--plain", "TAG=two", "DOMAIN=new.test");
		run(0, "secret", "rm", "PASSWORD");
		assertThat(run(0, "deploy", "--from-checkout", "--project-directory", this.server.repository().toString()))
			.contains("Your .env does not count", "token ***");
		assertThat(describeWeb()).isEqualTo("shop-web:two new.test");
		assertThat(inWeb("cut -c1-3 /built; echo ${PASSWORD-unset}")).isEqualTo("two\nunset");
		assertThat(run(1, "rollback")).contains("had DOMAIN=shop.test", "--accept changed-variable");
		run(0, "rollback", "--accept", "changed-variable");
		assertThat(inWeb("cut -c1-3 /built")).isEqualTo("one");

		assertThat(run(0, "secret", "ls")).containsPattern("DOMAIN .* new.test");
		this.seen.append(DeployLab.docker("history", "--no-trunc", "shop-web:two"))
			.append(node1.send("GET", "/cluster/projects/shop/deploys?files=1&all=true").text())
			.append(node1.send("GET", "/cluster/projects/shop/files").text());
		assertThat(run(0, "audit")).contains("NPM_TOKEN");
		assertThat(this.seen).doesNotContain(MARK);
	}

	/**
	 * As in Immich and Mastodon, one file has the variables of the compose file, and
	 * another those of a service.
	 */
	@Test
	void projectOfAUserGetsItsEnvFilesAlsoInTasksAndRestarts() throws IOException {
		this.server.push("app/compose.yaml",
				"""
						x-app: &app {image: 'busybox:${VERSION:-none}', command: sleep 1000, stop_signal: SIGKILL, healthcheck: {test: 'true', interval: 500ms}}
						services:
						  web: {<<: *app, env_file: [.env, .env.production], volumes: ['${UPLOADS}:/data'], mem_limit: '${MEMORY}'}
						  task: {<<: *app, env_file: .env.production, profiles: [tasks]}
						volumes: {uploads: {}}
						""");
		run(1, "git", "connect", this.server.serveSsh(), "--path", "app", "--owner", "alice");
		this.server.allow(node1.send("GET", "/cluster/git").json().at("/branches/0/deployKey").asString());
		String dotEnv = Files
			.writeString(this.folder.resolve(".env"), "VERSION=latest\nUPLOADS=uploads\nMEMORY=64m\nDB=" + MARK + "-db")
			.toString();
		assertThat(run(0, "secret", "set", "--env-file", dotEnv, "--dry-run"))
			.contains("DB of the project shop would be set");
		run(0, "secret", "set", "--owner", "alice", "--env-file", dotEnv);
		assertThat(run(1, "git", "check")).contains("--owner alice --plain MEMORY=VALUE UPLOADS=VALUE VERSION=VALUE");
		run(0, "secret", "set", "--owner", "alice", "--env-file", dotEnv, "--plain", "MEMORY", "UPLOADS", "VERSION");
		assertThat(run(1, "git", "check", "--again")).contains("--owner alice --env-file FILE --into .env.production");
		run(0, "secret", "set", "--owner", "alice", "--env-file",
				Files.writeString(this.folder.resolve(".env.production"), "KEY=" + MARK + "-key\nSMTP=").toString());
		run(0, "git", "check", "--again");
		assertThat(inWeb("echo $DB $KEY")).isEqualTo(MARK + "-db " + MARK + "-key");

		run(0, "secret", "set", "--owner", "alice", "--plain", "SMTP=mail.test");
		run(0, "restart", "--owner", "alice");
		assertThat(inWeb("echo $SMTP")).isEqualTo("mail.test");
		assertThat(Dockermod
			.run(node1, "run", "-p", "shop", "--owner", "alice", "task", "sh", "-c", "echo \"$KEY|$DB|$SMTP\"")
			.toString()).contains(MARK + "-key||mail.test");
		assertThat(this.seen).doesNotContain(MARK);
	}

	private String run(int status, String... words) {
		Dockermod result = Dockermod.run(node1,
				Stream.concat(Stream.of(words), words[0].equals("audit") ? Stream.empty() : Stream.of("-p", "shop"))
					.toArray(String[]::new));
		assertThat(result.status()).as(result.toString()).isEqualTo(status);
		this.seen.append(result);
		return result.toString();
	}

	private static String describeWeb() {
		return DeployLab.docker("inspect", "-f", "{{.Config.Image}} {{.Config.Labels.site}}", "shop-web-1");
	}

	private static String inWeb(String command) {
		return DeployLab.docker("exec", "shop-web-1", "sh", "-c", command);
	}

}
