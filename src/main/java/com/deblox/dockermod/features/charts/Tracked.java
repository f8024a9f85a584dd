package com.deblox.dockermod.features.charts;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.TemporaryName;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * A container as the history remembers it, also after its removal.
 *
 * @param name its name without what a move, an update or a deploy adds for a while
 * @param owner its verified owner, or {@code null} for the administrators
 * @param project its compose project, or {@code null}
 */
record Tracked(String id, String name, @Nullable String owner, @Nullable String project) {

	private static final int LONGEST = 255;

	static Tracked of(String id, String name, @Nullable String owner, @Nullable String project) {
		String real = TemporaryName
			.withoutRetiredSuffix(TemporaryName.withoutComposePrefix(TemporaryName.original(name)));
		return new Tracked(id, real.substring(0, Math.min(real.length(), LONGEST)), owner,
				(project != null && project.length() <= LONGEST) ? project : null);
	}

	boolean isVisibleTo(Caller caller) {
		return caller.sees(this.owner, this.project);
	}

	/** Whether this is the id or the name. {@code null} selects all containers. */
	boolean is(@Nullable String reference) {
		return reference == null || reference.equals(this.id) || reference.equals(this.name);
	}

	ObjectNode writeTo(ObjectNode out) {
		out.put("containerId", this.id).put("name", this.name);
		return (this.owner != null) ? out.put("owner", this.owner) : out;
	}

}
