package com.deblox.dockermod.cli;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

import com.deblox.dockermod.engine.DockerPath;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code dockermod login} remembers.
 *
 * @param node the node that gets the token, and no other server does
 * @param cacert the certificates that the command trusts for this node
 * @param token the signed token
 * @param renewal the provider's refresh token, which only the nodes can read; empty if
 * the provider sent none
 * @param renewAfter the next command after this time renews the token
 * @param expires the end of the token
 */
record Login(NodeAddress node, @Nullable Path cacert, String token, String renewal, Instant renewAfter,
		Instant expires) {

	/** Reads the last answer of a sign-in. The clock of the node can differ from ours. */
	static Login of(NodeAddress node, @Nullable Path cacert, JsonNode answer, Instant now) {
		Duration life = Duration.between(Instant.parse(answer.path("issued").asString("")),
				Instant.parse(answer.path("expires").asString("")));
		// so early that the docker command, which cannot renew, lasts for a working day
		return new Login(node, (cacert != null) ? cacert.toAbsolutePath() : null, answer.path("token").asString(""),
				answer.path("renewal").asString(""), now.plus(life.dividedBy(4)), now.plus(life));
	}

	static Login parse(JsonNode json) {
		String cacert = json.path("cacert").asString("");
		return new Login(NodeAddress.parse(json.path("node").asString(""), "The node of the sign-in"),
				cacert.isEmpty() ? null : Path.of(cacert), json.path("token").asString(""),
				json.path("renewal").asString(""), Instant.parse(json.path("renewAfter").asString("")),
				Instant.parse(json.path("expires").asString("")));
	}

	ObjectNode json() {
		return JsonNodeFactory.instance.objectNode()
			.put("node", this.node.toString())
			.put("cacert", (this.cacert != null) ? this.cacert.toString() : "")
			.put("token", this.token)
			.put("renewal", this.renewal)
			.put("renewAfter", this.renewAfter.toString())
			.put("expires", this.expires.toString());
	}

	boolean isAt(NodeAddress address) {
		return !address.isUnix() && address.isTls() == this.node.isTls()
				&& address.hostAndPort().equalsIgnoreCase(this.node.hostAndPort());
	}

	Login retryAfter(Instant time) {
		return new Login(this.node, this.cacert, this.token, this.renewal, time, this.expires);
	}

	/** Returns a client without a token: the steps of a sign-in need none. */
	NodeClient client() {
		return new NodeClient(this.node, this.node.dialer(this.cacert, this.token), null);
	}

	/** Sends the renewal to a step of the node. */
	JsonNode send(String step) {
		try (NodeClient client = client()) {
			return client.exchange("POST", DockerPath.of("sign-in", step),
					JsonNodeFactory.instance.objectNode().put("renewal", this.renewal));
		}
	}

	/** Never shows the tokens. */
	@Override
	public String toString() {
		return "Login[" + this.node + "]";
	}

}
