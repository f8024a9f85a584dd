package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ResourceEntry;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Knows the nodes of volumes and compose projects, for the requests of the Docker API.
 * Answers from memory, or with one request to another node. Thread-safe.
 */
public interface Locations {

	/**
	 * Finds the home of the compose project of a network or a volume, or claims one for a
	 * new project.
	 * @param asked the node that the client is connected to
	 * @return the home, or {@code null} if the spec belongs to no project
	 * @throws com.deblox.dockermod.base.engine.EngineException if the project exists
	 * separately on several hosts, but not on {@code asked}
	 */
	@Nullable NodeName home(JsonNode spec, NodeName asked, EngineRequest request);

	/**
	 * Finds the owner of a compose project that a client names.
	 * @param name the name of the project, or an empty string for none
	 * @return the user or the user's group that has such a project, else the owner of
	 * what the user creates; {@code null} for an administrator
	 */
	@Nullable String ownerOf(String name, Caller caller);

	/**
	 * Writes the owner into the spec of a user that names none. So a member of a group
	 * cannot split a compose project of the group between two owners.
	 * @param spec the create spec of a container, a network or a volume
	 */
	default void nameOwner(ObjectNode spec, Caller caller) {
		JsonNode labels = DockerObject.of(spec).labels();
		String owner = ownerOf(labels.path(Labels.PROJECT).asString(""), caller);
		// the target host reports the error for labels of another type
		if (owner != null && labels.path(Caller.OWNER).asString("").isEmpty()
				&& (labels.isObject() || labels.isNull() || labels.isMissingNode())) {
			spec.withObjectProperty("Labels").put(Caller.OWNER, owner);
		}
	}

	/**
	 * Releases the claimed home of a new project, since it has no networks after all.
	 * @param project the project, as in {@link ComposeProject#of}
	 */
	void releaseHome(String project);

	/**
	 * Finds the copy of a compose project that a client means.
	 * @param project the project, as in {@link ComposeProject#of}
	 * @param asked the node that the client is connected to
	 * @return the copy, or {@code null} if the project has one copy only
	 */
	@Nullable ProjectCopy copy(String project, NodeName asked);

	/**
	 * Whether a tool looks for objects with a label on this host only. It connects to
	 * their ports there, or reads its files.
	 * @param label the label, with or without its value
	 */
	boolean isHostLabel(String label);

	/**
	 * Finds a container that a client removes. For users, the containers of others do not
	 * exist.
	 * @param reference its id, its name or an id prefix
	 * @return the container, or {@code null} if the index does not have exactly one
	 */
	@Nullable ContainerEntry container(String reference, Caller caller);

	/**
	 * Finds a container of a node, lost or not, and prefers one that runs. It scans the
	 * index. For users, the containers of others do not exist.
	 * @return the container, or {@code null} if the index has none
	 */
	@Nullable ContainerEntry anyContainer(NodeName node, Caller caller);

	/**
	 * Finds the containers of a node, lost or not, that no other host has replaced. It
	 * scans the index. For users, the containers of others do not exist.
	 */
	List<ContainerEntry> containers(NodeName node, Caller caller);

	/**
	 * Warns if a new container with host files may replace one whose files are on another
	 * node. Only the client knows whether the two have more in common than the name.
	 * @param node the node of the new container
	 */
	List<String> warnings(CreateOrder order, NodeName node);

	/**
	 * Remembers a container that a client removed, since the client may recreate it.
	 */
	void removedContainer(ContainerEntry container);

	/**
	 * Whether a container on another host has taken the place of a container, whose own
	 * host is about to remove it.
	 */
	boolean isSuperseded(NodeName node, String id);

	/**
	 * Finds the node of a volume. For users, the volumes of others do not exist.
	 * @param asked the node that the client is connected to
	 * @return the node, or {@code null} if the index does not have the volume; {@code
	 * asked} if the volume is {@linkplain #isVolumeSeparate separate}. If several nodes
	 * share the volume, {@code asked} comes first
	 * @throws com.deblox.dockermod.base.engine.EngineException if the node is lost, or
	 * several nodes have such a volume
	 */
	@Nullable NodeName volume(String name, NodeName asked, Caller caller);

	/**
	 * Finds the nodes that share a volume: with the same driver and options, it has the
	 * same data on each of them. For users, the volumes of others do not exist.
	 * @param asked the node that the client is connected to
	 * @return the nodes, sorted by name; none if fewer than two nodes share it
	 */
	Set<NodeName> sharers(String name, NodeName asked, Caller caller);

	/**
	 * Whether other hosts have a volume of this name for their own copies of a compose
	 * project. The client does not mean theirs, so only its own node may be searched,
	 * even if that has none.
	 * @param asked the node that the client is connected to
	 */
	boolean isVolumeSeparate(String name, NodeName asked, Caller caller);

	/**
	 * Chooses the node of a volume that a client creates.
	 * @param spec the create spec of the volume, with a name
	 * @param asked the node that the client is connected to
	 * @return the node that has such a volume, or will have it
	 * @throws com.deblox.dockermod.base.engine.EngineException as {@link #volume}, or if
	 * somebody else has a volume of the name
	 */
	NodeName placeVolume(JsonNode spec, NodeName asked, EngineRequest request);

	/**
	 * Settles the claim on a volume's node after its create, successful or not.
	 */
	void createdVolume(String name);

	/**
	 * Forgets a volume that was removed from a node.
	 */
	void removedVolume(String name, NodeName node);

	/**
	 * One of the copies of a compose project that was created separately on several
	 * hosts.
	 *
	 * @param home the home of the copy, or {@code null} if the node that the client is
	 * connected to has none: nothing belongs to it
	 * @param containers finds a container by its node and its id, or returns {@code null}
	 */
	record ProjectCopy(String project, @Nullable NodeName home,
			BiFunction<NodeName, String, @Nullable ContainerEntry> containers) {

		public ProjectCopy(String project, @Nullable NodeName home) {
			this(project, home, (node, id) -> null);
		}

		/** Whether a volume belongs to another copy of the project than this one. */
		boolean isOther(ResourceEntry volume) {
			return this.home != null && volume.project().equals(this.project) && !volume.home().equals(this.home);
		}

		/**
		 * Whether a container, network or volume of the project belongs to this copy.
		 * @param homeLabel its label {@code dockermod.home}, or an empty string
		 */
		public boolean has(NodeName node, String id, String homeLabel) {
			// the label is wrong on a cloned host, and after a host was renamed
			ContainerEntry known = this.containers.apply(node, id);
			String home = (known != null && known.labels().containsKey(Labels.HOME)) ? known.home().value() : homeLabel;
			return this.home != null && (home.isEmpty() ? node.value() : home).equals(this.home.value());
		}

	}

}
