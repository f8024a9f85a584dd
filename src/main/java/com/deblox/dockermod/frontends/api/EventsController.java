package com.deblox.dockermod.frontends.api;

import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.events.ClusterEvents;
import com.deblox.dockermod.core.events.EventFilter;
import com.deblox.dockermod.core.events.EventKind;
import com.deblox.dockermod.core.events.Subscription;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves the events of the cluster as Server-Sent Events. Each client costs a virtual
 * thread, and none of the web server's threads.
 */
@ApiController
class EventsController {

	private static final Map<String, List<String>> HEADERS = Map.of("Content-Type", List.of("text/event-stream"),
			// tells proxies not to buffer the events
			"X-Accel-Buffering", List.of("no"));

	private final ClusterEvents events;

	private final Cluster cluster;

	EventsController(ClusterEvents events, Cluster cluster) {
		this.events = events;
		this.cluster = cluster;
	}

	@GetMapping("/cluster/events")
	void follow(@RequestParam(required = false) @Nullable List<String> kind,
			@RequestParam(required = false) @Nullable String node,
			@RequestParam(required = false) @Nullable String container,
			@RequestHeader(name = "Last-Event-ID", required = false) @Nullable String lastEventId,
			HttpServletRequest request, HttpServletResponse response) throws IOException, ServletException {
		EventFilter filter = new EventFilter(kinds(kind),
				(node != null && !node.isEmpty()) ? this.cluster.node(node).name() : null, emptyToNull(container),
				CurrentCaller.of(request));
		if (request.getMethod().equals("HEAD")) {
			response.setContentType("text/event-stream");
			return;
		}
		SseStream stream = new SseStream();
		StreamedResponse.sendEndless(request, response, follow(stream, filter, emptyToNull(lastEventId)));
	}

	private EngineResponse follow(SseStream stream, EventFilter filter, @Nullable String lastEventId) {
		Subscription subscription = this.events.subscribe(filter, lastEventId, stream);
		stream.whenOver(subscription::close);
		NodeName self = this.cluster.self();
		EngineResponse response = new EngineResponse(self, 200, HEADERS, stream, stream::leave);
		stream.whenOver(response::close);
		return response;
	}

	private static @Nullable String emptyToNull(@Nullable String text) {
		return (text != null && text.isEmpty()) ? null : text;
	}

	private static Set<EventKind> kinds(@Nullable List<String> words) {
		Set<EventKind> kinds = EnumSet.noneOf(EventKind.class);
		for (String word : (words != null) ? words : List.<String>of()) {
			EventKind kind = EventKind.of(word);
			if (kind == null) {
				throw BadRequests.badRequest(
						"The parameter \"kind\" is \"" + BadRequests.shown(word) + "\": use " + EventKind.labels());
			}
			kinds.add(kind);
		}
		return kinds;
	}

}
