package com.deblox.dockermod.cluster.peer;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.ChunkedInputStream;
import org.apache.hc.core5.http.impl.io.ContentLengthInputStream;
import org.apache.hc.core5.http.impl.io.DefaultHttpRequestParser;
import org.apache.hc.core5.http.impl.io.SessionInputBufferImpl;
import org.jspecify.annotations.Nullable;

/**
 * A streamed request between two nodes, in HTTP/1.1. Besides the daemon's headers it has
 * headers for the target, the {@link Caller}, the request's id and the deadline.
 *
 * @param target the node whose engine runs the request
 */
record PeerStreamRequest(NodeName target, TimeLeft time, EngineRequest request) {

	/** The header that marks a response of the node itself, not of its daemon. */
	static final String ERROR_CODE = "X-DockerMod-Situation";

	private static final String NODE = "X-DockerMod-Node";

	private static final String CALLER = "X-DockerMod-Caller";

	private static final String ID = "X-DockerMod-Request";

	private static final String LEFT = "X-DockerMod-Left";

	private static final String SILENCE = "X-DockerMod-Silence";

	private static final Http1Config LIMITS = Http1Config.custom()
		.setMaxLineLength(64 * 1024)
		.setMaxHeaderCount(1100)
		.build();

	private static final int BUFFER = 33 * 1024;

	/** Headers for the connection between the nodes, not for the engine. */
	private static final Set<String> OF_THE_CONNECTION = Stream
		.of("Host", "Connection", "Upgrade", "Accept-Encoding", "Transfer-Encoding", "Content-Length", NODE, CALLER, ID,
				LEFT, SILENCE)
		.map((name) -> name.toLowerCase(Locale.ROOT))
		.collect(Collectors.toUnmodifiableSet());

	Map<String, List<String>> headers() {
		Map<String, List<String>> headers = new LinkedHashMap<>(this.request.headers());
		headers.put("Host", List.of(this.target.value()));
		headers.put(NODE, List.of(this.target.value()));
		headers.put(CALLER, List.of(this.request.caller().toText()));
		headers.put(ID, List.of(this.request.id().value()));
		headers.put(LEFT, List.of(String.valueOf(this.time.leftMillis())));
		headers.put(SILENCE, List.of(String.valueOf(this.time.silenceMillis())));
		return headers;
	}

	/** Reads a request, or returns {@code null} if the other node sent none. */
	static @Nullable PeerStreamRequest read(InputStream in) throws IOException {
		SessionInputBufferImpl buffer = new SessionInputBufferImpl(BUFFER, LIMITS.getMaxLineLength());
		try {
			ClassicHttpRequest head = new DefaultHttpRequestParser(LIMITS).parse(buffer, in);
			return (head != null) ? read(head, buffer, in) : null;
		}
		catch (HttpException | IllegalArgumentException ex) {
			throw new IOException("Another node sent a request that cannot be read: " + ex.getMessage(), ex);
		}
	}

	private static PeerStreamRequest read(ClassicHttpRequest head, SessionInputBufferImpl buffer, InputStream in)
			throws IOException {
		Map<String, List<String>> headers = new LinkedHashMap<>();
		for (Header header : head.getHeaders()) {
			if (!OF_THE_CONNECTION.contains(header.getName().toLowerCase(Locale.ROOT))) {
				headers.computeIfAbsent(header.getName(), (key) -> new ArrayList<>(1)).add(header.getValue());
			}
		}
		int length = Integer.parseInt(value(head, "Content-Length", "0"));
		byte[] body = (length > 0) ? new ContentLengthInputStream(buffer, in, length).readAllBytes() : null;
		InputStream upload = (head.getFirstHeader("Transfer-Encoding") != null)
				? new UploadStream(new ChunkedInputStream(buffer, in, LIMITS)) : null;
		Header upgrade = head.getFirstHeader("Upgrade");
		TimeLeft time = new TimeLeft(Long.parseLong(value(head, LEFT, "0")),
				Long.parseLong(value(head, SILENCE, "-1")));
		return new PeerStreamRequest(new NodeName(value(head, NODE, "")), time,
				EngineRequest
					.of(head.getMethod(), DockerPath.parse(head.getRequestUri()), context(head), time.toDeadline())
					.withHeaders(headers)
					.withBody(body)
					.withStreaming(new StreamOptions(upload, (upgrade != null) ? upgrade.getValue() : null)));
	}

	private static RequestContext context(ClassicHttpRequest head) {
		return new RequestContext(Caller.parse(value(head, CALLER, "")), new RequestId(value(head, ID, "")));
	}

	private static String value(ClassicHttpRequest head, String name, String otherwise) {
		Header header = head.getFirstHeader(name);
		return (header != null) ? header.getValue() : otherwise;
	}

}
