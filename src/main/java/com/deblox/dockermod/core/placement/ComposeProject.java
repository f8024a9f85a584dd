package com.deblox.dockermod.core.placement;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import tools.jackson.databind.JsonNode;

/**
 * Reads the labels that docker-compose gives to the containers, networks and volumes of a
 * project.
 */
public final class ComposeProject {

	/** Together these labels identify a replica of a project. */
	private static final List<String> IDENTITY = List.of(Labels.PROJECT, Labels.SERVICE, Labels.NUMBER);

	private ComposeProject() {
	}

	/**
	 * Returns the project of a container, network or volume. Projects of several owners
	 * can have the same name, and have nothing in common.
	 * @param spec the create spec
	 * @return the project, as in {@link ProjectName#key()}, or an empty string
	 */
	public static String of(JsonNode spec, Caller caller) {
		DockerObject object = DockerObject.of(spec);
		return ProjectName.of(caller.ownerOfNew(object.label(Caller.OWNER)), object.label(Labels.PROJECT)).key();
	}

	/**
	 * Whether compose itself creates a replica. A spec with the home label comes from a
	 * tool such as Watchtower, which copies the labels of an existing container.
	 */
	public static boolean isNewReplica(CreateRequest spec) {
		return spec.label(Labels.ONE_OFF).equals("False") && !spec.hasLabel(Labels.HOME);
	}

	/** Returns the name of a project, for a message to its owner. */
	static String name(String project) {
		return ProjectName.ofKey(project).name();
	}

	/**
	 * Whether a new container replaces a listed one as the same replica. Compose creates
	 * the new one first, and then stops the old one.
	 */
	static boolean replaces(JsonNode spec, JsonNode container) {
		JsonNode labels = new CreateRequest(spec).labels();
		return IDENTITY.stream()
			.allMatch((label) -> labels.path(label).isString()
					&& labels.path(label).equals(new ContainerSummary(container).labels().path(label)));
	}

}
