package com.deblox.dockermod.cli.containers;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers.Members;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod update}: recreates containers with a newer image or other settings.
 */
@Command(name = "update",
		description = "Replaces containers by new ones with a newer image or other settings, one after the other. If a new one "
				+ "does not run, the old one runs again, and the rest stays as it is. In a compose project, it follows depends_on, "
				+ "with its init services and restarts.",
		exitCodeList = { "0:success", "1:a container was not updated", "2:wrong usage",
				"3:no node answered, or its response broke off",
				"4:a node or a registry did not answer, or a container that ran before does not run: standard error names it" },
		footer = { "", ProjectNames.RULE })
public final class UpdateCommand implements Callable<Integer> {

	private static final int SHOWN_NAMES = 5;

	private static final List<String> FILTERS = List.of("node", "name", "image", "label");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Parameters(paramLabel = "NAME", arity = "0..*", completionCandidates = MoveSubject.Names.class,
			description = "Containers, by name or id, or compose projects")
	private List<String> containers = new ArrayList<>();

	@Option(names = { "-f", "--filter" }, paramLabel = "KEY=VALUE",
			description = "All matching containers that run: node=NAME, name=TEXT, image=TEXT, label=KEY[=VALUE]")
	private List<String> filters = new ArrayList<>();

	@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
			description = "All containers of a compose project that run")
	private @Nullable String project;

	@Option(names = "--check",
			description = "Change nothing, and show which images have a newer version. Without a choice, for all containers that run")
	private boolean check;

	@Option(names = "--dry-run", description = DryRun.HELP)
	private boolean dryRun;

	@Option(names = "--json", description = "Print the response of /cluster/updates")
	private boolean json;

	@Mixin
	private UpdateChange change = new UpdateChange();

	private final List<String> failures = new ArrayList<>();

	private boolean lacksNodes;

	@Override
	public Integer call() {
		if (this.project != null) {
			this.filters.add("label=" + Labels.PROJECT + "=" + this.project);
		}
		DockerPath path = new FilterOptions(this.filters, FILTERS).addTo(DockerPath.of("cluster", "updates"));
		ObjectNode body = this.change.toJson();
		if (this.check && !body.isEmpty()) {
			throw new CommandException(ExitStatus.USAGE, "--check changes nothing: leave out --check, or the changes");
		}
		for (String name : this.containers) {
			for (String container : resolve(name)) {
				path = path.with("container", container);
			}
		}
		if (this.check) {
			int status = check(path);
			return this.lacksNodes ? ExitStatus.PARTIAL : status;
		}
		if (path.query().isEmpty()) {
			throw new CommandException(ExitStatus.USAGE,
					"No container is chosen: name one, or choose several with --project or --filter");
		}
		return this.dryRun ? preview(path, new UpdatePreview(this.parent, body)) : update(path, body);
	}

	/** A project stands for its running containers, as with {@code --project}. */
	private List<String> resolve(String name) {
		Members found = new ProjectNames(this.parent).containersOf(name);
		this.lacksNodes |= found.reportMissing(this.parent.err());
		if (this.lacksNodes && !this.check) {
			throw new CommandException(ExitStatus.PARTIAL, "Nothing is updated, because " + name
					+ " can also mean a container on a missing node: use --project " + name + ", or NODE/NAME");
		}
		List<JsonNode> members = found.containers();
		List<String> running = members.stream()
			.filter((member) -> List.of("running", "restarting").contains(text(member, "state")))
			.map(IndexedContainers::reference)
			.toList();
		if (running.isEmpty() && !members.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "No container of the project " + name
					+ " runs: name its containers, which 'dockermod ps -a' lists");
		}
		return members.isEmpty() ? List.of(name) : running;
	}

	private int preview(DockerPath path, UpdatePreview preview) {
		List<String> errors = new ArrayList<>(preview.findImageErrors());
		JsonNode result = ask("GET", path, null, "The response broke off: try again");
		if (result.path("images").isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "No running container matches: 'dockermod ps' lists them");
		}
		if (!this.json) {
			preview.print(result);
		}
		return report(result, preview.usesTag(), errors);
	}

	private int check(DockerPath path) {
		JsonNode result = ask("GET", path, null, "The response broke off: try again");
		Table table = new Table("IMAGE", "STATUS", "CONTAINERS");
		for (JsonNode image : result.path("images")) {
			JsonNode users = image.path("containers");
			table.row(text(image, "image"), text(image, "status") + (image.has("failure") ? " (failed)" : ""),
					users.valueStream()
						.limit(SHOWN_NAMES)
						.map((user) -> text(user, "name"))
						.collect(Collectors.joining(", "))
							+ ((users.size() > SHOWN_NAMES) ? " and " + (users.size() - SHOWN_NAMES) + " more" : ""));
		}
		if (!this.json) {
			table.print(this.parent.out());
		}
		return report(result, true, new ArrayList<>());
	}

	/** Prints the errors of a check, and returns its exit status. */
	private int report(JsonNode result, boolean withImages, List<String> errors) {
		for (JsonNode step : this.json ? List.<JsonNode>of() : result.path("steps")) {
			this.parent.out()
				.printNow(text(step, "name") + " on " + text(step, "dockerInstance")
						+ (text(step, "step").equals("job")
								? " is an init service, and runs before an update of what depends on it."
								: " restarts after an update of what it depends on."));
		}
		for (JsonNode image : result.path("images")) {
			if (withImages && image.has("failure")) {
				this.parent.err().printNow(text(image, "image") + ": " + text(image, "failure"));
			}
			if (withImages && image.has("error")) {
				errors.add(text(image, "image") + ": " + text(image, "error"));
			}
		}
		errors.forEach(this.parent.err()::printNow);
		return (result.path("complete").asBoolean() && errors.isEmpty()) ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	private int update(DockerPath path, ObjectNode body) {
		JsonNode result = ask("POST", path, body,
				"The response broke off. The host ends an update that it has begun: repeat the command for the other containers");
		int total = result.path("total").asInt();
		if (!this.failures.isEmpty()) {
			int done = result.path("done").asInt();
			int others = total - done - this.failures.size();
			if (body.has("keepGoing")) {
				this.failures.forEach(this.parent.err()::printNow);
				throw new CommandException(ExitStatus.FAILED,
						this.failures.size() + " failed, " + others + " skipped, " + done + " done");
			}
			throw new CommandException(ExitStatus.FAILED, this.failures.getFirst()
					+ ((others > 0) ? ". The other containers (" + others + ") are not updated" : ""));
		}
		if (total == 0) {
			throw new CommandException(ExitStatus.FAILED, "No running container matches: 'dockermod ps' lists them");
		}
		return result.path("complete").asBoolean() ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	/** Prints the lines of the response, and returns the last one. */
	private JsonNode ask(String method, DockerPath path, @Nullable JsonNode body, String brokeOff) {
		try (BufferedReader lines = this.parent.node()
			.lines(method, path, body, new UpdateLogins(this.parent).headers(path, body))) {
			for (String text = lines.readLine(); text != null; text = lines.readLine()) {
				JsonNode line = CliJson.read(text);
				print(line);
				if (line.has("complete")) {
					return line;
				}
			}
			throw new CommandException(ExitStatus.NO_NODE, brokeOff);
		}
		catch (IOException | JacksonException ex) {
			throw new CommandException(ExitStatus.NO_NODE, brokeOff, ex);
		}
	}

	private void print(JsonNode line) {
		String name = text(line, "name");
		String status = text(line, "status");
		String progress = switch (status) {
			case "updating" -> "Updating " + name + " on " + text(line, "dockerInstance") + " …";
			case "updated" -> name + " is updated, and has the id " + TextFormat.shortId(text(line, "containerId"));
			case "unchanged" -> name + " has the newest image already";
			case "done" -> name + (text(line, "step").equals("job") ? " has run to its end" : " is restarted");
			case "skipped" -> name + " is skipped, because the update of " + text(line, "after") + " failed";
			default -> "";
		};
		if (this.json || !progress.isEmpty()) {
			this.parent.out().printNow(this.json ? line.toString() : progress);
		}
		if (line.has("error")) {
			this.failures
				.add((line.has("step") ? ""
						: status.equals("failed") ? name + " is not updated: " : "The update of " + name
								+ " was interrupted, and its host will keep either the old or the new container: ")
						+ text(line, "error"));
		}
		Stream.of("warnings", "stopped")
			.flatMap((field) -> CliJson.texts(line, field).stream())
			.forEach(this.parent.err()::printNow);
		line.path("errors")
			.forEach((error) -> this.parent.err().printNow("Containers can be missing: " + error.asString("")));
	}

}
