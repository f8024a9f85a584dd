package com.deblox.dockermod.cli.containers;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers.Members;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Handles a name that can mean a container or a compose project. For {@code update} and
 * {@code logs}, a container with exactly this name comes first, and a project comes
 * before the beginning of an id. For {@code move} and {@code backup}, the node decides.
 */
public record ProjectNames(Invocation command) {

	public static final String RULE = "A name can mean a container or a compose project. If both exist, move and backup take the project, "
			+ "while update and logs take the container, and standard error says so. To choose in any of these commands, "
			+ "write '--project NAME' for the project, or 'NODE/NAME' for the container.";

	/** Returns the containers of the project, or none if the name means a container. */
	public Members containersOf(String name) {
		if (!name.matches("[a-z0-9][a-z0-9_-]*") || name.matches("[0-9a-f]{64}")) {
			return Members.NONE;
		}
		Members members;
		try {
			members = new IndexedContainers(this.command.node()).ofProject(name);
		}
		catch (CommandException ex) {
			if (ex.status() != ExitStatus.FAILED) {
				throw ex;
			}
			// the request for the container does not need the index, and has its own
			// errors
			return Members.NONE;
		}
		if (members.containers().isEmpty()) {
			return Members.NONE;
		}
		if (reportBoth(name, "container")) {
			return Members.NONE;
		}
		List<String> owners = members.containers()
			.stream()
			.map((member) -> member.has("owner") ? text(member, "owner") : "the administrators")
			.distinct()
			.sorted()
			.toList();
		if (owners.size() > 1) {
			throw new CommandException(ExitStatus.FAILED, "The name " + name + " means another project for each of "
					+ String.join(", ", owners) + ": name the containers, or choose all of them with --project");
		}
		return members;
	}

	/** Whether a word is {@code ls}, and no container or project has that name. */
	public boolean meansList(String word) {
		return ListOptions.WORDS.contains(word) && containersNamed(word).isEmpty()
				&& new IndexedContainers(this.command.node()).ofProject(word).containers().isEmpty();
	}

	/** Tells the user if a container has the name of the project that a node took. */
	void reportContainerBeside(String project) {
		try {
			reportBoth(project, "project");
		}
		catch (CommandException ex) {
			// the move or the backup does not depend on this hint
		}
	}

	/** Returns whether a container has the name of a project, and then says so. */
	private boolean reportBoth(String name, String taken) {
		List<String> containers = containersNamed(name);
		if (!containers.isEmpty()) {
			this.command.err()
				.printNow("A container and a project have the name " + name + ", and this command takes the " + taken
						+ ". To choose, use --project " + name + " or " + String.join(" or ", containers));
		}
		return !containers.isEmpty();
	}

	public Stream<JsonNode> findContainers(String name) {
		return new IndexedContainers(this.command.node()).list(IndexedContainers.PATH.with("name", name))
			.stream()
			.filter((container) -> CliJson.texts(container, "names").contains(name));
	}

	private List<String> containersNamed(String name) {
		return findContainers(name).map((container) -> text(container, "dockerInstance") + "/" + name).toList();
	}

}
