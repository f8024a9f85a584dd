package com.deblox.dockermod.cli.containers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.help.CompletionScript;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import com.deblox.dockermod.cli.projects.ProjectOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod ps}: lists the containers of all nodes from the index.
 */
@Command(name = "ps", description = "Lists the running containers of all nodes.",
		exitCodeList = { "0:success", "1:the node refused the command", "2:wrong usage", "3:no node answered",
				"4:the list is incomplete: standard error names the missing nodes" },
		footer = { "",
				"The nodes answer from their shared list of containers, so the command is fast with thousands of "
						+ "them. STATE includes the result of the health check, or the exit code. If a container with "
						+ "a failover policy came from another host, the column MOVED names that host, the time and "
						+ "the reason.",
				"",
				"Only the daemons know the ports. The column PORTS is there if at most 200 of the listed containers "
						+ "run, one of them has a port, and the daemons answer within two seconds. A template with "
						+ "Ports, Labels, Label, Command, Status, Networks or Mounts always asks the daemons." })
public final class PsCommand implements Callable<Integer> {

	/** The fields that the index lacks. */
	private static final List<String> OF_DAEMONS = List.of("Ports", "Labels", "Command", "Status", "Networks",
			"Mounts");

	private static final List<String> FIELDS = List.of("ID", "Names", "Name", "Node", "Image", "State", "Created",
			"CreatedAt", "RunningFor", "Moved", "Ports", "Labels", "Command", "Status", "Networks", "Mounts");

	/** A daemon that hangs must not hold up the usual table. */
	public static final Duration PORTS_TIME = Duration.ofSeconds(2);

	private static final Duration DAEMONS_TIME = Duration.ofMinutes(1);

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(arity = "0..*", paramLabel = "SERVICE",
			description = "Only these services of the project. Without a service or -p, the list has all containers")
	private List<String> services = new ArrayList<>();

	@Mixin
	private ProjectOption project = new ProjectOption();

	@Option(names = { "-a", "--all" }, description = "Include stopped containers")
	private boolean all;

	@Option(names = { "-f", "--filter" }, paramLabel = "KEY=VALUE", completionCandidates = FilterWords.class,
			description = "Only matching containers: node=NAME, name=TEXT, id=ID, image=TEXT, ancestor=IMAGE (exactly "
					+ "this image), status=STATE (or state=), health=HEALTH, exited=CODE, label=KEY[=VALUE]; can be repeated")
	private List<String> filters = new ArrayList<>();

	@Mixin
	private ListOptions output = new ListOptions();

	@Option(names = "--no-trunc", description = "Print the full ids")
	private boolean noTrunc;

	@Option(names = "--json", description = "Print the response of GET /cluster/containers, with all pages in one")
	private boolean json;

	private final Map<String, String> nodeStates = new HashMap<>();

	@Override
	public Integer call() {
		if (!this.services.isEmpty() || this.project.named() != null) {
			this.filters.add("label=" + Labels.PROJECT + "=" + this.project.resolve(this.parent.environment()));
		}
		PsFilters filters = new PsFilters(this.filters);
		Listing listing = this.output.listing(this.json, "ID", FIELDS)
			.heading("ID", "CONTAINER ID")
			.heading("RunningFor", "CREATED");
		boolean withStopped = this.all || filters.includesStopped();
		ObjectNode response = new IndexedContainers(this.parent.node()).read(
				filters.addTo(IndexedContainers.PATH.with("sort", "-created")),
				(container) -> (withStopped || IndexedContainers.isAlive(container)) && filters.test(container)
						&& (this.services.isEmpty()
								|| this.services.contains(CliJson.text(container.path("labels"), Labels.SERVICE))));
		List<JsonNode> containers = response.path("containers").valueStream().toList();
		List<String> errors = new ArrayList<>();
		response.path("nodes")
			.forEach((node) -> this.nodeStates.put(CliJson.text(node, "dockerInstance"), CliJson.text(node, "state")));
		if (this.json) {
			this.parent.out().printNow(CliJson.pretty(response));
		}
		else if (this.output.isQuiet()) {
			containers.forEach((container) -> this.parent.out().print(container.path("containerId").asString("")));
			this.parent.out().flush();
		}
		else if (this.output.isSet()) {
			printTemplate(containers, listing, errors);
		}
		else {
			printTable(containers, listing);
		}
		return reportMissing(response, errors);
	}

	/** Leaves out a container if its daemon does not tell a field of the template. */
	private void printTemplate(List<JsonNode> containers, Listing listing, List<String> errors) {
		DaemonRows rows = new DaemonRows();
		boolean needsDaemons = OF_DAEMONS.stream().anyMatch(listing::prints);
		if (needsDaemons) {
			rows.read(this.parent.node(), containers, DAEMONS_TIME);
		}
		Set<String> silent = new TreeSet<>();
		for (JsonNode container : containers) {
			if (needsDaemons && rows.of(container).isMissingNode()) {
				silent.add(container.path("dockerInstance").asString(""));
			}
			else {
				add(container, rows.of(container), container.path("state").asString(""), listing);
			}
		}
		silent.forEach((node) -> errors.add("the daemon of " + node + " did not list all its containers"));
		listing.print(this.parent.out());
	}

	private void printTable(List<JsonNode> containers, Listing listing) {
		DaemonRows rows = readPorts(containers.stream().filter(IndexedContainers::isAlive).toList());
		boolean hasPorts = false;
		boolean hasMoves = false;
		for (JsonNode container : containers) {
			add(container, rows.of(container), state(container), listing);
			hasPorts |= !rows.of(container).path("Ports").isEmpty();
			hasMoves |= container.path("reschedule").has("moved");
		}
		List<String> columns = new ArrayList<>(List.of("ID", "Name", "Node", "Image", "State", "Created"));
		if (hasPorts) {
			columns.add("Ports");
		}
		if (hasMoves) {
			columns.add("Moved");
		}
		listing.print(columns, this.parent.out());
	}

	private DaemonRows readPorts(List<JsonNode> running) {
		DaemonRows rows = new DaemonRows();
		try {
			if (running.size() <= DaemonRows.MOST_IDS) {
				rows.read(this.parent.node(), running, PORTS_TIME);
			}
		}
		catch (CommandException ex) {
			this.parent.err()
				.printNow(
						"This list has no ports, because the daemons did not tell them at once: 'docker ps' waits for them");
		}
		return rows;
	}

	private void add(JsonNode container, JsonNode row, String state, Listing listing) {
		Instant now = this.parent.environment().clock().instant();
		String id = container.path("containerId").asString("");
		String name = container.path("name").asString("");
		String age = TextFormat.ago(container.path("created"), now);

		listing.row(row.path("Labels"), this.noTrunc ? id : TextFormat.shortId(id), name, name,
				container.path("dockerInstance").asString(""), container.path("image").asString(""),
				stateOn(this.nodeStates.getOrDefault(CliJson.text(container, "dockerInstance"), ""), state), age,
				Objects.toString(TextFormat.instant(container.path("created")), Listing.NONE), age,
				FailoverCommand.moved(container.path("reschedule").path("moved"), now), DaemonRows.ports(row),
				TextFormat.labels(row.path("Labels")), row.path("Command").asString(""),
				row.path("Status").asString(""), DaemonRows.networks(row), DaemonRows.mounts(row));
	}

	/** The index has only the last state that a host reported. */
	public static String stateOn(String ofNode, String state) {
		return switch (ofNode) {
			case "lost" -> "host lost";
			case "engine-down" -> "engine down";
			default -> state;
		};
	}

	/** Adds the health of a running container, or the exit code of another one. */
	public static String state(JsonNode container) {
		String detail = container.path("health").asString(container.path("exitCode").asString(""));
		return container.path("state").asString("") + (detail.isEmpty() ? "" : " (" + detail + ")");
	}

	private int reportMissing(JsonNode response, List<String> errors) {
		if (response.path("complete").asBoolean(true) && errors.isEmpty()) {
			return ExitStatus.SUCCESS;
		}
		for (JsonNode node : response.path("nodes")) {
			if (node.has("error")) {
				errors.add(node.path("error").asString(""));
			}
		}
		this.parent.err().printNow("This list is incomplete: " + String.join("; ", errors));
		return ExitStatus.PARTIAL;
	}

	/**
	 * The completions for {@code --filter}, with the placeholders of
	 * {@link CompletionScript}.
	 */
	private static final class FilterWords extends ArrayList<String> {

		FilterWords() {
			super(List.of("node=NODE", "name=CONTAINER", "image=TEXT", "status=running", "status=exited",
					"status=paused", "status=restarting", "status=created", "status=dead", "health=healthy",
					"health=unhealthy", "id=TEXT", "ancestor=TEXT", "exited=TEXT", "state=running", "state=exited",
					"state=paused", "state=restarting", "state=created", "state=dead",
					"label=com.docker.compose.project=PROJECT"));
		}

	}

}
