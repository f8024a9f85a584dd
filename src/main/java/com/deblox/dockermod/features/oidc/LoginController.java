package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.server.security.CallerJson;
import com.deblox.dockermod.server.security.SignInBody;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.ErrorWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The steps of {@code dockermod login}. They need no credentials.
 */
@RestController
class LoginController {

	private static final Pattern REDIRECT = Pattern.compile("http://127\\.0\\.0\\.1:\\d{1,5}/signed-in");

	private static final String FLOW = "flow";

	private static final String RENEWAL = "renewal";

	private final @Nullable SignIns signIns;

	LoginController(@Nullable SignIns signIns) {
		this.signIns = signIns;
	}

	/** The answer is empty if the person must use a browser instead. */
	@PostMapping("/sign-in/device")
	Object beginOnDevice() {
		SignIns.OnDevice begun = signIns().beginOnDevice();
		return (begun != null) ? begun : object();
	}

	@PostMapping("/sign-in/poll")
	ObjectNode poll(HttpServletRequest request) throws IOException {
		SignIns.Poll poll = signIns().pollDevice(request, SignInBody.of(request).text(FLOW));
		return (poll.signedIn() != null) ? describe(poll.signedIn()) : object().put("slowDown", poll.isTooFast());
	}

	@PostMapping("/sign-in/browser")
	SignIns.InBrowser beginInBrowser(HttpServletRequest request) throws IOException {
		String redirect = SignInBody.of(request).text("redirect");
		if (!REDIRECT.matcher(redirect).matches()) {
			throw BadRequests.badRequest(
					"The redirect is \"" + BadRequests.shown(redirect) + "\": use http://127.0.0.1:PORT/signed-in");
		}
		return signIns().beginInBrowser(redirect, true);
	}

	@PostMapping("/sign-in/code")
	ObjectNode finishInBrowser(HttpServletRequest request) throws IOException {
		SignInBody body = SignInBody.of(request);
		return describe(
				signIns().finishInBrowser(request, List.of(body.text(FLOW)), body.text("state"), body.text("code")));
	}

	@PostMapping("/sign-in/renew")
	ObjectNode renew(HttpServletRequest request) throws IOException {
		return describe(signIns().renew(request, SignInBody.of(request).text(RENEWAL)));
	}

	@PostMapping("/sign-in/end")
	ObjectNode end(HttpServletRequest request) throws IOException {
		signIns().end(SignInBody.of(request).text(RENEWAL));
		return object();
	}

	@ExceptionHandler
	void handle(EngineException failure, HttpServletResponse response) throws IOException {
		ErrorWriter.send(response, failure);
	}

	private SignIns signIns() {
		return SignIns.require(this.signIns);
	}

	private static ObjectNode describe(SignIns.SignedIn signedIn) {
		return CallerJson.put(object(), signedIn.token().caller())
			.put("token", signedIn.text())
			.put("issued", signedIn.token().issued().toString())
			.put("expires", signedIn.token().expires().toString())
			.put(RENEWAL, signedIn.renewal());
	}

	private static ObjectNode object() {
		return JsonNodeFactory.instance.objectNode();
	}

}
