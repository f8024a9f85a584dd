package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.ProcessText;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod run}: lets a node create a one-off container, and keeps it alive. The
 * docker command starts it, because that handles terminals and signals on each system.
 */
@Command(name = "run",
		description = "Runs a command in a one-off container of a deployed service, with its image, secrets, files, volumes and networks. "
				+ "The container gets no requests, and is removed when the command exits or, without --detach, when you disconnect.",
		footer = { "",
				"Options go before the service. Once the command has started, the exit status is its own, but never 0 if it was stopped. This machine needs the docker command, but no daemon." })
public final class RunCommand implements Callable<Integer> {

	/** Docker cannot turn detaching off, and a console needs its default, Ctrl-P. */
	private static final String DETACH_KEYS = "ctrl-^,ctrl-],ctrl-_,ctrl-^,d,e,t,a,c,h";

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(index = "0", paramLabel = "SERVICE", description = "The service")
	private String service = "";

	@Parameters(index = "1..*", paramLabel = "ARGUMENT",
			description = "The command and its arguments (default: those of the service)")
	private List<String> words = new ArrayList<>();

	@Mixin
	private OwnedProjectOption project = new OwnedProjectOption();

	@Option(names = "--on", paramLabel = "NODE",
			description = "The home of the project, if several nodes have the name")
	private @Nullable String node;

	@Option(names = { "-e", "--env" }, paramLabel = "NAME[=VALUE]",
			description = "Set a variable, by default to its value in your shell. Can be repeated")
	private List<String> variables = new ArrayList<>();

	@Option(names = { "-u", "--user" }, paramLabel = "UID",
			description = "The name or the id of the user in the container")
	private @Nullable String user;

	@Option(names = { "-w", "--workdir" }, paramLabel = "PATH", description = "The working directory in the container")
	private @Nullable String workdir;

	@Option(names = "--entrypoint", paramLabel = "PROGRAM", description = "Replace the entrypoint")
	private @Nullable String entrypoint;

	@Option(names = { "-T", "--no-tty" }, description = "Use pipes, even in a terminal")
	private boolean noTty;

	@Option(names = { "-d", "--detach" },
			description = "Print the container's name, and let it run on. 'dockermod status' shows the result")
	private boolean detach;

	@Option(names = "--repair", description = "Let it write to the files of a database. Stop that one first")
	private boolean repair;

	@Option(names = "--rm", description = "Accepted as in compose. The container is always removed")
	@SuppressWarnings("UnusedVariable")
	private boolean remove;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Override
	public Integer call() {
		ObjectNode request = request();
		ProjectRun target = this.project.open(this.parent, null);
		JsonNode preview = this.parent.node()
			.exchange("POST", target.path("run", this.node).with("preview", true), request);
		if (this.dryRun) {
			this.parent.out()
				.printNow(preview.has("replica")
						? "The command would run on " + CliJson.text(preview, "dockerInstance")
								+ ", with the settings of " + CliJson.text(preview, "replica") + "."
						: "The command would run with the settings in the deployed files.");
			return ExitStatus.SUCCESS;
		}
		return this.detach ? detach(target, request) : attach(target, request);
	}

	private int detach(ProjectRun target, JsonNode request) {
		try (InputStream response = open(target, request)) {
			OneOffWatch container = new OneOffWatch(response);
			this.parent.out().printNow(container.name());
			container.describeReadOnly().ifPresent(this.parent.err()::printNow);
			return ExitStatus.SUCCESS;
		}
		catch (IOException | JacksonException ex) {
			throw new CommandException(ExitStatus.NO_NODE,
					"The response broke off: 'dockermod status' shows whether the command has started", ex);
		}
	}

	private InputStream open(ProjectRun target, JsonNode request) {
		return this.parent.node()
			.download(target.path("run", this.node), request, Map.of(), DryRun.TIME, ProjectRun.SILENCE);
	}

	private int attach(ProjectRun target, JsonNode request) {
		Path docker = this.parent.environment().program("docker");
		if (docker == null) {
			throw new CommandException(ExitStatus.FAILED,
					"This machine lacks the docker command, which attaches to the container: install it. It needs no daemon here");
		}

		ProcessBuilder start = new ProcessBuilder(docker.toAbsolutePath().toString(), "start", "--attach",
				"--interactive", "--detach-keys=" + DETACH_KEYS)
			.inheritIO();
		ProcessText.setVariables(start, this.parent.environment().env());
		// nothing is built, so there is no reason for a warning about the builder
		start.environment().put("DOCKER_BUILDKIT", "0");
		try {
			return DockerConnection.use(this.parent, start, () -> run(target, request, start));
		}
		catch (IOException | JacksonException ex) {
			throw new CommandException(ExitStatus.FAILED, "The command has not started (" + ex + "): try again", ex);
		}
	}

	private int run(ProjectRun target, JsonNode request, ProcessBuilder start) throws IOException {
		try (InputStream response = open(target, request)) {
			OneOffWatch container = new OneOffWatch(response);
			start.command().add(container.id());
			int status = container.await(start.start());
			if (status != 0) {
				container.describeReadOnly().ifPresent(this.parent.err()::printNow);
			}
			return status;
		}
	}

	private ObjectNode request() {
		ObjectNode request = JsonNodeFactory.instance.objectNode()
			.put("service", this.service)
			.put("tty", this.parent.environment().terminal() && !this.noTty && !this.detach)
			.put("detach", this.detach)
			.put("repair", this.repair)
			.put("entrypoint", this.entrypoint)
			.put("user", this.user)
			.put("workdir", this.workdir)
			.removeNulls();
		this.words.forEach(request.putArray("command")::add);
		this.variables.stream().map(this::withValue).forEach(request.putArray("env")::add);
		return request;
	}

	private String withValue(String variable) {
		if (variable.contains("=")) {
			return variable;
		}
		String value = this.parent.environment().env().get(variable);
		if (value == null) {
			throw new CommandException(ExitStatus.USAGE,
					"Your shell has no variable " + variable + ": export it, or write --env " + variable + "=VALUE");
		}
		ProcessText.checkVariable(variable, value);
		return variable + "=" + value;
	}

}
