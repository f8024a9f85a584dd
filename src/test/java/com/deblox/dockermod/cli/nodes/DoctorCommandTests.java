package com.deblox.dockermod.cli.nodes;

import java.nio.file.Path;

import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

class DoctorCommandTests {

	private static final String LOST = """
			{"severity": "error", "check": "node", "node": "node2", "what": "node2 is lost",
			 "why": "Its containers answer 503.", "fix": "start it"}""";

	private static final String CLOCK = """
			{"severity": "warning", "check": "clock", "node": "node3", "what": "The clock of node3 is 5.0 s behind",
			 "why": "Logs come in the wrong order.", "fix": "timedatectl set-ntp true"}""";

	private final FakeNode node = new FakeNode();

	@AfterEach
	void close() {
		this.node.close();
	}

	/** Uses an address that the command does not recognize as local. */
	private CommandResult doctor(String... more) {
		String[] args = new String[more.length + 1];
		args[0] = "doctor";
		System.arraycopy(more, 0, args, 1, more.length);
		return CommandResult.with(
				java.util.Map.of("DOCKERMOD_NODE", this.node.url().replace("127.0.0.1", "[::ffff:127.0.0.1]")), false,
				args);
	}

	private void finds(String... findings) {
		this.node.json("/cluster/doctor",
				"{\"nodes\": [{\"dockerInstance\": \"node1\"}, {\"dockerInstance\": \"node2\"}], " + "\"findings\": ["
						+ String.join(",", findings) + "]}");
	}

	@Test
	void doctorWithoutFindingsSucceeds() {
		finds();
		assertThat(doctor()).isEqualTo(new CommandResult(0, "No problems found; nodes checked: 2.\n", ""));
	}

	@Test
	void doctorWithOnlyWarningsReturnsPartial() {
		finds(CLOCK);
		CommandResult result = doctor();
		assertThat(result.status()).isEqualTo(4);
		assertThat(result.lines()).containsExactly("WARNING  The clock of node3 is 5.0 s behind",
				"         Logs come in the wrong order.", "         Fix: timedatectl set-ntp true", "",
				"Errors: 0, warnings: 1; nodes checked: 2.");
	}

	@Test
	void doctorWithErrorsFails() {
		finds(CLOCK, LOST);
		assertThat(doctor().status()).isEqualTo(1);
	}

	@Test
	void doctorWithJsonPrintsFindingsAndNodes() {
		finds(LOST);
		JsonNode json = CliJson.read(doctor("--json").out());
		assertThat(json.path("findings").get(0)).isEqualTo(CliJson.read(LOST));
		assertThat(json.path("nodes").size()).isEqualTo(2);
	}

	@Test
	void doctorSendsTestMessageOnlyWithItsFlag() {
		finds();
		this.node.json("/cluster/webhook/test", "{\"dockerInstance\": \"node1\", \"delivered\": true}");
		doctor();
		assertThat(doctor("--test-webhook")).isEqualTo(new CommandResult(0,
				"The webhook took a test message from node1.\nNo problems found; nodes checked: 2.\n", ""));
		assertThat(this.node.requests).containsExactly("GET /cluster/doctor", "POST /cluster/webhook/test",
				"GET /cluster/doctor");
	}

	@Test
	void doctorWhenTestMessageIsNotDeliveredFails() {
		finds();
		this.node.json("/cluster/webhook/test", "{\"delivered\": false, \"finding\": " + LOST + "}");
		CommandResult refused = doctor("--test-webhook", "--json");
		assertThat(refused.status()).isEqualTo(1);
		assertThat(CliJson.read(refused.out()).path("webhookDelivered").asBoolean(true)).isFalse();
		this.node.error("/cluster/webhook/test", 403, "{\"error\": \"Only administrators may\"}");
		CommandResult forbidden = doctor("--test-webhook");
		assertThat(forbidden.status()).isEqualTo(1);
		assertThat(forbidden.out()).contains("Only administrators may").doesNotContain("took a test message");
	}

	@Test
	void doctorWhenNodeIsDownChecksHost(@TempDir Path folder) {
		this.node.close();
		CommandResult result = doctor("--directory", folder.toString());
		assertThat(result.out()).contains("No node answers at", "start it");
		assertThat(result.status()).isIn(1, 4);
	}

	@Test
	void doctorWhenNodeDoesNotServePrintsError() {
		this.node.error("/cluster/doctor", 409,
				"{\"error\": \"This node does not serve: its name is taken\", \"statusCode\": 409}");
		CommandResult result = doctor();
		assertThat(result.status()).isEqualTo(1);
		assertThat(result.out()).startsWith("ERROR    This node does not serve: its name is taken");
	}

}
