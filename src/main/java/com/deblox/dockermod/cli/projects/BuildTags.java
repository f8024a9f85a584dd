package com.deblox.dockermod.cli.projects;

import java.util.List;
import java.util.UUID;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives each image of one build a further tag that nothing else has. The deploy finds its
 * images by these, because another build can move the tags of the compose file.
 */
final class BuildTags {

	private static final String REPOSITORY = "dockermod-build";

	private final NodeClient node;

	/** The start of the tags of all builds of the project. */
	private final String ofProject;

	private final String ofBuild;

	private final List<String> services;

	BuildTags(NodeClient node, String project, String home, List<String> services) {
		this.node = node;
		this.ofProject = REPOSITORY + ":" + Sha256.hex(project + "/" + home).substring(0, 12) + "-";
		this.ofBuild = this.ofProject + UUID.randomUUID().toString().substring(0, 8) + "-";
		this.services = services;
	}

	String of(String service) {
		return this.ofBuild + this.services.indexOf(service);
	}

	/** Returns a compose file that adds the tags. */
	String toComposeFile() {
		ObjectNode file = JsonNodeFactory.instance.objectNode();
		this.services.forEach((service) -> file.withObjectProperty("services")
			.putObject(service)
			.putObject("build")
			.putArray("tags")
			.add(of(service)));
		return file.toString();
	}

	/** Removes the tags that a killed command has left. Its caller holds the project. */
	void removeFormer() {
		try {
			this.node.get(DockerPath.of("images", "json").withFilter("reference", List.of(this.ofProject + "*")))
				.valueStream()
				.flatMap((image) -> CliJson.texts(image, "RepoTags").stream())
				.filter((tag) -> tag.startsWith(this.ofProject))
				.distinct()
				.forEach(this::remove);
		}
		catch (CommandException ex) {
			// the next deploy tries it again
		}
	}

	void removeOwn() {
		this.services.stream().map(this::of).forEach(this::remove);
	}

	private void remove(String tag) {
		try {
			this.node.exchange("DELETE", DockerPath.of("images", tag), null);
		}
		catch (CommandException ex) {
			// the build has not set it, or the next deploy removes it
		}
	}

}
