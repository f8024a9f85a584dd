package com.deblox.dockermod.features.problems;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.web.bind.annotation.PostMapping;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets an administrator send a test message through the webhook of this node.
 */
@ApiController
class WebhookController {

	private final ObjectProvider<WebhookCheck> check;

	private final Problems problems;

	private final RoleRights rights;

	private final NodeName self;

	WebhookController(ObjectProvider<WebhookCheck> check, Problems problems, RoleRights rights, NodeName self) {
		this.check = check;
		this.problems = problems;
		this.rights = rights;
		this.self = self;
	}

	@PostMapping("/cluster/webhook/test")
	Result test(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "test the webhook");
		WebhookCheck check = this.check.getIfAvailable();
		Finding failure = (check != null) ? check.test(Problems.byKey(this.problems.all()).size())
				: Finding.error(WebhookCheck.NAME, this.self.value(), this.self + " has no webhook",
						"No test message was sent.", "set dockermod.webhook.url-file, and restart the node");
		return new Result(this.self.value(), failure == null, (failure != null) ? failure.json() : null);
	}

	/** Whether the test message of a node has arrived. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Result(String dockerInstance, boolean delivered, @Nullable ObjectNode finding) {
	}

}
