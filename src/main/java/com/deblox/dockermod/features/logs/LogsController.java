package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.streams.ClientStreams;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves the logs of several containers, merged by time.
 */
@ApiController
class LogsController {

	private final LiveLogs logs;

	private final ClientStreams responses;

	LogsController(LiveLogs logs, ClientStreams responses) {
		this.logs = logs;
		this.responses = responses;
	}

	@GetMapping("/cluster/logs")
	void read(@ModelAttribute LogParameters selected, @RequestParam(required = false) @Nullable Integer tail,
			@RequestParam(defaultValue = "false") boolean follow, @RequestParam(defaultValue = "false") boolean regex,
			@RequestParam(defaultValue = "0") int context, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		RequestContext requestContext = ObservedRequests.context(request);
		LogQuery query = LogQuery.of(tail, selected.since(), selected.until(), follow,
				LogQuery.Search.of(selected.search(), regex, context));
		List<String> containers = (selected.container() != null) ? selected.container() : List.of();
		ObservedRequests.readsLogs(request,
				containers.subList(0, Math.min(containers.size(), LiveLogs.MOST_OF_REQUEST)));
		LogSelector selector = new LogSelector(containers, Objects.requireNonNullElse(selected.project(), List.of()),
				Objects.requireNonNullElse(selected.q(), ""));
		this.responses.send(request, response, follow,
				() -> this.logs.open(selector, query, Boolean.TRUE.equals(selected.replaced()), requestContext,
						ClientStreams.isSocket(request), (matches) -> ObservedRequests.readsLogs(request, matches)));
	}

	/**
	 * The parameters that select logs and lines.
	 *
	 * @param container ids, names, or {@code node/name}
	 * @param project compose projects, or {@code project/service}
	 * @param q a search for containers instead
	 * @param replaced whether to add replaced containers and their replacements
	 * @param since the time of the first line
	 * @param until the time of the last line
	 * @param search a text or a regular expression to find in the logs
	 */
	record LogParameters(@Nullable List<String> container, @Nullable List<String> project, @Nullable String q,
			@Nullable Boolean replaced, @Nullable String since, @Nullable String until, @Nullable String search) {
	}

}
