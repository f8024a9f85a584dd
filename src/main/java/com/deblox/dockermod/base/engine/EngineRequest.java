package com.deblox.dockermod.base.engine;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A request of the <a href="https://docs.docker.com/reference/api/engine/">Docker Engine
 * API</a>, with its caller, id and deadline.
 *
 * @param method the HTTP method, in capitals
 * @param headers the headers for the daemon, each with its values in order; the lists are
 * not copied, so nobody may change them
 * @param body the body, or {@code null} for none; not copied, so nobody may change it
 * @param id the request's id, the same on each node that serves it
 * @param node the node that must serve it, or {@code null} if the cluster decides
 * @param streaming how it is streamed, or {@code null} if request and answer fit into
 * memory
 */
public record EngineRequest(String method, DockerPath path, Operation operation, Map<String, List<String>> headers,
		@SuppressWarnings("ArrayRecordComponent") byte @Nullable [] body, Caller caller, RequestId id,
		Deadline deadline, @Nullable NodeName node, @Nullable StreamOptions streaming) {

	/**
	 * The header with a registry's credentials; secret, so nobody may log or store it.
	 */
	public static final String REGISTRY_AUTH = "X-Registry-Auth";

	public EngineRequest {
		if (!operation.matches(method, path.segments())) {
			throw new IllegalArgumentException(method + " " + path.withoutQuery() + " is not " + operation.name());
		}
		headers = Map.copyOf(headers);
	}

	/**
	 * Creates a request without headers and body, for no node in particular.
	 */
	public static EngineRequest of(String method, DockerPath path, RequestContext context, Deadline deadline) {
		return new EngineRequest(method, path, Operations.find(method, path.segments()), Map.of(), null,
				context.caller(), context.id(), deadline, null, null);
	}

	public EngineRequest withPath(DockerPath path) {
		Operation operation = path.segments().equals(this.path.segments()) ? this.operation
				: Operations.find(this.method, path.segments());
		return new EngineRequest(this.method, path, operation, this.headers, this.body, this.caller, this.id,
				this.deadline, this.node, this.streaming);
	}

	public EngineRequest withHeaders(Map<String, List<String>> headers) {
		return new EngineRequest(this.method, this.path, this.operation, headers, this.body, this.caller, this.id,
				this.deadline, this.node, this.streaming);
	}

	/**
	 * Adds or replaces a header.
	 */
	public EngineRequest withHeader(String name, String... values) {
		Map<String, List<String>> headers = new HashMap<>(this.headers);
		headers.put(name, List.of(values));
		return withHeaders(headers);
	}

	/**
	 * Returns the first value of a header, whose name is case-insensitive, or
	 * {@code null} if there is none.
	 */
	public @Nullable String header(String name) {
		for (Map.Entry<String, List<String>> header : this.headers.entrySet()) {
			if (header.getKey().equalsIgnoreCase(name) && !header.getValue().isEmpty()) {
				return header.getValue().getFirst();
			}
		}
		return null;
	}

	/** Lets the node answer from its cache, if it has one for this request. */
	public EngineRequest acceptingStale() {
		return withHeader("Cache-Control", "max-stale");
	}

	public boolean acceptsStale() {
		return "max-stale".equals(header("Cache-Control"));
	}

	public EngineRequest withBody(byte @Nullable [] body) {
		return new EngineRequest(this.method, this.path, this.operation, this.headers, body, this.caller, this.id,
				this.deadline, this.node, this.streaming);
	}

	public EngineRequest withDeadline(Deadline deadline) {
		return new EngineRequest(this.method, this.path, this.operation, this.headers, this.body, this.caller, this.id,
				deadline, this.node, this.streaming);
	}

	public EngineRequest withContext(RequestContext context) {
		return new EngineRequest(this.method, this.path, this.operation, this.headers, this.body, context.caller(),
				context.id(), this.deadline, this.node, this.streaming);
	}

	public EngineRequest withNode(@Nullable NodeName node) {
		return new EngineRequest(this.method, this.path, this.operation, this.headers, this.body, this.caller, this.id,
				this.deadline, node, this.streaming);
	}

	public EngineRequest withStreaming(@Nullable StreamOptions streaming) {
		return new EngineRequest(this.method, this.path, this.operation, this.headers, this.body, this.caller, this.id,
				this.deadline, this.node, streaming);
	}

	/**
	 * Returns the same request with all rights, as {@link RequestContext#privileged()}
	 * gives them.
	 */
	public EngineRequest privileged() {
		return this.caller.isAdmin() ? this : new EngineRequest(this.method, this.path, this.operation, this.headers,
				this.body, context().privileged().caller(), this.id, this.deadline, this.node, this.streaming);
	}

	public RequestContext context() {
		return new RequestContext(this.caller, this.id);
	}

	/**
	 * Whether the request changes nothing. Such a request may be repeated, and ends when
	 * its client disconnects.
	 */
	public boolean isRead() {
		return this.method.equals("GET") || this.method.equals("HEAD") || isWait();
	}

	/** Whether the request waits until a container stops, perhaps for ever. */
	public boolean isWait() {
		return this.operation.isWait();
	}

	/**
	 * Whether the response has no end of its own, so that a shutdown may end it: followed
	 * logs, stats, events, and waits.
	 */
	public boolean isEndless() {
		return this.operation.isEndless(this);
	}

	/**
	 * Reads a boolean parameter as the daemon does. A missing one is {@code false}.
	 */
	public boolean flag(String parameter) {
		String value = this.path.parameter(parameter);
		return value != null && !Set.of("", "0", "no", "false", "none").contains(value.toLowerCase(Locale.ROOT));
	}

	/** Leaves out headers, query and body, which may hold secrets. */
	@Override
	public String toString() {
		return this.method + " " + this.path.withoutQuery() + " [" + this.id + "]";
	}

}
