package com.deblox.dockermod.cli.backups;

import java.util.List;

import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * What one archive saves, as {@code GET /cluster/backups} names it.
 *
 * @param owner empty for the administrators
 * @param from its host if that is needed to find it, or an empty string
 */
record ArchiveSubject(String kind, String name, String owner, String from) {

	static ArchiveSubject of(JsonNode json) {
		return new ArchiveSubject(CliJson.text(json, "kind"), CliJson.text(json, "name"), CliJson.text(json, "owner"),
				CliJson.text(json, "from"));
	}

	static List<ArchiveSubject> allOf(JsonNode array) {
		return array.valueStream().map(ArchiveSubject::of).toList();
	}

	ObjectNode toJson() {
		return JsonNodeFactory.instance.objectNode()
			.put("kind", this.kind)
			.put("name", this.name)
			.put("owner", this.owner)
			.put("from", this.from);
	}

	boolean isProject() {
		return this.kind.equals("project");
	}

	String title() {
		return withOwner() + (this.from.isEmpty() ? "" : " on " + this.from);
	}

	/** Whether a user means it, with as much of its title as is needed. */
	boolean isCalled(String text) {
		return List.of(this.name, withOwner(), title(), this.kind + " " + title()).contains(text);
	}

	private String withOwner() {
		return (this.owner.isEmpty() ? "" : this.owner + "/") + this.name;
	}

	ObjectNode toOrder() {
		ObjectNode order = JsonNodeFactory.instance.objectNode().put(this.kind, this.name);
		if (isProject()) {
			order.put("owner", this.owner);
		}
		return this.from.isEmpty() ? order : order.put("from", this.from);
	}

}
