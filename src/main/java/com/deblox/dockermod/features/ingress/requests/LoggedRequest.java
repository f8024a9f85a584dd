package com.deblox.dockermod.features.ingress.requests;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.LogReader;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One request of a visitor. Other versions read the names of the components.
 *
 * @param time when it began
 * @param ingress the host that has received it
 * @param path its path without the query
 * @param replica the container that got it last, or an empty string if the proxy has
 * answered itself
 * @param retries how often the proxy could not connect, and has tried again
 * @param host the name that the visitor has asked for, or {@code null} if the proxy does
 * not log it
 */
public record LoggedRequest(String time, String ingress, String visitor, String method, String path, int status,
		double seconds, String replica, int retries, @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String host) {

	static final List<String> FIELDS = List.of("StartUTC", "RouterName", "ClientHost", "RequestMethod", "RequestPath",
			"DownstreamStatus", "Duration", "ServiceAddr", "RetryAttempts");

	static final String HOST = "RequestHost";

	private static final int LONGEST_NAME = 254;

	private static final int LONGEST_PATH = 200;

	private static final int LONGEST_WORD = 45;

	/** Some applications put the id of a session after a semicolon. */
	private static final Pattern PARAMETERS = Pattern.compile("[?;#]");

	/** Reads a line of Traefik, with functions that name its visitor and its replica. */
	static LoggedRequest of(JsonNode line, String ingress, UnaryOperator<String> visitor,
			UnaryOperator<String> replica) {
		return new LoggedRequest(line.path("StartUTC").asString(""), ingress,
				cut(visitor.apply(line.path("ClientHost").asString("")), LONGEST_WORD),
				cut(line.path("RequestMethod").asString(""), LONGEST_WORD),
				cut(PARAMETERS.split(line.path("RequestPath").asString(""), 2)[0], LONGEST_PATH),
				line.path("DownstreamStatus").asInt(0), line.path("Duration").asLong(0) / 1e9,
				replica.apply(line.path("ServiceAddr").asString("")), line.path("RetryAttempts").asInt(0),
				line.has(HOST) ? cut(line.path(HOST).asString("").toLowerCase(Locale.ROOT), LONGEST_NAME)
					.replaceFirst("\\.$", "") : null);
	}

	private static String cut(String text, int length) {
		return text.substring(0, Math.min(text.length(), length));
	}

	/** Whether the visitor can have asked for a name. {@code null} stands for any. */
	boolean mayBeFor(@Nullable String name) {
		return name == null || this.host == null || this.host.equals(name);
	}

	boolean hasFailed() {
		return this.status >= 500;
	}

	/** Returns the latest of some requests, the oldest first. */
	public static List<LoggedRequest> latest(Stream<LoggedRequest> requests, int count) {
		return requests.map((request) -> Map.entry(LogReader.Line.timeOf(request.time()), request))
			.sorted(Map.Entry.<Instant, LoggedRequest>comparingByKey().reversed())
			.limit(count)
			.map(Map.Entry::getValue)
			.toList()
			.reversed();
	}

}
