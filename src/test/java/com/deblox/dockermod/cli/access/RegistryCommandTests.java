package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** The commands that send the logins of {@code docker login}. */
class RegistryCommandTests {

	private final FakeNode node = new FakeNode();

	@TempDir
	private Path folder;

	@BeforeEach
	void login() throws IOException {
		Files.writeString(this.folder.resolve("config.json"),
				"{\"auths\": {\"a.io\": {\"auth\": \"YTpi\"}, \"b.io\": {\"auth\": \"YTpj\"}, \"c.io\": {\"auth\": \"YTpk\"}}}");
	}

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void loginSendsTheUsersLoginForOneRegistry() {
		List<String> bodies = new ArrayList<>();
		this.node.on("/cluster/registries/a.io", (exchange) -> {
			bodies.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			FakeNode.answer(exchange, 200, "{}");
		});
		assertThat(run("registry login a.io").out()).isEqualTo("The cluster has your login for a.io.\n");
		assertThat(run("registry login d.io").err()).contains("run 'docker login d.io' first");
		assertThat(run("registry login ada").status()).isEqualTo(2);
		assertThat(bodies).containsExactly("{\"auth\":\"YTpi\"}");
	}

	@Test
	void updateSendsTheLoginsForItsContainers() {
		String row = "{\"containerId\": \"%1$s\", \"name\": \"%1$s\", \"image\": \"%1$s.io/x\", \"state\": \"running\", \"labels\": {\"com.docker.compose.project\": \"%2$s\"}}";
		this.node
			.json("/cluster/containers",
					"{\"total\": 3, \"containers\": [" + row.formatted("a", "shop") + "," + row.formatted("b", "shop")
							+ "," + row.formatted("c", "blog") + "]}")
			.json("/cluster/updates", "{\"complete\": true, \"done\": 2, \"total\": 2}");
		assertThat(sentBy("update -p shop")).containsExactly("a.io", "b.io");
		assertThat(sentBy("update --check -p blog")).containsExactly("c.io");
		assertThat(sentBy("update -p shop --image c.io/y")).containsExactly("c.io");
	}

	private Collection<String> sentBy(String command) {
		assertThat(run(command).status()).isZero();
		String header = this.node.headers.getLast().getOrDefault("X-registry-config", List.of("")).getFirst();
		return JsonMapper.shared().readTree(Base64.getUrlDecoder().decode(header)).propertyNames();
	}

	private CommandResult run(String command) {
		return CommandResult.with(Map.of("DOCKER_CONFIG", this.folder.toString()), false,
				("--node " + this.node.url() + " " + command).split(" ", -1));
	}

}
