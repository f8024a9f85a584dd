package com.deblox.dockermod.features.projectfiles;

import java.util.Set;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.databind.JsonNode;

/**
 * What the client of a deploy has accepted.
 *
 * @param isForced whether it goes on in spite of any objection
 * @param kinds the kinds that it has named. Only these also end a problem
 */
public record Acceptance(boolean isForced, Set<FindingKind> kinds) {

	public static final Acceptance NONE = new Acceptance(false, Set.of());

	static final Acceptance FORCED = new Acceptance(true, Set.of());

	/** Reads the field {@code accept} of a request. */
	public static Acceptance in(JsonNode request) {
		JsonNode accept = request.path("accept");
		if (!accept.isMissingNode() && !accept.isBoolean() && !accept.isArray()) {
			throw BadRequests.badRequest("The field \"accept\" is no boolean and no list: use true, false, "
					+ "or the kinds of the objections, as in [\"open-port\"]");
		}
		return new Acceptance(accept.booleanValue(false),
				accept.valueStream().map(Acceptance::kindOf).collect(Collectors.toUnmodifiableSet()));
	}

	private static FindingKind kindOf(JsonNode label) {
		return FindingKind.ofObjection(label.stringValue(""))
			.orElseThrow(() -> BadRequests.badRequest(BadRequests.shown(label.toString())
					+ " in the field \"accept\" is no kind of objection: use the kinds that the preview names"));
	}

	public boolean covers(FindingKind objection) {
		return this.isForced || this.kinds.contains(objection);
	}

}
