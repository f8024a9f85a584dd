package com.deblox.dockermod.cli.logs;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers;
import com.deblox.dockermod.cli.containers.IndexedContainers.Members;
import com.deblox.dockermod.cli.containers.ProjectNames;
import com.deblox.dockermod.cli.projects.ProjectOption;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds what the arguments of {@code dockermod logs} mean: services, projects or
 * containers. For one command.
 */
final class LogNames {

	private final Invocation command;

	private final ProjectOption option;

	private @Nullable String project;

	private boolean hasAskedCompose;

	private final Set<LogSource> present = new LinkedHashSet<>();

	private final List<DockerPath.Parameter> names = new ArrayList<>();

	private @Nullable CommandException absence;

	private boolean lacksNodes;

	/** Whether an argument takes the place of the whole project. */
	private boolean selectsPart;

	LogNames(Invocation command, ProjectOption option, List<String> arguments) {
		this.command = command;
		this.option = option;

		arguments.forEach(this::add);
		if (arguments.isEmpty() || (option.named() != null && !this.selectsPart)) {
			String name = option.resolve(command.environment());
			Members members = new IndexedContainers(command.node()).ofProject(name);
			addMembers(name, members);
			if (members.containers().isEmpty()) {
				this.absence = new CommandException(ExitStatus.FAILED,
						"No such project: " + name + ". 'dockermod projects' lists the names");
			}
		}
	}

	private void add(String name) {
		if (this.option.named() != null && !isForeignContainer(name) && addService(name)) {
			return;
		}
		Members members = new ProjectNames(this.command).containersOf(name);
		if (!members.containers().isEmpty()) {
			addMembers(name, members);
			return;
		}
		try {
			LogSource container = inspect(name);
			// a service such as "db" comes before an id that begins so
			if (container.name().endsWith("/" + name) || isContainer(name) || !addService(name)) {
				this.present.add(container);
				this.names.add(new DockerPath.Parameter("container", name));
			}
		}
		catch (CommandException ex) {
			if (ex.status() != ExitStatus.FAILED) {
				throw ex;
			}
			if (!addService(name)) {
				addRemoved(name, ex);
			}
		}
	}

	/** With {@code -p}, a container outside the project comes in addition to it. */
	private boolean isForeignContainer(String name) {
		return new ProjectNames(this.command).findContainers(name)
			.anyMatch((one) -> !one.path("labels").path(Labels.PROJECT).asString("").equals(this.option.named()));
	}

	/** Runs compose only if a name needs it. */
	private @Nullable String project() {
		if (!this.hasAskedCompose) {
			this.hasAskedCompose = true;
			this.project = this.option.find(this.command.environment());
		}
		return this.project;
	}

	private static boolean isContainer(String name) {
		return name.contains("/") || name.matches("[0-9a-f]{12,64}");
	}

	private LogSource inspect(String container) {
		JsonNode json = this.command.node().get(DockerPath.of("containers", container, "json"));
		String node = json.path("Node").path("Name").asString("");
		return new LogSource(node, node + "/" + json.path("Name").asString("").replaceFirst("^/", ""),
				json.path("Id").asString(container));
	}

	/** Returns whether the project has containers of such a service. */
	private boolean addService(String service) {
		String project = project();
		if (project == null) {
			return false;
		}
		Members all = new IndexedContainers(this.command.node()).ofProject(project);
		List<JsonNode> replicas = all.containers()
			.stream()
			.filter((one) -> one.path("labels").path(Labels.SERVICE).asString("").equals(service))
			.toList();
		if (!replicas.isEmpty()) {
			this.selectsPart = true;
			addMembers(project + "/" + service, new Members(replicas, all.missing()));
		}
		return !replicas.isEmpty();
	}

	private void addMembers(String name, Members members) {
		this.lacksNodes = this.lacksNodes || members.reportMissing(this.command.err());
		members.containers().stream().map(LogSource::of).forEach(this.present::add);
		this.names.add(new DockerPath.Parameter("project", name));
	}

	/** A host may have kept the log of a service or a container that is gone. */
	private void addRemoved(String name, CommandException refusal) {
		String project = isContainer(name) ? null : project();
		this.absence = (project == null) ? refusal : new CommandException(ExitStatus.FAILED,
				refusal.getMessage() + "\nThe project " + project + " has no log of a service " + name + " either.",
				refusal);
		this.selectsPart = this.selectsPart || project != null;
		this.names.add((project != null && hasKeptLogs(project + "/" + name))
				? new DockerPath.Parameter("project", project + "/" + name)
				: new DockerPath.Parameter("container", name));
	}

	private boolean hasKeptLogs(String service) {
		DockerPath path = DockerPath.of("cluster", "logs")
			.with("tail", 0)
			.with("replaced", true)
			.with("project", service);
		try {
			this.command.node().open("GET", path, Map.of(), Deadline.in(LogsCommand.TIMEOUT)).close();
			return true;
		}
		catch (CommandException ex) {
			if (ex.status() != ExitStatus.FAILED) {
				throw ex;
			}
			return false;
		}
	}

	Set<LogSource> present() {
		return this.present;
	}

	/**
	 * Returns the error for a name without a container, or {@code null} if each has one.
	 */
	@Nullable CommandException absence() {
		return this.absence;
	}

	boolean lacksNodes() {
		return this.lacksNodes;
	}

	/** Selects the present containers, as each version of a node understands it. */
	DockerPath addIdsTo(DockerPath path) {
		return with(path,
				this.present.stream().map((source) -> new DockerPath.Parameter("container", source.reference())));
	}

	/** Selects by name, which also fits replaced containers and their replacements. */
	DockerPath addNamesTo(DockerPath path) {
		return with(path.with("replaced", true), this.names.stream());
	}

	private static DockerPath with(DockerPath path, Stream<DockerPath.Parameter> parameters) {
		return new DockerPath(path.segments(), Stream.concat(path.query().stream(), parameters).toList());
	}

}
