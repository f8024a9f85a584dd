package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.MovedFolder;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A move that has passed its checks, and has not started.
 *
 * @param journal its first journal
 * @param home the home that the project keeps, or an empty string
 * @param startsFirst whether the old container runs until the new one is healthy
 * @param networks the inspected networks that the target must have, with its labels
 * @param survey the sizes of the volumes and folders
 * @param staying the reasons why some volumes and folders stay, by their names
 * @param left the paths that the copy leaves out of the folders
 * @param mounts each mount of each container
 * @param warnings the consequences that the user may not expect
 * @param isComplete whether all data is copied. Otherwise, a warning names the rest
 */
record MovePlan(MoveJournal journal, MoveSelection selection, String home, boolean startsFirst,
		List<NetworkDetails> networks, DiskSurvey survey, Map<String, String> staying, List<String> left,
		List<MountReport> mounts, List<String> warnings, boolean isComplete) {

	/** The estimate assumes a gigabit link with some other traffic. */
	private static final long BYTES_A_SECOND = 80_000_000;

	private static final long SECONDS_OF_SWITCH = 2;

	/** Returns the survey's keys: the names of volumes, and the paths of folders. */
	private Stream<String> sources() {
		return Stream.concat(this.journal.volumes().stream(), this.journal.folders().stream().map(MovedFolder::path));
	}

	long bytes() {
		return sources().mapToLong((source) -> this.survey.get(source).bytes()).sum();
	}

	/**
	 * Estimates the downtime. It assumes that recently changed files change again, so
	 * that the move must copy them after the stop.
	 */
	private long downtimeSeconds() {
		if (this.startsFirst || this.journal.members().stream().noneMatch(MoveJournal.Member::runs)) {
			return 0;
		}
		long recent = sources().mapToLong((source) -> this.survey.get(source).recentBytes()).sum();
		return SECONDS_OF_SWITCH + this.journal.members().size() + recent / BYTES_A_SECOND;
	}

	ObjectNode preview(NodeName source) {
		ObjectNode json = JsonNodeFactory.instance.objectNode()
			.put("kind", this.journal.subject().kind())
			.put("name", this.journal.subject().name())
			.put("from", source.value())
			.put("to", this.journal.target());
		ArrayNode containers = json.putArray("containers");
		this.journal.members()
			.forEach((member) -> containers.addObject().put("name", member.name()).put("running", member.runs()));
		ArrayNode volumes = json.putArray("volumes");
		this.journal.volumes()
			.forEach((name) -> volumes.addObject().put("name", name).put("bytes", this.survey.get(name).bytes()));
		ArrayNode folders = json.putArray("folders");
		this.journal.folders()
			.forEach((folder) -> folders.addObject()
				.put("path", folder.path())
				.put("bytes", this.survey.get(folder.path()).bytes()));
		ArrayNode staying = json.putArray("staying");
		this.staying.forEach((name, reason) -> staying.addObject().put("name", name).put("reason", reason));
		json.set("mounts", JsonMapper.shared().valueToTree(this.mounts));
		json.put("bytes", bytes()).put("awaySeconds", downtimeSeconds()).put("complete", this.isComplete);
		this.warnings.forEach(json.putArray("warnings")::add);
		return json;
	}

}
