package com.deblox.dockermod.cli.containers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers.Members;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod logs}: prints the logs of containers on any nodes, merged by time.
 */
@Command(name = "logs", description = "Prints the logs of containers on any nodes, merged by time.",
		exitCodeList = { "0:success", "1:the node refused the command, or a log broke off", "2:wrong usage",
				"3:no node answered", "4:containers of a project can be missing: standard error names the nodes" },
		footer = { "",
				"Each line begins with its node and container, in a colour for each node on a terminal. "
						+ "With --follow, a line waits up to 300 ms for earlier lines from other nodes, and the log "
						+ "continues after a container restarts. If one log breaks off, the command says so and "
						+ "continues with the others.",
				"", ProjectNames.RULE })
public final class LogsCommand implements Callable<Integer> {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final String RESET = "\u001b[0m";

	/** Cyan, yellow, green, magenta, blue, red, and the same in bright. */
	private static final int[] COLOURS = { 36, 33, 32, 35, 34, 31, 96, 93, 92, 95, 94, 91 };

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..*", paramLabel = "NAME", completionCandidates = MoveSubject.Names.class,
			description = "Compose projects, or containers: a name, an id or its beginning, or NODE/ and one of these")
	private List<String> containers = new ArrayList<>();

	@Option(names = { "-p", "--project" }, paramLabel = "PROJECT", description = "All containers of a compose project")
	private @Nullable String project;

	@Option(names = { "-f", "--follow" }, description = "Print new lines, until all containers have stopped")
	private boolean follow;

	@Option(names = { "-n", "--tail" }, paramLabel = "LINES", description = "Only the last lines of each container")
	private @Nullable Integer tail;

	@Option(names = "--since", paramLabel = "TIME",
			description = "Only lines after this time: 10m, 1h30m, 2026-01-31T10:00:00Z")
	private @Nullable String since;

	@Option(names = { "-t", "--timestamps" }, description = "Print the time of each line")
	private boolean timestamps;

	@Option(names = "--replaced",
			description = "Print the last lines of the replicas that a project's last deploy has replaced")
	private boolean replaced;

	private int failures;

	private boolean lacksNodes;

	@Override
	public Integer call() {
		if (this.replaced) {
			return printReplaced();
		}
		String since = (this.since != null)
				? TextFormat.epochSeconds("--since", this.since, this.parent.environment().clock()) : null;
		Map<String, Source> sources = new LinkedHashMap<>();
		DockerPath path = DockerPath.of("cluster", "logs")
			.with("follow", this.follow ? true : null)
			.with("tail", (this.tail != null) ? Math.max(0, this.tail) : null)
			.with("since", since);
		for (Source source : findAll()) {
			if (sources.put(source.reference(), source) == null) {
				path = path.with("container", source.reference());
			}
		}
		try (EngineResponse response = this.parent.node().open("GET", path, Map.of(), Deadline.in(TIMEOUT))) {
			print(new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8)), sources);
		}
		catch (IOException ex) {
			failed("The logs broke off: " + ex.getMessage() + ". 'dockermod nodes' shows whether the nodes are up");
		}
		this.parent.out().flush();
		if (this.failures > 0) {
			return ExitStatus.FAILED;
		}
		return this.lacksNodes ? ExitStatus.PARTIAL : ExitStatus.SUCCESS;
	}

	private int printReplaced() {
		List<String> names = Stream.concat(Stream.ofNullable(this.project), this.containers.stream()).toList();
		if (names.size() != 1 || this.follow || this.since != null || this.timestamps) {
			throw new CommandException(ExitStatus.USAGE,
					"--replaced reads the history of a project: name one project, and no other option than --tail");
		}
		DockerPath path = DockerPath.of("cluster", "projects", names.getFirst(), "deploys");
		JsonNode logs = this.parent.node()
			.get(path.with("logs", this.parent.node().get(path).at("/deploys/0/number").asInt(0)))
			.at("/deploys/0/replaced");
		if (logs.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "The cluster has no logs from the last deploy of "
					+ names.getFirst() + ": 'dockermod rollback --list' shows what it has replaced");
		}
		logs.forEachEntry((name, log) -> {
			List<String> lines = log.asString("").lines().toList();
			lines.stream()
				.skip((this.tail != null) ? Math.max(0, lines.size() - this.tail) : 0)
				.forEach((line) -> this.parent.out().printNow(name + " | " + line));
		});
		return ExitStatus.SUCCESS;
	}

	private List<Source> findAll() {
		if (this.containers.isEmpty() && this.project == null) {
			throw new CommandException(ExitStatus.USAGE, "NAME is missing: name a container or a compose project");
		}
		List<Source> found = new ArrayList<>();
		if (this.project != null) {
			found.addAll(sourcesOf(new IndexedContainers(this.parent.node()).ofProject(this.project)));
			if (found.isEmpty()) {
				throw new CommandException(ExitStatus.FAILED,
						"No such project: " + this.project + ". 'docker compose ls -a' lists the names");
			}
		}
		for (String name : this.containers) {
			List<Source> members = sourcesOf(new ProjectNames(this.parent).containersOf(name));
			found.addAll(members.isEmpty() ? List.of(find(name)) : members);
		}
		return found;
	}

	private List<Source> sourcesOf(Members members) {
		this.lacksNodes |= members.reportMissing(this.parent.err());
		return members.containers().stream().map(Source::of).toList();
	}

	private Source find(String container) {
		JsonNode json = this.parent.node().get(DockerPath.of("containers", container, "json"));
		String node = json.path("Node").path("Name").asString("");
		return new Source(node, node + "/" + json.path("Name").asString("").replaceFirst("^/", ""),
				json.path("Id").asString(container));
	}

	/** Returns at the end of the stream, or when all followed containers have stopped. */
	private void print(BufferedReader lines, Map<String, Source> sources) throws IOException {
		LinePrinter out = this.parent.out();
		Map<String, String> prefixes = (sources.size() > 1) ? prefixes(sources.values()) : Map.of();
		Set<String> running = new HashSet<>(sources.keySet());
		for (String next = lines.readLine(); next != null; next = lines.readLine()) {
			JsonNode json = CliJson.read(next);
			String id = reference(json.path("dockerInstance").asString(""), json.path("containerId").asString(""));
			if (json.has("line")) {
				running.add(id);
				String time = this.timestamps ? json.path("time").asString("") + " " : "";
				out.print(prefixes.getOrDefault(id, "") + time + json.path("line").asString(""));
			}
			else if (json.has("state")) {
				running.remove(id);
			}
			else if (json.has("notice")) {
				failed(json.path("notice").asString(""));
			}
			if (json.path("cut").asBoolean()) {
				this.parent.err().printNow("The last line is longer than 64 KiB: 'docker logs' shows all of it");
			}
			if (running.isEmpty()) {
				return;
			}
			if (!lines.ready()) {
				out.flush();
			}
		}
	}

	/** Includes the node, because a cloned host has the container ids of its original. */
	private static String reference(String node, String id) {
		return node.isEmpty() ? id : node + "/" + id;
	}

	private void failed(String notice) {
		this.failures++;
		this.parent.err().printNow(notice);
	}

	/**
	 * Returns the line prefixes by container reference. All containers of a node have the
	 * same colour.
	 */
	private Map<String, String> prefixes(Collection<Source> sources) {
		List<String> nodes = sources.stream().map(Source::node).distinct().sorted().toList();
		int width = sources.stream().mapToInt((source) -> source.name().length()).max().orElse(0);
		boolean coloured = this.parent.environment().isColoured();
		Map<String, String> prefixes = new HashMap<>();
		for (Source source : sources) {
			String text = source.name() + " ".repeat(width - source.name().length()) + " | ";
			int colour = COLOURS[nodes.indexOf(source.node()) % COLOURS.length];
			prefixes.put(source.reference(), coloured ? "\u001b[" + colour + "m" + text + RESET : text);
		}
		return prefixes;
	}

	/**
	 * A container whose log is read.
	 *
	 * @param name {@code node/name}
	 */
	private record Source(String node, String name, String id) {

		static Source of(JsonNode indexed) {
			String node = CliJson.text(indexed, "dockerInstance");
			return new Source(node, node + "/" + CliJson.text(indexed, "name"), CliJson.text(indexed, "containerId"));
		}

		String reference() {
			return LogsCommand.reference(this.node, this.id);
		}

	}

}
