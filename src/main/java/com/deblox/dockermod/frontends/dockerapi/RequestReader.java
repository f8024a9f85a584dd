package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamMode;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.formats.BodyFields;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.BodyReader;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;

/**
 * Converts the HTTP request of a Docker client to an {@link EngineRequest}. It has no
 * time limit: clients wait for a slow daemon, as they do without a cluster.
 */
final class RequestReader {

	/** The longest body that is read into memory, in bytes. */
	static final int BODY_LIMIT = 4 * 1024 * 1024;

	/**
	 * The headers that concern this connection or this node, and not the daemon. Newer
	 * daemons write events in another form if {@code Accept} asks for it.
	 */
	private static final Set<String> OWN_HEADERS = Set.of("accept", "authorization", "connection", "content-length",
			"transfer-encoding", "accept-encoding", "expect", "upgrade", "host", "cookie", "origin", "keep-alive", "te",
			"trailer", "proxy-authorization", "proxy-connection", "traceparent", "tracestate");

	/**
	 * The parameters of which a daemon uses the first value. The others are removed, so
	 * that all checks see the same value as the daemon.
	 */
	private static final Set<String> SINGLE_PARAMETERS = Set.of("name", "container", "repo", "tag", "fromImage",
			"fromSrc", "path", "signal", "force", "remote", "dockerfile", "networkmode");

	EngineRequest read(HttpServletRequest request, DockerPath path, RequestId id) throws IOException {
		EngineRequest head = EngineRequest.of(request.getMethod(), path.withoutRepeated(SINGLE_PARAMETERS),
				new RequestContext(CurrentCaller.of(request), id), Deadline.untilCallerLeaves());
		Operation operation = head.operation();
		StreamMode mode = operation.mode();
		String upgrade = (mode == StreamMode.HIJACK) ? upgrade(request) : null;
		boolean upload = mode == StreamMode.UPLOAD;
		StreamOptions streaming = switch (mode) {
			case NONE -> null;
			case ANSWER -> StreamOptions.ANSWER;
			case UPLOAD -> StreamOptions.of(new UploadStream(request.getInputStream()));
			case HIJACK -> StreamOptions.upgradeTo((upgrade != null) ? upgrade : "tcp");
		};
		Map<String, List<String>> headers = headers(request);
		if (!operation.hasBody() || isForm(request)) {
			headers.remove("Content-Type");
		}
		byte[] body = (upload || !operation.hasBody()) ? null
				: body(request, CurrentCaller.of(request).bodyLimit(BODY_LIMIT));
		return head.withHeaders(headers)
			.withBody((body != null) ? BodyFields.normalize(operation, body) : null)
			.withStreaming(streaming);
	}

	/**
	 * Docker's API has no forms, but curl labels every body as one. A daemon would read
	 * the form, and it would override the query that was checked here.
	 */
	private static boolean isForm(HttpServletRequest request) {
		return Collections.list(request.getHeaders("Content-Type"))
			.stream()
			.anyMatch((type) -> type.toLowerCase(Locale.ROOT).contains("form"));
	}

	/** The protocol that the client wants to change to, or {@code null}. */
	static @Nullable String upgrade(HttpServletRequest request) {
		String protocol = request.getHeader("Upgrade");
		return (protocol != null && protocol.matches("[A-Za-z0-9/.-]{1,32}")) ? protocol : null;
	}

	private static byte @Nullable [] body(HttpServletRequest request, int limit) throws IOException {
		if (request.getContentLengthLong() > limit) {
			throw tooLarge(limit);
		}
		if (request.getContentLengthLong() == 0
				|| (request.getContentLengthLong() < 0 && request.getHeader("Transfer-Encoding") == null)) {
			return null;
		}
		byte[] body = BodyReader.read(request.getInputStream(), limit + 1, CurrentCaller.of(request));
		if (body.length > limit) {
			throw tooLarge(limit);
		}
		return (body.length > 0) ? body : null;
	}

	private static EngineException tooLarge(int limit) {
		return new EngineException(ErrorCode.TOO_LARGE, null,
				"The body is longer than " + limit + " bytes, the maximum here");
	}

	private static Map<String, List<String>> headers(HttpServletRequest request) {
		Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (Enumeration<String> names = request.getHeaderNames(); names.hasMoreElements();) {
			String name = names.nextElement();
			String lower = name.toLowerCase(Locale.ROOT);
			boolean ours = lower.startsWith("x-dockermod-") || lower.startsWith("sec-fetch-");
			if (!ours && !OWN_HEADERS.contains(lower)) {
				headers.put(name, Collections.list(request.getHeaders(name)));
			}
		}
		return headers;
	}

}
