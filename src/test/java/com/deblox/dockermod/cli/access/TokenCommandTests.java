package com.deblox.dockermod.cli.access;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import com.deblox.dockermod.cli.output.CliJson;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class TokenCommandTests {

	private static final String TOKEN = """
			{"id": "alice:0123456789ab", "name": "alice", "role": "user", "groups": ["dev", "ops"],
			 "issued": "2026-11-28T03:00:00Z", "expires": "2026-12-28T03:00:00Z", %s}""";

	private final FakeNode node = new FakeNode();

	@AfterEach
	void close() {
		this.node.close();
	}

	@Test
	void createPrintsOnlyTokenToStandardOutput() {
		AtomicReference<String> body = new AtomicReference<>();
		this.node.on("/cluster/tokens", (exchange) -> {
			body.set(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
			FakeNode.answer(exchange, 200, TOKEN.formatted("\"token\": \"eyJ.abc.def\""));
		});
		CommandResult result = CommandResult.at(this.node, "token", "create", "alice", "--group", "dev", "--group",
				"ops");
		assertThat(result).isEqualTo(new CommandResult(0, "eyJ.abc.def\n",
				"This token of alice is valid until 2026-12-28T03:00:00Z, and cannot be shown again. "
						+ "To revoke it: dockermod token revoke alice:0123456789ab\n"));
		assertThat(CliJson.read(body.get())).isEqualTo(CliJson.read(
				"{\"name\":\"alice\",\"role\":\"user\",\"days\":30,\"groups\":[\"dev\",\"ops\"],\"renewable\":false}"));
	}

	@Test
	void listPrintsTable() {
		this.node.json("/cluster/tokens", "{\"tokens\": [" + TOKEN.formatted("\"revoked\": true") + "]}");
		assertThat(CommandResult.at(this.node, "token", "list").lines()).containsExactly(
				"ID                   NAME    ROLE   GROUPS    ISSUED                 EXPIRES                STATE",
				"alice:0123456789ab   alice   user   dev,ops   2026-11-28T03:00:00Z   2026-12-28T03:00:00Z   revoked");
	}

	@Test
	void revokeAcceptsIdOrName() {
		this.node.json("/cluster/tokens/alice", "{\"tokens\": [" + TOKEN.formatted("\"revoked\": true") + "]}")
			.json("/cluster/tokens/alice:01", "{\"tokens\": []}");
		assertThat(CommandResult.at(this.node, "token", "revoke", "alice").out())
			.isEqualTo("All tokens that alice got so far are revoked, of which 1 were known.\n");
		assertThat(CommandResult.at(this.node, "token", "revoke", "alice:01").out())
			.isEqualTo("alice:01 is revoked.\n");
		assertThat(this.node.requests).first().isEqualTo("DELETE /cluster/tokens/alice");
	}

	@Test
	void revokeNamesTheJobsThatGoOn() {
		this.node.json("/cluster/tokens/alice", "{\"tokens\": []}")
			.json("/cluster/projects",
					"""
							{"ofUsers": [{"name": "shop", "owner": "alice", "jobs": ["report"]}, {"name": "site", "owner": "alice", "jobs": []},
							  {"name": "wiki", "owner": "@dev", "by": "alice", "jobs": ["index"]}, {"name": "blog", "owner": "bob", "jobs": ["mail"]}]}""");
		assertThat(CommandResult.at(this.node, "token", "revoke", "alice").err())
			.contains("These jobs of alice/shop go on: report", "dockermod projects remove shop --owner alice",
					"wiki --owner @dev")
			.doesNotContain("site", "blog");
	}

	@Test
	void commandWhenTokenIsRevokedSaysWhoCanHelp() {
		this.node.on("/cluster/nodes", (exchange) -> {
			exchange.getResponseHeaders().set(ErrorCause.HEADER, ErrorCause.ENDED_TOKEN.name());
			FakeNode.answer(exchange, 401, """
					{"error": "This token of alice was revoked: send a token of the cluster", "statusCode": 401}""");
		});
		CommandResult result = CommandResult.with(Map.of("DOCKERMOD_NODE", this.node.url(), "DOCKERMOD_TOKEN", "eyJ"),
				false, "nodes");
		assertThat(result.err()).isEqualTo("This token of alice was revoked: ask an administrator for a new one\n");
	}

}
