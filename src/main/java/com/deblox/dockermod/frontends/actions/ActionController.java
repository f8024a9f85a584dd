package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.io.UncheckedIOException;

import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.StrictJson;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.BodyReader;
import com.deblox.dockermod.server.web.RequestIds;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Serves the JSON API, {@code POST /}. It is not an {@code ApiController}, because its
 * errors have the format of the actions, and not that of {@code /cluster}.
 */
@RestController
class ActionController {

	private final ActionService actions;

	private final ActionResult greeting;

	ActionController(ActionService actions, NodeName self, String version) {
		this.actions = actions;
		this.greeting = new ActionResult(200, StrictJson.write(new Greeting("DockerMod", version, self.value(),
				"POST / with a JSON action, as in {\"action\": \"list-containers\", \"all\": true}")));
	}

	@GetMapping("/")
	void greet(HttpServletResponse response) throws IOException {
		HttpReply.write(response, this.greeting);
	}

	@PostMapping("/")
	void act(HttpServletRequest request, HttpServletResponse response) throws IOException {
		RequestContext context = new RequestContext(CurrentCaller.of(request), RequestIds.of(request));
		MessageMetadata head = new MessageMetadata(null, context, CurrentCaller.from(request),
				request.getHeader(EngineRequest.REGISTRY_AUTH));
		try {
			this.actions.serve(EntryPoint.ACTIONS, head, () -> readBody(request), new HttpReply(response));
		}
		catch (UncheckedIOException ex) {
			throw ex.getCause();
		}
	}

	/** Ignores the content type. */
	private static byte[] readBody(HttpServletRequest request) {
		int limit = CurrentCaller.of(request).bodyLimit(JsonBodies.LIMIT);
		long length = request.getContentLengthLong();
		if (length > limit) {
			throw JsonBodies.tooLarge(limit);
		}
		try {
			byte[] body = BodyReader.read(request.getInputStream(), (length >= 0) ? (int) length : limit + 1,
					CurrentCaller.of(request));
			if (body.length > limit) {
				throw JsonBodies.tooLarge(limit);
			}
			return body;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private record Greeting(String product, String version, String dockerInstance, String usage) {
	}

}
