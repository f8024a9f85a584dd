package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One deploy of a project: its journal while it runs, and what a rollback needs
 * afterwards. Its JSON is the format between nodes and on their disks: other versions
 * read these names.
 *
 * @param number counts the deploys of the project
 * @param changed the time of this record, in milliseconds since 1970
 * @param began the time of the request, in the same unit
 * @param by the name of the user
 * @param rollbackTo the number of the deploy that this one repeats, or {@code null}
 * @param images the image of each service
 * @param versions the versions of each service's files
 * @param overlapping compose's hash of each service whose new replicas can start first
 * @param journal what is left to finish or to roll back, or {@code null}
 */
record Deploy(ProjectId project, long number, State state, long changed, long began, String by,
		@Nullable Long rollbackTo, ProjectLayout layout, Map<String, String> files, Map<String, Image> images,
		Map<String, Map<String, String>> versions, Map<String, String> overlapping,
		@Nullable Journal journal) implements DurableMap.Value {

	/** Accepts the records of older nodes, which lack {@code overlapping}. */
	Deploy {
		overlapping = Objects.requireNonNullElse(overlapping, Map.of());
	}

	@Override
	public String key() {
		return this.project.key() + "/" + this.number;
	}

	/** Returns this deploy as done. From then on, a recovery keeps the new containers. */
	Deploy succeeded(Map<String, Image> images, Map<String, String> overlapping) {
		return new Deploy(this.project, this.number, State.DONE, this.changed, this.began, this.by, this.rollbackTo,
				this.layout, this.files, images, this.versions, overlapping, this.journal);
	}

	Deploy withoutJournal() {
		return new Deploy(this.project, this.number, this.state, this.changed, this.began, this.by, this.rollbackTo,
				this.layout, this.files, this.images, this.versions, this.overlapping, null);
	}

	Deploy forgotten() {
		return new Deploy(this.project, this.number, State.FORGOTTEN, this.changed, this.began, "", null, this.layout,
				Map.of(), Map.of(), Map.of(), Map.of(), null);
	}

	Deploy at(ProjectId project, long changed) {
		return new Deploy(project, this.number, this.state, changed, this.began, this.by, this.rollbackTo, this.layout,
				this.files, this.images, this.versions, this.overlapping, this.journal);
	}

	/** Leaves out the files, which can hold secrets. */
	@Override
	public String toString() {
		return "Deploy[" + key() + "]";
	}

	/** How far a deploy is. A forgotten one keeps only its number. */
	enum State {

		RUNNING, DONE, FORGOTTEN

	}

	/**
	 * The image that a service had.
	 *
	 * @param name its name in the files
	 * @param references the names under which a rollback finds it if that tag points to
	 * another image by then
	 */
	record Image(String name, String id, List<String> references) {

	}

	/**
	 * What a node needs to finish or to roll back a deploy after a crash. The containers
	 * show the rest: a new one has the label {@link RequestId#LABEL}, and the deploy
	 * renames an old one before it stops it.
	 *
	 * @param id the value of that label
	 * @param caller the rights of the client, as nodes send them
	 * @param replicas the containers that the project had
	 */
	record Journal(String id, String caller, List<Replica> replicas) {

		String retiredName(String name) {
			return TemporaryName.retired(name, this.id);
		}

	}

	/**
	 * A container before a deploy.
	 *
	 * @param runs whether it ran
	 * @param policy its restart policy
	 * @param overlaps whether it may run beside its successor
	 */
	record Replica(String name, String node, boolean runs, JsonNode policy, boolean overlaps) {

	}

}
