package com.deblox.dockermod.base.engine;

import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a request on each node that serves it. The containers that the request
 * creates have the id as the label {@value #LABEL}, its answer as the header
 * {@value #HEADER}.
 *
 * @param value the <a href="https://www.w3.org/TR/trace-context/#trace-id">id of the
 * trace</a> (32 hexadecimal digits), a hyphen, and the id of the request's own span (16
 * digits)
 * @param parent the client's span, or {@code null} if the client sent none, and on the
 * nodes to which the request is forwarded
 */
public record RequestId(String value, @Nullable TraceParent parent) {

	/** The label on containers that were created through the cluster. */
	public static final String LABEL = "dockermod.request";

	/** The header of each response. */
	public static final String HEADER = "X-DockerMod-Request-Id";

	private static final int TRACE_LENGTH = 32;

	/**
	 * Creates the id that another node sent.
	 */
	public RequestId(String value) {
		this(value, null);
	}

	/** Creates an id in a new trace. */
	public static RequestId random() {
		return of(null);
	}

	/**
	 * Creates an id in the client's trace, or in a new one if its {@code traceparent} is
	 * {@code null} or invalid.
	 */
	public static RequestId of(@Nullable String traceParent) {
		ThreadLocalRandom random = ThreadLocalRandom.current();
		HexFormat hex = HexFormat.of();
		TraceParent parent = TraceParent.parse(traceParent);
		String traceId = (parent != null) ? parent.traceId()
				: hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong());
		return new RequestId(traceId + "-" + hex.toHexDigits(random.nextLong()), parent);
	}

	public String traceId() {
		return (this.value.length() > TRACE_LENGTH) ? this.value.substring(0, TRACE_LENGTH) : this.value;
	}

	/**
	 * The id of the request's own span.
	 * @return 16 hexadecimal digits; empty if the value has only the first part
	 */
	public String spanId() {
		return (this.value.length() > TRACE_LENGTH) ? this.value.substring(TRACE_LENGTH + 1) : "";
	}

	@Override
	public String toString() {
		return this.value;
	}

}
