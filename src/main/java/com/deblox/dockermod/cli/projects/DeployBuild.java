package com.deblox.dockermod.cli.projects;

import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.IntendedCluster;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * The build of one deploy: where it runs, how the deploy finds its images, and what it
 * leaves behind.
 *
 * @param services those to build
 * @param preview the answer of the project's home
 * @param host the node that builds, or {@code null} if a user's builder decides
 */
record DeployBuild(Invocation command, LocalProject project, List<String> services, JsonNode preview,
		@Nullable String host) {

	/** {@code option} is the value of {@code --build-on}. */
	static DeployBuild plan(Invocation command, LocalProject project, List<String> services, JsonNode preview,
			@Nullable String option) {
		checkBuilt(project, services, preview);
		String named = (option != null) ? option
				: project.model().path(IntendedCluster.SECTION).path("build-on").stringValue(null);
		// on Windows, the docker command cannot use the socket of the relay
		String usual = CliEnvironment.IS_WINDOWS ? null : preview.path("buildsOn").stringValue(null);
		if (named == null || services.isEmpty()) {
			return new DeployBuild(command, project, services, preview, usual);
		}
		if (!NodeName.isValid(named) || usual == null) {
			throw new CommandException(ExitStatus.FAILED, CliJson.printable("This deploy cannot build on " + named
					+ ": name a node of 'dockermod nodes', and deploy as an administrator, from Linux or macOS"));
		}
		return new DeployBuild(command, project, services, preview, named);
	}

	/** A variable that only the host has can give a built image another name there. */
	private static void checkBuilt(LocalProject project, List<String> built, JsonNode preview) {
		for (JsonNode step : preview.path("services")) {
			String service = text(step, "service");
			String own = project.model().path("services").path(service).path("image").asString("");
			if (built.contains(service) && project.model().path("services").has(service)
					&& !own.equals(text(step, "image"))) {
				throw new CommandException(ExitStatus.FAILED,
						"The service " + service + " would be built as '" + own + "', and run '" + text(step, "image")
								+ "', because of settings that only " + text(preview, "dockerInstance")
								+ " has: give this command the same variables");
			}
		}
	}

	void print() {
		if (!this.services.isEmpty()) {
			this.command.out()
				.printNow("Builds: " + String.join(", ", this.services)
						+ ((this.host != null) ? " on " + this.host : ""));
		}
	}

	/**
	 * Builds, and names the images in the options of the request.
	 * @param failed learns that the build has failed
	 * @param deploy sends that request
	 */
	void run(LocalTasks tasks, ObjectNode options, Consumer<CommandException> failed, Runnable deploy) {
		if (this.services.isEmpty()) {
			deploy.run();
			return;
		}
		BuildTags tags = new BuildTags(this.command.node(), this.project.name(), text(this.preview, "dockerInstance"),
				this.services);
		tags.removeFormer();
		try {
			build(tasks, tags, failed)
				.forEach((service) -> options.withObjectProperty("builtAs").put(service, tags.of(service)));
			deploy.run();
		}
		catch (CommandException ex) {
			// without its client, a deploy goes on, and needs the tags
			if (ex.status() != ExitStatus.NO_NODE) {
				cleanUp(tags);
			}
			throw ex;
		}
		cleanUp(tags);
	}

	private List<String> build(LocalTasks tasks, BuildTags tags, Consumer<CommandException> failed) {
		try {
			return new ProjectBuild(this.command, this.host, tags.toComposeFile()).runAll(this.project, tasks,
					this.services);
		}
		catch (CommandException ex) {
			failed.accept(ex);
			throw ex;
		}
	}

	/** Docker removes the cache that was used least recently. */
	private void cleanUp(BuildTags tags) {
		tags.removeOwn();
		String bytes = String.valueOf(this.preview.path("buildCache").asLong(0));
		if (this.host == null || bytes.equals("0")) {
			return;
		}
		try {
			// Docker 28 has renamed the parameter
			this.command.node()
				.exchange("POST",
						DockerPath.of("build", "prune")
							.with("keep-storage", bytes)
							.with("reserved-space", bytes)
							.withFilter("node", List.of(this.host)),
						null, DryRun.TIME);
		}
		catch (CommandException ex) {
			this.command.err()
				.printNow("Warning: The build cache of " + this.host + " keeps its size: " + ex.getMessage());
		}
	}

}
