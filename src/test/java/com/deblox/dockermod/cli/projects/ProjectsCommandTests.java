package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

class ProjectsCommandTests {

	private static final String PATH = "/cluster/projects/shop/";

	private final List<JsonNode> drafts = new CopyOnWriteArrayList<>();

	private final FakeNode node = new FakeNode().json(PATH + "files", """
			{"dockerInstance": "node2", "files": {"compose.yaml": "old", ".env": "A=1"},
			"versions": {"compose.yaml": "1", ".env": "2"}}""")
		.json(PATH + "check", """
				{"services": [{"service": "web", "action": "recreate", "image": "nginx"}]}""")
		.on(PATH + "up", (exchange) -> {
			this.drafts.add(CliJson.read(exchange.getRequestBody().readAllBytes()));
			FakeNode.answer(exchange, 200, "{\"line\": \"web Started\"}\n\n{\"done\": true}\n");
		});

	@TempDir
	private Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	private CommandResult run(String command) {
		return CommandResult.at(this.node, ("projects " + command).split(" ", -1));
	}

	@Test
	void listAlsoAsksForTheProjectsOfCompose() {
		this.node.json("/cluster/projects", """
				{"projects": [{"name": "blog", "dockerInstance": "node1", "changed": "", "by": ""}]}""");
		assertThat(run("list").lines()).containsExactly("NAME   NODE    APPLIED   BY   BACKUP   RESTORED",
				"blog   node1   -              -        -");
		assertThat(this.node.requests).containsExactly("GET /cluster/projects?all=1");
	}

	@Test
	void applyReplacesTheNamedFilesAndKeepsTheOthers() throws IOException {
		Path file = Files.writeString(this.folder.resolve("docker-compose.yml"), "\uFEFFnew");
		assertThat(run("apply shop --dry-run " + file).out()).contains("file      compose.yaml   replace",
				"service   web            recreate   nginx");
		assertThat(this.drafts).isEmpty();
		assertThat(run("apply shop " + file).out()).endsWith("web Started\nThe project shop is applied on node2.\n");
		assertThat(this.node.requests.getLast()).isEqualTo("POST " + PATH + "up?node=node2");
		assertThat(this.drafts).containsExactly(CliJson.read("""
				{"files": {"compose.yaml": "new", ".env": "A=1"}, "versions": {"compose.yaml": "1", ".env": "2"},
				"onHost": false, "recreate": false}"""));
	}

	@Test
	void applyWithObjectionsNeedsForce() {
		this.node.json(PATH + "check", "{\"objections\": [\"A file is missing.\"]}");
		assertThat(run("apply shop").err()).startsWith("A file is missing.").contains("--force");
		assertThat(this.drafts).isEmpty();
		assertThat(run("apply shop --force").status()).isZero();
		assertThat(this.drafts.getFirst().path("accept").asBoolean()).isTrue();
	}

	@Test
	void applyLeavesAProjectFromUnknownFilesAlone() throws IOException {
		this.node.json(PATH + "files", "{\"dockerInstance\": \"node2\", \"files\": {}, \"versions\": {}}");
		assertThat(run("apply shop").err()).startsWith("The cluster has no files of the project shop");
		Path file = Files.writeString(this.folder.resolve("compose.yaml"), "new");
		assertThat(run("apply shop " + file).err()).startsWith("A project shop runs already");
		Files.write(file, new byte[] { (byte) 0xfc });
		assertThat(run("apply shop " + file).err()).contains("is no text in UTF-8");
		Files.writeString(file, "new", StandardCharsets.UTF_16LE);
		assertThat(run("apply shop " + file).err()).contains("is no text in UTF-8");
		assertThat(this.drafts).isEmpty();
	}

	@Test
	void removeFailsWithItsRunOrWithItsResponse() {
		this.node.json("/cluster/containers", "{\"containers\": []}")
			.json(PATH + "down/preview", "{\"containers\": [\"shop-web-1\"]}")
			.json(PATH + "down", "{\"done\": true, \"error\": \"It hangs\"}");
		assertThat(run("rm shop --dry-run").out()).startsWith("The project shop on node2 would lose")
			.contains("shop-web-1");
		assertThat(this.node.requests).filteredOn((request) -> !request.startsWith("GET "))
			.containsExactly("POST " + PATH + "down/preview?node=node2");
		assertThat(run("rm shop")).isEqualTo(new CommandResult(1, "", "It hangs\n"));
		this.node.json(PATH + "down", "{\"line\": \"Stopping\"}");
		assertThat(run("remove shop").status()).isEqualTo(ExitStatus.NO_NODE);
	}

	@Test
	void purgeForAnOwnerNamesThatOwner() {
		this.node.json(PATH + "purge/preview", "{}");
		assertThat(run("purge ann/shop --dry-run").status()).isZero();
		assertThat(this.node.requests.getLast()).isEqualTo("POST " + PATH + "purge/preview?owner=ann&volumes=false");
	}

	@ParameterizedTest
	@CsvSource({ "y, true, --volumes, 0, 1", "'', true, --volumes, 1, 0", "y, false, --volumes, 1, 0",
			"'', false, --yes, 0, 1", "y, true, --dry-run, 0, 0" })
	void purgeListsFirstAndRemovesOnlyWhatIsConfirmed(String answer, boolean terminal, String option, int status,
			int purges) {
		this.node.json(PATH + "purge/preview",
				"""
						{"dockerInstance": "node2", "digest": "d1", "items": [{"kind": "volume", "name": "data", "node": "node2"}]}""")
			.json(PATH + "purge", "{\"done\": true}");
		CommandResult result = CommandResult.withInput(answer, Map.of("DOCKERMOD_NODE", this.node.url()), terminal,
				"projects", "purge", "shop", option);
		assertThat(result.status()).as(result.err()).isEqualTo(status);
		assertThat(result.out()).containsPattern("remove +volume +data on node2");
		assertThat(this.node.requests).filteredOn((request) -> request.contains("purge?"))
			.hasSize(purges)
			.allMatch((request) -> request.endsWith("node=node2&volumes=" + option.equals("--volumes") + "&digest=d1"));
	}

}
