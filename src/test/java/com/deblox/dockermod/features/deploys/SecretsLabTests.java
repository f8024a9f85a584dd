package com.deblox.dockermod.features.deploys;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.lab.Person;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A secret reaches its containers, and its value appears nowhere else.
 */
class SecretsLabTests extends LabTests {

	/** Starts each value. */
	private static final String MARK = "m4rked";

	private static final String FIRST = MARK + "-1 $a \"b\" \\";

	private static final String WEB = "shop-web-1";

	private final StringBuilder seen = new StringBuilder();

	@TempDir
	Path folder;

	private LabNode client = node1;

	@AfterEach
	void clean() {
		repair();
		shop().clean();
		FailoverLab.clear();
		MoveLab.clear();
		await(30).until(() -> node1.send("GET", "/secrets")
			.json()
			.findValuesAsString("ID")
			.stream()
			.allMatch((id) -> node1.send("DELETE", "/secrets/" + id).status() == 204));
	}

	private DeployLab shop() {
		return new DeployLab(this.folder.resolve("checkout"), this.client);
	}

	private void write(String variables) throws IOException {
		shop().write("compose.yaml", """
				name: shop
				services:
				  web:
				    image: busybox
				    command: [sh, -c, 'echo "$$WORD"; sleep 1000']
				    stop_signal: SIGKILL
				    restart: always
				    network_mode: none
				    environment: ['WORD=${WORD:?}', %s]
				    secrets: [{source: key, uid: '70', mode: 0400}]
				    healthcheck: {test: '[ "$$V" != bad ]', interval: 500ms, retries: 2, start_period: 1ms}
				secrets: {key: {external: true}}
				""".formatted(variables));
	}

	private String run(int status, String... words) {
		Dockermod result = Dockermod.run(this.client, words);
		assertThat(result.status()).as(result.toString()).isEqualTo(status);
		this.seen.append(result);
		return result.toString();
	}

	private String deploy(int status) {
		return run(status, shop().words("--from-checkout"));
	}

	private String set(String name, String value) throws IOException {
		return run(0, "secret", "set", "-p", "shop", name, "--file",
				Files.writeString(this.folder.resolve("value"), value).toString());
	}

	private static String values() {
		return DeployLab.docker("exec", WEB, "sh", "-c",
				"cd /run/secrets; printf '%s|' \"$WORD\" $(stat -c %u:%a key); cat key");
	}

	@Test
	void valueReachesOnlyItsContainers() throws IOException {
		write("URL");
		set("WORD", FIRST + "\n");
		assertThat(deploy(1)).contains("no secret key for the project shop");
		DeployLab.docker("secret", "create", "key",
				Files.writeString(this.folder.resolve("key"), MARK + "\0k").toString());
		shop().write(".env", "WORD=own\nURL=x:${WORD}");
		assertThat(deploy(1)).contains("secret WORD counts");
		run(0, shop().words("--from-checkout", "--accept", "shadowed-secret"));
		assertThat(values()).isEqualTo(FIRST + "|70:400|" + MARK + "\0k");
		assertThat(DeployLab.docker("exec", WEB, "env")).contains("URL=x:" + FIRST);
		assertThat(deploy(0)).containsPattern("web +keep");
		assertThat(lab.docker("node2", "secret", "rm", "key").output()).contains("in use by " + WEB);
		shop().write("../new.env", "WORD='%s-2$b'".formatted(MARK));
		assertThat(run(0, "secret", "set", "-p", "shop", "--env-file", this.folder + "/new.env"))
			.contains("old value stays in " + WEB);
		write("V=bad");
		assertThat(deploy(1)).contains("***", "is rolled back");
		write("V=2");
		assertThat(deploy(0)).contains("secret WORD", "start-first");
		run(0, "rollback", "shop");
		assertThat(values()).startsWith(MARK + "-2$b|");
		assertThat(shop().run("secret", "export", "-p", "shop", "WORD")).isEqualTo(MARK + "-2$b");
		assertThat(run(0, "audit")).containsPattern("secret export +success +WORD");
		String archive = search();
		shop().clean();
		DeployLab.docker("secret", "rm", "key", "shop/WORD");
		assertThat(run(1, "backups", "restore", archive, "node2", "--start")).contains("Nothing was restored",
				"no secret WORD, key");
	}

	@Test
	@Tag("release-outages")
	void containerOfAUserKeepsItsVersionsThroughAMoveAStopOfAllNodesAndAFailover() throws IOException {
		this.client = new LabNode("node1", node1.uri(), Person.of(node1, this.folder, "ann", "user").token());
		write("'" + FailoverLab.SIMPLE + "'");
		set("WORD", FIRST);
		set("key", MARK + "-old");
		deploy(0);
		set("key", MARK + "-new");
		MoveLab.move(node1, MoveLab.order("project", "shop", "node2"));
		Lab.NODES.forEach((host) -> breaks("kill", host));
		repair();
		breaks("kill-host", "node2");
		FailoverLab.await(120).untilAsserted(() -> assertThat(values()).isEqualTo(FIRST + "|70:400|" + MARK + "-old"));
		repair();
		await(60).until(() -> MoveLab.containers("node2").isEmpty());
		deploy(0);
		assertThat(values()).endsWith("-new");
		search();
	}

	@Test
	@Tag("release-variants")
	void secretTakesOverFromAnEnvFileAndLeavesTheHostAfterItsLastUse() throws IOException {
		String name = "DOCKER_INFLUXDB_INIT_PASSWORD";
		write(name + "=plain");
		set("WORD", FIRST);
		set("key", MARK);
		deploy(0);
		set(name, MARK);
		write("V=1");
		assertThat(deploy(1)).contains("would lose the variable " + name);
		write(name);
		shop().write("compose.override.yaml", "services: {web: {hostname: $WORD, labels: [a=$key]}}");
		assertThat(deploy(1)).contains("hostname of the service web has ${WORD}",
				"labels of the service web has ${key}");
		shop().write("compose.override.yaml", "services: {web: {secrets: !reset []}}");
		deploy(0);
		assertThat(DeployLab.docker("exec", WEB, "env")).contains(name + "=" + MARK);
		await(90).untilAsserted(() -> assertThat(MoveLab.folderOf("node1", "shop_dockermod-files").resolve("secrets"))
			.isEmptyDirectory());
	}

	/**
	 * Searches for the values in all that the nodes have told and written, and returns
	 * the file of a backup.
	 */
	private String search() throws IOException {
		Path archive = this.folder.resolve("shop.tar");
		new DeployLab(this.folder, node1).run("backups", "create", "--project", "shop", "--live", "-o",
				archive.toString());
		run(0, "secret", "ls");
		run(0, "rollback", "shop", "--list");
		for (String path : List.of("/secrets", "/containers/json", "/cluster/problems", "/cluster/restarts",
				"/cluster/projects/shop/files", "/cluster/projects/shop/deploys?files=1&all=true",
				"/cluster/projects/shop/progress")) {
			Answer answer = this.client.send("GET", path);
			assertThat(answer.status()).as(path).isEqualTo(200);
			this.seen.append(answer.text());
		}
		assertThat(this.seen).doesNotContain(MARK, Sha256.hex(FIRST).substring(0, 12));
		assertThat(
				Lab.execute(
						List.of("sh", "-c",
								"cd " + lab.folder() + "; grep -rl " + MARK + " " + archive
										+ " node*/node.log node*/audit node*/compose-*; echo $?"))
					.strip())
			.isEqualTo("1");
		return archive.toString();
	}

}
