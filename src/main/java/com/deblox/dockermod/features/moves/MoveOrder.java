package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client's request for a move or a backup.
 *
 * @param kind the kind of the subject: {@code project}, {@code container},
 * {@code volume}, or {@code name} for a project or else a container
 * @param owner the owner of the subject, an empty string for the administrators, or
 * {@code null} if the name has one meaning
 * @param to the target, or {@code null} if the cluster chooses it
 * @param from the source, or {@code null} if the cluster finds it
 * @param leave the folders of the source that stay there
 * @param acceptsDifferences whether a container may lose a setting that the target lacks
 */
public record MoveOrder(String kind, String name, @Nullable String owner, @Nullable String to, @Nullable String from,
		List<String> leave, boolean acceptsDifferences) {

	public static final String PROJECT = "project";

	public static final String CONTAINER = "container";

	public static final String VOLUME = "volume";

	private static final List<String> KINDS = List.of(PROJECT, CONTAINER, VOLUME, "name");

	static final String OWNER = "owner";

	private static final String ACCEPT = "acceptDifferences";

	private static final List<String> OTHER_FIELDS = List.of(OWNER, "to", "from", "leave", ACCEPT);

	private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_./-]{0,254}");

	private static final int MOST_LEFT = 100;

	/**
	 * Reads and validates an order from the body of a request.
	 */
	public static MoveOrder read(JsonNode json) {
		return read(json, false);
	}

	/**
	 * Reads the order for a backup, which can also leave out volumes by their names.
	 */
	public static MoveOrder readBackup(JsonNode json) {
		return read(json, true);
	}

	private static MoveOrder read(JsonNode json, boolean leavesVolumes) {
		for (String field : json.propertyNames()) {
			if (!KINDS.contains(field) && !OTHER_FIELDS.contains(field)) {
				throw BadRequests.badRequest("The field \"" + BadRequests.shown(field)
						+ "\" is unknown: use project, container, volume, name, owner, to, from, leave or " + ACCEPT);
			}
		}
		List<String> kinds = KINDS.stream().filter(json::hasNonNull).toList();
		if (kinds.size() != 1) {
			throw BadRequests.badRequest(
					"The request names no subject, or several: give exactly one of project, container, volume and name");
		}
		if (json.hasNonNull(ACCEPT) && !json.path(ACCEPT).isBoolean()) {
			throw BadRequests.badRequest("The field \"" + ACCEPT + "\" is "
					+ BadRequests.shown(json.path(ACCEPT).toString()) + ": it must be true or false");
		}
		return new MoveOrder(kinds.getFirst(), Objects.requireNonNull(name(json, kinds.getFirst())), owner(json),
				name(json, "to"), name(json, "from"), paths(json.path("leave"), leavesVolumes),
				json.path(ACCEPT).asBoolean(false));
	}

	private static @Nullable String owner(JsonNode json) {
		if (json.hasNonNull(OWNER) && (!json.path(OWNER).isString() || json.has(CONTAINER) || json.has(VOLUME))) {
			throw BadRequests.badRequest("The field \"owner\" chooses among projects of one name: give it a user, a "
					+ "group after @, or - for the administrators, and leave it out for a container or a volume");
		}
		String owner = json.path(OWNER).stringValue(null);
		return (owner != null) ? ProjectName.readOwner(owner) : null;
	}

	private static @Nullable String name(JsonNode json, String field) {
		JsonNode value = json.path(field);
		if (json.hasNonNull(field) && !(value.isString() && NAME.matcher(value.stringValue()).matches())) {
			throw BadRequests.badRequest("The field \"" + field + "\" is " + BadRequests.shown(value.toString())
					+ ": it must be a name, with letters, digits, '_', '.' and '-'");
		}
		return value.stringValue(null);
	}

	private static List<String> paths(JsonNode leave, boolean withVolumes) {
		if (leave.isMissingNode() || leave.isNull()) {
			return List.of();
		}
		if (!leave.isArray() || leave.size() > MOST_LEFT
				|| !leave.valueStream()
					.allMatch((path) -> path.stringValue("").startsWith("/")
							|| (withVolumes && path.stringValue("").matches("[a-zA-Z0-9][a-zA-Z0-9_.-]*")))) {
			throw BadRequests.badRequest("The field \"leave\" is " + BadRequests.shown(leave.toString())
					+ ": it must be a list of at most " + MOST_LEFT + " absolute paths"
					+ (withVolumes ? " and names of volumes" : "") + ", as in [\"/srv/cache\"]");
		}
		return leave.valueStream().map((path) -> UnixPaths.clean(path.stringValue())).toList();
	}

	/**
	 * Refuses the values of {@code leave} that match nothing, which are probably
	 * mistyped.
	 */
	public static void checkMatched(List<String> unmatched, String subject) {
		if (!unmatched.isEmpty()) {
			throw BadRequests.badRequest("--leave " + BadRequests.shown(unmatched.getFirst()) + " matches nothing in "
					+ subject + ": correct it, or remove it. --dry-run lists the volumes and folders");
		}
	}

	public MoveOrder of(String kind, String name) {
		return new MoveOrder(kind, name, kind.equals(PROJECT) ? this.owner : null, this.to, this.from, this.leave,
				this.acceptsDifferences);
	}

	public MoveOrder withOwner(@Nullable String owner) {
		return new MoveOrder(this.kind, this.name, owner, this.to, this.from, this.leave, this.acceptsDifferences);
	}

	public MoveOrder leaving(List<String> more) {
		return new MoveOrder(this.kind, this.name, this.owner, this.to, this.from,
				Stream.concat(this.leave.stream(), more.stream()).toList(), this.acceptsDifferences);
	}

	MoveOrder towards(NodeName target) {
		return new MoveOrder(this.kind, this.name, this.owner, target.value(), this.from, this.leave,
				this.acceptsDifferences);
	}

	public ObjectNode toJson() {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put(this.kind, this.name).put("to", this.to);
		this.leave.forEach(json.putArray("leave")::add);
		if (this.owner != null) {
			json.put(OWNER, this.owner);
		}
		return this.acceptsDifferences ? json.put(ACCEPT, true) : json;
	}

}
