package com.deblox.dockermod.frontends.dockerapi;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the same long request (a pull, a load) on several nodes at once, and merges their
 * progress into one stream of JSON lines. The errors of all nodes come last, in one line,
 * since clients stop at the first error.
 * <p>
 * Each node has a thread, which waits while the client is slow. Closing the response ends
 * the work on all nodes.
 */
final class MergedProgress {

	private static final int MAX_LINE_LENGTH = 1024 * 1024;

	private final ClusterRequests requests;

	private final Predicate<NodeName> shown;

	private final boolean isPull;

	private final BoundedStream lines = new BoundedStream();

	/** The headers of the first daemon that responds; empty if none does. */
	private final CompletableFuture<Map<String, List<String>>> begun = new CompletableFuture<>();

	private final Map<NodeName, EngineResponse> open = new ConcurrentHashMap<>();

	/** The nodes that refused the request, or whose response broke off. */
	private final Map<NodeName, NodeResponse> failed = new ConcurrentSkipListMap<>();

	/** The errors that came as lines of the progress. */
	private final Map<NodeName, byte[]> errorLines = new ConcurrentSkipListMap<>();

	/**
	 * The newest line of the shown pull, sent with the next one. Some clients treat a
	 * pull as failed unless the last line of all reports its success.
	 */
	private final AtomicReference<byte @Nullable []> held = new AtomicReference<>();

	private final AtomicInteger running = new AtomicInteger();

	private volatile boolean closed;

	private volatile boolean hasSeveralNodes;

	/**
	 * Creates an object for one request of a client.
	 * @param shown the nodes whose progress the client sees
	 */
	MergedProgress(ClusterRequests requests, Predicate<NodeName> shown) {
		this(requests, shown, false);
	}

	private MergedProgress(ClusterRequests requests, Predicate<NodeName> shown, boolean isPull) {
		this.requests = requests;
		this.shown = shown;
		this.isPull = isPull;
	}

	/**
	 * Creates an object for a pull. If this node has the image, and other daemons cannot
	 * pull it, this is no error of the pull: they get a copy when a container needs it.
	 * If a node is lost, nobody knows how far it got, so this is an error.
	 * @param shown the node whose lines the client sees. Of the others, it sees the
	 * {@link PullLines}
	 */
	static MergedProgress ofPull(ClusterRequests requests, NodeName shown) {
		return new MergedProgress(requests, shown::equals, true);
	}

	/**
	 * Starts the work, and waits until one node has responded.
	 * @param request gives the request for each node
	 * @param ended is called when the part of a node has ended, on its thread
	 * @return the stream; or the error, if no node started
	 */
	EngineResponse start(Collection<NodeName> nodes, Function<NodeName, EngineRequest> request,
			Consumer<NodeName> ended) {
		this.running.set(nodes.size());
		this.hasSeveralNodes = nodes.size() > 1;
		for (NodeName node : nodes) {
			EngineRequest own = request.apply(node);
			Thread.ofVirtual().name("progress-" + node).start(() -> {
				try {
					run(node, own);
				}
				finally {
					ended.accept(node);
					if (this.running.decrementAndGet() == 0) {
						end(nodes);
					}
				}
			});
		}
		Map<String, List<String>> first = this.begun.join();
		if (first.isEmpty()) {
			return new ResponseMerger(this.requests.cluster()).failure(List.copyOf(this.failed.values()));
		}
		Map<String, List<String>> headers = new LinkedHashMap<>(first);
		headers.keySet().removeIf((name) -> name.equalsIgnoreCase("Content-Length"));
		ResponseMerger.addIncomplete(headers, describeMissing(nodes));
		return new EngineResponse(this.requests.cluster().self(), 200, headers, this.lines, this::close);
	}

	private List<String> describeMissing(Collection<NodeName> nodes) {
		List<String> missing = new ArrayList<>(this.requests.nodesDown());
		this.requests.nodesUp()
			.stream()
			.filter((node) -> !nodes.contains(node))
			.forEach((node) -> missing.add(node + ": its Docker engine has not answered yet"));
		return missing;
	}

	private void run(NodeName node, EngineRequest request) {
		try (EngineResponse response = this.requests.execute(request.withNode(node))) {
			this.open.put(node, response);
			if (response.isError()) {
				this.failed.put(node, NodeResponse.Answered.of(response));
			}
			else if (!this.closed) {
				this.begun.complete(response.headers().isEmpty() ? Map.of("Content-Type", List.of("application/json"))
						: response.headers());
				read(node, response.body());
			}
		}
		catch (EngineException ex) {
			this.failed.put(node, new NodeResponse.Failed(node, ex));
		}
		catch (IOException ex) {
			this.failed.put(node, new NodeResponse.Failed(node, EngineException.brokeOff(node, ex)));
		}
		catch (RuntimeException ex) {
			this.failed.put(node, new NodeResponse.Failed(node,
					new EngineException(ErrorCode.INTERNAL, node, "The request to " + node + " failed", ex)));
		}
		finally {
			this.open.remove(node);
		}
	}

	private void read(NodeName node, InputStream body) throws IOException {
		PullLines pull = new PullLines(node);
		InputStream in = new BufferedInputStream(body);
		ByteArrayOutputStream line = new ByteArrayOutputStream();
		for (int next = in.read(); next >= 0; next = in.read()) {
			line.write(next);
			if (next == '\n' || line.size() > MAX_LINE_LENGTH) {
				put(node, line.toByteArray(), pull);
				line.reset();
			}
		}
		if (line.size() > 0) {
			line.write('\n');
			put(node, line.toByteArray(), pull);
		}
		if (this.isPull && this.hasSeveralNodes && !this.errorLines.containsKey(node)) {
			this.lines.put(pull.result());
		}
	}

	private void put(NodeName node, byte[] line, PullLines pull) throws IOException {
		if (isError(line)) {
			this.errorLines.put(node, line);
		}
		else if (this.isPull) {
			byte[] progress = pull.read(line);
			send(this.shown.test(node) ? this.held.getAndSet(line) : progress);
		}
		else if (this.shown.test(node)) {
			this.lines.put(line);
		}
	}

	private void send(byte @Nullable [] line) throws IOException {
		if (line != null) {
			this.lines.put(line);
		}
	}

	private static boolean isError(byte[] line) {
		return new String(line, StandardCharsets.ISO_8859_1).contains("\"errorDetail\"");
	}

	private void end(Collection<NodeName> nodes) {
		if (this.begun.complete(Map.of())) {
			// no node started: the response is an error
			return;
		}
		try {
			byte[] failures = mergeErrors(nodes);
			boolean isLast = failures == null || isError(failures);
			send(isLast ? this.held.get() : failures);
			send(isLast ? failures : this.held.get());
		}
		catch (IOException ex) {
			// the client has disconnected
		}
		this.lines.end();
	}

	/**
	 * One line with the errors of all nodes; the line of a daemon if all sent the same.
	 */
	private byte @Nullable [] mergeErrors(Collection<NodeName> nodes) {
		Map<NodeName, String> messages = new TreeMap<>();
		this.errorLines.forEach((node, line) -> messages.put(node, message(line)));
		this.failed.forEach((node, error) -> messages.put(node, error.errorMessage()));
		if (messages.isEmpty()) {
			return null;
		}
		if (this.errorLines.size() == nodes.size() && Set.copyOf(messages.values()).size() == 1) {
			return this.errorLines.values().iterator().next();
		}
		String text = messages.entrySet()
			.stream()
			.map((message) -> message.getKey() + ": " + message.getValue())
			.collect(Collectors.joining("; "));
		ObjectNode error = JsonNodeFactory.instance.objectNode();
		NodeName self = this.requests.cluster().self();
		boolean isRefused = this.failed.values().stream().allMatch(NodeResponse.Answered.class::isInstance);
		if (this.isPull && isRefused && nodes.contains(self) && !messages.containsKey(self)) {
			error.put("status", "Other nodes get the image when a container needs it. They could not pull it: " + text);
			return (error + "\r\n").getBytes(StandardCharsets.UTF_8);
		}
		error.putObject("errorDetail").put("message", text);
		error.put("error", text);
		return (error + "\r\n").getBytes(StandardCharsets.UTF_8);
	}

	private static String message(byte[] line) {
		try {
			return DaemonJson.read(line).path("errorDetail").path("message").asString("failed");
		}
		catch (JacksonException ex) {
			return "failed";
		}
	}

	private void close() {
		this.closed = true;
		this.lines.close();
		this.open.values().forEach(EngineResponse::close);
	}

}
