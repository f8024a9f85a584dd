package com.deblox.dockermod.cli.connection;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.server.security.SignedTokens;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The data that {@code dockermod login} remembers.
 *
 * @param target the node, and how the commands reach it
 * @param token the signed token
 * @param renewal the provider's refresh token, which only the nodes can read; empty if
 * the provider sent none
 * @param renewAfter the next command after this time renews the token
 * @param expires the time at which the token expires
 */
public record Login(Target target, String token, String renewal, Instant renewAfter, Instant expires) {

	/**
	 * Reads the final response of a sign-in. The clock of the node can differ from ours.
	 */
	public static Login of(Target target, JsonNode answer, Instant now) {
		Duration life = Duration.between(Instant.parse(answer.path("issued").asString("")),
				Instant.parse(answer.path("expires").asString("")));
		// renew early, so that the docker command, which cannot renew, keeps working for
		// a whole working day
		return new Login(target, answer.path("token").asString(""), answer.path("renewal").asString(""),
				now.plus(life.dividedBy(4)), now.plus(life));
	}

	public static Login parse(JsonNode json, CliEnvironment environment) {
		String cacert = json.path("cacert").asString("");
		Target target = new Target(NodeAddress.parse(json.path("node").asString(""), "node"),
				NodeAddress.parse(json.path("address").asString(""), "address"),
				cacert.isEmpty() ? null : environment.path(cacert),
				environment.path(json.path("dockerConfig").asString("")), json.path("formerContext").asString(""),
				json.path("context").asString(LoginContext.NAME));
		return new Login(target, json.path("token").asString(""), json.path("renewal").asString(""),
				Instant.parse(json.path("renewAfter").asString("")), Instant.parse(json.path("expires").asString("")));
	}

	public ObjectNode json() {
		return JsonNodeFactory.instance.objectNode()
			.put("node", this.target.node().toString())
			.put("address", this.target.address().toString())
			.put("cacert", Objects.toString(this.target.cacert(), ""))
			.put("dockerConfig", this.target.dockerConfig().toString())
			.put("formerContext", this.target.formerContext())
			.put("context", this.target.context())
			.put("token", this.token)
			.put("renewal", this.renewal)
			.put("renewAfter", this.renewAfter.toString())
			.put("expires", this.expires.toString());
	}

	/** Whether the address is that of this sign-in. No other node gets the token. */
	public boolean isAt(NodeAddress address) {
		return Stream.of(this.target.node(), this.target.address())
			.anyMatch((own) -> !address.isSocket() && address.isTls() == own.isTls()
					&& address.hostAndPort().equalsIgnoreCase(own.hostAndPort()));
	}

	/** Whether a token comes from the cluster of this sign-in. */
	public boolean sharesCluster(String token) {
		String authority = SignedTokens.authorityIn(token);
		return authority != null && authority.equals(SignedTokens.authorityIn(this.token));
	}

	/** A logout must not return docker to the context of a sign-in that has ended. */
	public Login without(Target ended) {
		Target own = this.target;
		String former = ended.formerContext().equals(own.context()) ? "" : ended.formerContext();
		return !own.formerContext().equals(ended.context()) ? this
				: new Login(
						new Target(own.node(), own.address(), own.cacert(), own.dockerConfig(), former, own.context()),
						this.token, this.renewal, this.renewAfter, this.expires);
	}

	public boolean hasContextOf(Login other) {
		return this.target.context().equals(other.target.context());
	}

	Login retryAfter(Instant time) {
		return new Login(this.target, this.token, this.renewal, time, this.expires);
	}

	/**
	 * Sends the refresh token to a sign-in endpoint of the node, which needs no other
	 * token.
	 */
	public JsonNode send(String step) {
		NodeAddress address = this.target.address();
		try (NodeClient client = new NodeClient(address, address.dialer(this.target.cacert(), this.token), null)) {
			return client.exchange("POST", DockerPath.of("sign-in", step),
					JsonNodeFactory.instance.objectNode().put("renewal", this.renewal));
		}
	}

	/** Never shows the tokens. */
	@Override
	public String toString() {
		return "Login[" + this.target + "]";
	}

	/**
	 * The part of a sign-in that no renewal changes.
	 *
	 * @param node the address that the user has named
	 * @param address the address that the commands use: the node's port with TLS, if it
	 * has one
	 * @param cacert the CA certificates that the user has named
	 * @param dockerConfig the configuration folder of the docker command
	 * @param formerContext the context that the docker command used before, or an empty
	 * string
	 * @param context the name of its docker context
	 */
	public record Target(NodeAddress node, NodeAddress address, @Nullable Path cacert, Path dockerConfig,
			String formerContext, String context) {
	}

}
