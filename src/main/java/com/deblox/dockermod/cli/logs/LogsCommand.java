package com.deblox.dockermod.cli.logs;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.MoveSubject;
import com.deblox.dockermod.cli.containers.ProjectNames;
import com.deblox.dockermod.cli.output.TextFormat;
import com.deblox.dockermod.cli.projects.ProjectOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod logs}: prints the logs of containers on any nodes, merged by time.
 */
@Command(name = "logs", description = "Prints the logs of containers on any nodes, merged by time.",
		exitCodeList = { "0:success", "1:the node refused the command, or a log broke off", "2:wrong usage",
				"3:no node answered", "4:containers or lines can be missing: standard error says which" },
		footer = { "",
				"Without a name, it prints the logs of this folder's project. With --since, it adds those of the containers that "
						+ "deploys, updates and moves have replaced. If a project has the name of a service, add -p to get the service.",
				"",
				"Each line begins with its node and container, in a colour for each node on a terminal. "
						+ "With --follow, a line waits up to 300 ms for earlier lines from other nodes, and the log "
						+ "continues after a restart or a deploy. If one log breaks off, the command says so and "
						+ "continues with the others.",
				"", ProjectNames.RULE })
public final class LogsCommand implements Callable<Integer> {

	static final Duration TIMEOUT = Duration.ofSeconds(30);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..*", paramLabel = "NAME", completionCandidates = MoveSubject.Names.class,
			description = "Services, compose projects, or containers: a name, an id or its beginning, or NODE/ and one of these")
	private List<String> containers = new ArrayList<>();

	@Mixin
	private ProjectOption project = new ProjectOption();

	@Option(names = { "-f", "--follow" }, description = "Print new lines, until all containers have stopped")
	private boolean follow;

	@Option(names = { "-n", "--tail" }, paramLabel = "LINES", description = "Only the last lines of each container")
	private @Nullable Integer tail;

	@Option(names = "--since", paramLabel = "TIME",
			description = "Only lines after this time, also of replaced containers: 10m, 1h30m, 2d, 2026-01-31T10:00:00Z")
	private @Nullable String since;

	@Option(names = { "-t", "--timestamps" }, description = "Print the time of each line")
	private boolean timestamps;

	@Option(names = "--replaced",
			description = "Print the last lines of the replicas that a project's last deploy has replaced")
	private boolean replaced;

	@Override
	public Integer call() {
		if (this.replaced) {
			return printReplaced();
		}
		String since = (this.since != null)
				? TextFormat.epochSeconds("--since", this.since, this.parent.environment().clock()) : null;

		DockerPath path = DockerPath.of("cluster", "logs")
			.with("follow", this.follow ? true : null)
			.with("tail", (this.tail != null) ? Math.max(0, this.tail) : null)
			.with("since", since);
		LogNames names = new LogNames(this.parent, this.project, this.containers);
		int status = print(path, names);
		return (status == ExitStatus.SUCCESS && names.lacksNodes()) ? ExitStatus.PARTIAL : status;
	}

	private int print(DockerPath path, LogNames names) {
		LogPrinter printer = new LogPrinter(this.parent, this.timestamps);
		// the container of a run can be gone in a moment, and its name finds the kept log
		boolean hasRun = names.present().stream().map(LogSource::name).anyMatch(TemporaryName::isOfOneOff);
		return (hasRun || this.follow || this.since != null || names.absence() != null)
				? printer.print(openByName(path, names), List.of())
				: printer.print(open(names.addIdsTo(path)), names.present());
	}

	private EngineResponse openByName(DockerPath path, LogNames names) {
		try {
			return open(names.addNamesTo(path));
		}
		catch (CommandException ex) {
			throw (ex.status() == ExitStatus.FAILED) ? Objects.requireNonNullElse(names.absence(), ex) : ex;
		}
	}

	private EngineResponse open(DockerPath path) {
		return this.parent.node().open("GET", path, Map.of(), Deadline.in(TIMEOUT));
	}

	private int printReplaced() {
		if (this.containers.size() > 1 || this.follow || this.since != null || this.timestamps) {
			throw new CommandException(ExitStatus.USAGE,
					"--replaced reads the history of a project: name one project, and no other option than --tail");
		}
		String project = this.project.resolve(this.parent.environment(),
				this.containers.isEmpty() ? null : this.containers.getFirst());
		ProjectName named = ProjectName.ofKey(project);
		String owner = ProjectName.labelOf(named.owner());
		DockerPath path = DockerPath.of("cluster", "projects", named.name(), "deploys").with("owner", owner);
		JsonNode logs = this.parent.node()
			.get(path.with("logs", this.parent.node().get(path).at("/deploys/0/number").asInt(0)))
			.at("/deploys/0/replaced");
		if (logs.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "The cluster has no logs from the last deploy of " + project
					+ ": 'dockermod history' shows what it has replaced");
		}
		logs.forEachEntry((name, log) -> {
			List<String> lines = log.asString("").lines().toList();
			lines.stream()
				.skip((this.tail != null) ? Math.max(0, lines.size() - this.tail) : 0)
				.forEach((line) -> this.parent.out().printNow(name + " | " + line));
		});
		return ExitStatus.SUCCESS;
	}

}
