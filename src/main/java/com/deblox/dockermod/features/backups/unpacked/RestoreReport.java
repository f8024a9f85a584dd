package com.deblox.dockermod.features.backups.unpacked;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.backups.plan.RestoreNotes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Collects the response to a restore. */
public final class RestoreReport {

	private final ObjectNode json = JsonNodeFactory.instance.objectNode();

	private final Set<String> warnings = new LinkedHashSet<>();

	private final Set<String> errors = new LinkedHashSet<>();

	public RestoreReport(NodeName node, BackupManifest manifest) {
		this.json.put("dockerInstance", node.value()).put("started", false);
		List.of("volumes", "folders", "loaded").forEach(this.json::putArray);
		manifest.errors().forEach((error) -> fail("The backup had this error: " + error));
		manifest.notes().forEach((note) -> warn("The backup had this note: " + note));
	}

	public void warn(String text) {
		this.warnings.add(text);
	}

	/** Notes why the restore is incomplete. */
	public void fail(String text) {
		this.errors.add(text);
	}

	public void addNotes(RestoreNotes notes) {
		this.warnings.addAll(notes.warnings());
		this.errors.addAll(notes.errors());
	}

	public void put(String field, Object value) {
		this.json.set(field, JsonMapper.shared().valueToTree(value));
	}

	/** Notes the data that a host gets. */
	public void add(String node, Collection<String> volumes, Collection<String> folders, List<String> replaced) {
		volumes.forEach(this.json.withArrayProperty("volumes")::add);
		folders.forEach(this.json.withArrayProperty("folders")::add);
		this.json.withArrayProperty("hosts")
			.add(JsonMapper.shared()
				.<JsonNode>valueToTree(
						Map.of("dockerInstance", node, "volumes", volumes, "folders", folders, "replaced", replaced)));
	}

	public JsonNode toJson() {
		// released clients read the errors among the warnings
		put("warnings", Stream.concat(this.errors.stream(), this.warnings.stream()).toList());
		return this.json.put("complete", this.errors.isEmpty());
	}

}
