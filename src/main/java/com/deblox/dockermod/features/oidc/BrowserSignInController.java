package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.time.Duration;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.server.security.CallerJson;
import com.deblox.dockermod.server.security.SignInBody;
import com.deblox.dockermod.server.security.WebUiSessions;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.ErrorWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/**
 * Signs users in to the web UI with the OIDC provider. The provider redirects the browser
 * to the web UI, whose script posts the code. So the last step comes from the web UI's
 * own origin, with its cookies, and no other site can cause it.
 */
@RestController
class BrowserSignInController {

	/** The redirect path, which must be registered at the provider. */
	private static final String BACK = "/ui/signed-in";

	private final @Nullable SignIns signIns;

	private final WebUiSessions sessions;

	private final NodeName self;

	BrowserSignInController(@Nullable SignIns signIns, WebUiSessions sessions, NodeName self) {
		this.signIns = signIns;
		this.sessions = sessions;
		this.self = self;
	}

	/** The cross-site filter has checked that the origin is this node's. */
	@PostMapping("/ui/sign-in")
	Begun begin(HttpServletRequest request, HttpServletResponse response) {
		String origin = request.getHeader(HttpHeaders.ORIGIN);
		if (origin == null) {
			throw BadRequests.badRequest("The header Origin is missing: without a browser, use 'dockermod login'");
		}
		SignIns.InBrowser begun = SignIns.require(this.signIns).beginInBrowser(origin + BACK, false);
		this.sessions.keepSignIn(request, response, BACK, begun.flow(), SignIns.TIME);
		return new Begun(begun.address(), begun.state());
	}

	@PostMapping(BACK)
	ObjectNode finish(HttpServletRequest request, HttpServletResponse response) throws IOException {
		SignInBody body = SignInBody.of(request);
		SignIns.SignedIn signedIn = SignIns.require(this.signIns)
			.finishInBrowser(request, this.sessions.signIns(request), body.text("state"), body.text("code"));
		this.sessions.keepSignIn(request, response, BACK, "", Duration.ZERO);
		String key = this.sessions.begin(request, response, signedIn.text());
		return CallerJson.of(request, this.self).put("key", key);
	}

	@ExceptionHandler
	void handle(EngineException failure, HttpServletResponse response) throws IOException {
		ErrorWriter.send(response, failure);
	}

	/** Has no flow, because the browser gets that in a cookie. */
	record Begun(String address, String state) {
	}

}
