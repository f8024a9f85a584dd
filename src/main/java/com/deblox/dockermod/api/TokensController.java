package com.deblox.dockermod.api;

import java.io.IOException;
import java.util.List;

import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.security.CallerJson;
import com.deblox.dockermod.security.RoleRights;
import com.deblox.dockermod.security.SignedToken;
import com.deblox.dockermod.tokens.IssuedTokens;
import com.deblox.dockermod.tokens.TokenRecord;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Issues, lists and revokes the tokens of people, and tells callers who they are.
 */
@RestController
class TokensController {

	private final IssuedTokens tokens;

	private final RoleRights rights;

	private final NodeName self;

	TokensController(IssuedTokens tokens, RoleRights rights, NodeName self) {
		this.self = self;
		this.tokens = tokens;
		this.rights = rights;
	}

	@GetMapping("/cluster/me")
	ObjectNode me(HttpServletRequest request) {
		return CallerJson.of(request, this.self);
	}

	/** Checks the right before it reads the body. */
	@PostMapping("/cluster/tokens")
	ObjectNode issue(HttpServletRequest request) throws IOException {
		this.rights.checkAdministration(ObservedRequests.context(request), "issue a token");
		TokenRequest wanted = TokenRequest.read(request.getInputStream());
		IssuedTokens.Issued issued = this.tokens.issue(wanted.person(), IssuedTokens.days(wanted.days()),
				wanted.renewable());
		ObservedRequests.describe(request, "id=" + issued.token().id() + " role=" + wanted.person().role().label());
		return describe(JsonNodeFactory.instance.objectNode().put("token", issued.text()), issued.token());
	}

	@GetMapping("/cluster/tokens")
	ObjectNode list(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "list the tokens");
		return describe(this.tokens.all());
	}

	@DeleteMapping("/cluster/tokens/{token}")
	ObjectNode revoke(@PathVariable String token, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "revoke a token");
		return describe(this.tokens.revoke(token));
	}

	private static ObjectNode describe(List<TokenRecord> records) {
		ObjectNode body = JsonNodeFactory.instance.objectNode();
		ArrayNode tokens = body.putArray("tokens");
		records.forEach((record) -> describe(tokens.addObject(), record.token()).put("revoked", record.revoked()));
		return body;
	}

	private static ObjectNode describe(ObjectNode body, SignedToken token) {
		return CallerJson.put(body.put("id", token.id()), token.caller())
			.put("issued", token.issued().toString())
			.put("expires", token.expires().toString());
	}

}
