package com.deblox.dockermod.features.charts;

import java.time.Instant;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Something that happened to a container, and may explain a chart.
 *
 * @param kind what happened, in the word of the API
 * @param from the node that the container came from, or {@code null}
 */
record Mark(Instant time, String kind, Tracked subject, @Nullable String from) {

	void writeTo(ObjectNode out) {
		this.subject.writeTo(out.put("time", this.time.toString()).put("kind", this.kind));
		if (this.from != null) {
			out.put("from", this.from);
		}
	}

}
