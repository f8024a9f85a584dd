package com.deblox.dockermod.cli.containers;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

class UpdateCommandTests {

	private final FakeNode node = new FakeNode();

	private final List<JsonNode> messages = new CopyOnWriteArrayList<>();

	@AfterEach
	void close() {
		this.node.close();
	}

	private void answers(String lines) {
		this.node.on("/cluster/updates", (exchange) -> {
			this.messages.add(JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
			FakeNode.answer(exchange, 200, lines);
		});
	}

	@Test
	void updateSendsTheChoiceAndTheChange() {
		answers("""
				{"name": "web", "dockerInstance": "node2", "status": "updating"}
				  {"name": "web", "containerId": "0123456789abcdef", "status": "updated", "warnings": ["look"]}
				{"complete": true, "done": 1, "total": 1}
				""");
		CommandResult result = CommandResult.at(this.node, "update", "--image", "web:2", "-e", "A=x=y", "-e", "B",
				"--spec", "{\"User\": \"www\"}", "-m", "1.5g", "--cpus", ".5", "--unpublish", "81", "--publish",
				"8080:80", "-p", "shop", "web");
		assertThat(result).isEqualTo(new CommandResult(0, """
				Updating web on node2 …
				web is updated, and has the id 0123456789ab
				""", "look\n"));
		assertThat(this.node.requests.getLast()).contains("container=web", "label=com.docker.compose.project%3Dshop");
		assertThat(this.messages).containsExactly(JsonMapper.shared().readTree("""
				{"image": "web:2", "env": {"A": "x=y", "B": null}, "spec": {"User": "www",
				 "HostConfig": {"Memory": 1610612736, "NanoCpus": 500000000,
				 "PortBindings": {"81/tcp": null, "80/tcp": [{"HostIp": "", "HostPort": "8080"}]}}}}
				"""));
	}

	@Test
	void updateThatKeepsGoingReportsEachFailure() {
		answers("""
				{"name": "a", "status": "failed", "error": "it ended"}
				{"name": "b", "status": "skipped", "after": "a"}
				{"name": "c", "status": "failed", "error": "it hangs"}
				{"name": "d", "status": "unchanged"}
				{"complete": true, "done": 1, "total": 4}
				""");
		CommandResult result = CommandResult.at(this.node, "update", "--keep-going", "--keep-image", "-p", "shop");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.out()).contains("b is skipped, because the update of a failed");
		assertThat(result.err()).contains("a is not updated: it ended", "c is not updated: it hangs",
				"2 failed, 1 skipped, 1 done");
		assertThat(this.messages)
			.containsExactly(JsonMapper.shared().readTree("{\"keepGoing\": true, \"keepImage\": true}"));
	}

	@Test
	void publishKeepsEachPartOfAnyBinding() {
		Random random = new Random(30);
		for (int i = 0; i < 100; i++) {
			String address = List.of("", "10.0.0.1", "::1").get(random.nextInt(3));
			String host = random.nextBoolean() ? "" : String.valueOf(random.nextInt(65_536));
			String port = random.nextInt(65_536) + (random.nextBoolean() ? "/tcp" : "/udp");
			String text = ((address.contains(":") ? "[" + address + "]" : address) + ":" + host + ":" + port)
				.replaceFirst("^:+", "");
			JsonNode change = CommandLine.populateCommand(new UpdateChange(), "--unpublish", port, "--publish", text)
				.toJson();
			assertThat(change.at("/spec/HostConfig/PortBindings").path(port)).as(text)
				.containsExactly(JsonNodeFactory.instance.objectNode().put("HostIp", address).put("HostPort", host));
		}
	}

	@Test
	void updateAfterAFailureCountsTheRest() {
		answers("""
				{"name": "bad", "status": "failed", "error": "it ended"}
				{"complete": true, "done": 1, "total": 4}
				""");
		CommandResult result = CommandResult.at(this.node, "update", "-p", "shop");
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.err()).endsWith("bad is not updated: it ended. The other containers (2) are not updated\n");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			{"status": "updating"}                                   | 3 | broke off
			{"complete": true, "total": 0}                           | 1 | No running container
			{"complete": false, "total": 1, "errors": ["b is lost"]} | 4 | b is lost
			""")
	void updateThatMayHaveMissedContainersSaysSo(String line, int status, String error) {
		answers(line);
		CommandResult result = CommandResult.at(this.node, "update", "-p", "shop");
		assertThat(result.status()).isEqualTo(status);
		assertThat(result.err()).contains(error);
	}

	@Test
	void checkPrintsATableAndTheErrors() {
		answers("""
				{"complete": true, "images": [{"image": "a:1", "status": "outdated", "containers": [{"name": "web"}]}, \
				{"image": "b:1", "status": "unknown", "error": "no answer", "containers": [{"name": "db"}]}]}
				""");
		assertThat(CommandResult.at(this.node, "update", "--check")).isEqualTo(new CommandResult(4, """
				IMAGE   STATUS     CONTAINERS
				a:1     outdated   web
				b:1     unknown    db
				""", "b:1: no answer\n"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "update", "update --spec { web", "update -m much web", "update --publish a:b web",
			"update --check -e A=1" })
	void updateWithWrongArgumentsSendsNothing(String words) {
		assertThat(CommandResult.at(this.node, words.split(" ", -1)).status()).isEqualTo(2);
		assertThat(this.node.requests).isEmpty();
	}

}
