package com.deblox.dockermod.cli.projects;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * The projects that a node lists for this client, also those of users for an
 * administrator.
 *
 * @param json the response of {@link #PATH}
 */
public record ListedProjects(JsonNode json) {

	public static final DockerPath PATH = DockerPath.of("cluster", "projects").with("all", 1);

	/**
	 * Returns the owner whose project a name means: the client's own, or else the only
	 * one that has it.
	 * @return {@code null} if nobody has it
	 */
	@Nullable String ownerOf(String name) {
		List<JsonNode> own = named("projects", name).toList();
		List<String> owners = Stream
			.of(own.stream().filter(ListedProjects::isDeployed).toList(), own, ofUsers(name).toList())
			.filter((entries) -> !entries.isEmpty())
			.limit(1)
			.flatMap(List::stream)
			.map((one) -> text(one, "owner"))
			.distinct()
			.sorted()
			.toList();
		return owners.isEmpty() ? null : single(name, owners);
	}

	/**
	 * Returns the user or the group that has a project, if the client has none of the
	 * name.
	 */
	@Nullable String otherOwnerOf(String name) {
		return named("projects", name).findAny().isEmpty() ? ownerOf(name) : null;
	}

	static String single(String name, List<String> owners) {
		if (owners.size() > 1) {
			throw new CommandException(ExitStatus.FAILED,
					"Several owners have a project " + name + ": " + ProjectName.askForOwner(owners));
		}
		return owners.getFirst();
	}

	/**
	 * Returns an entry for each home of a project whose history the node can show.
	 * @param hasContainers whether the owner is that of its containers, to whom a label
	 * in the client's own files can have given them
	 */
	List<JsonNode> find(ProjectName project, boolean hasContainers) {
		List<JsonNode> own = named("projects", project.name()).toList();
		List<JsonNode> ofOwner = Stream.concat(own.stream(), ofUsers(project.name()))
			.filter((one) -> text(one, "owner").equals(project.owner()))
			.toList();
		List<JsonNode> lent = own.stream().filter(ListedProjects::isDeployed).toList();
		return (hasContainers && !lent.isEmpty() && ofOwner.stream().allMatch((one) -> text(one, "changed").isEmpty()))
				? lent : ofOwner;
	}

	/**
	 * Tells of the jobs that run for a person, or that the person has deployed for a
	 * group.
	 */
	public Stream<String> describeJobsOf(String person) {
		return this.json.path("ofUsers")
			.valueStream()
			.filter((one) -> !one.path("jobs").isEmpty()
					&& List.of(text(one, "owner"), text(one, "by")).contains(person))
			.map((one) -> {
				ProjectName project = new ProjectName(text(one, "owner"), text(one, "name"));
				return "These jobs of " + project.key() + " go on: " + String.join(", ", CliJson.texts(one, "jobs"))
						+ ". To end them, run 'dockermod projects remove " + project.asArguments() + "'.";
			});
	}

	private Stream<JsonNode> ofUsers(String name) {
		return named("ofUsers", name);
	}

	private Stream<JsonNode> named(String list, String name) {
		return this.json.path(list).valueStream().filter((one) -> text(one, "name").equals(name));
	}

	private static boolean isDeployed(JsonNode project) {
		return project.path("deployed").asBoolean(false);
	}

}
