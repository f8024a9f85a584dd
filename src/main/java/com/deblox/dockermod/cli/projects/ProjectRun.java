package com.deblox.dockermod.cli.projects;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * The requests that preview and change a compose project at its home.
 *
 * @param name the name of the project
 * @param owner {@code null} if the node chooses it
 * @param turn the id under which the node holds the project for this command, or
 * {@code null}
 */
public record ProjectRun(Invocation command, String name, @Nullable String owner, @Nullable String turn) {

	static final String HOME_HELP = "The home of the project, if it is new or several nodes have the name "
			+ "(default: the node that has it, else the one that you are connected to)";

	/** Several times the interval at which a node sends an empty line as a keep-alive. */
	static final Duration SILENCE = Duration.ofMinutes(1);

	private static final String GOES_ON = "The node goes on without this command: 'dockermod status' shows the result.";

	ProjectRun(Invocation command, String name) {
		this(command, name, null, null);
	}

	ProjectRun during(String turn) {
		return new ProjectRun(this.command, this.name, this.owner, turn);
	}

	/** Whether a project has this name, and the owner if the user has named one. */
	boolean mayMean(ProjectName project) {
		return project.name().equals(this.name) && (this.owner == null || this.owner.equals(project.owner()));
	}

	DockerPath path(String verb, @Nullable String node) {
		return forOwner(DockerPath.of("cluster", "projects", this.name, verb).with("node", node));
	}

	DockerPath previewPath(String verb, @Nullable String node) {
		return forOwner(DockerPath.of("cluster", "projects", this.name, verb, "preview").with("node", node));
	}

	DockerPath forOwner(DockerPath path) {
		return path.with("owner", (this.owner != null) ? ProjectName.writeOwner(this.owner) : null);
	}

	/** {@code to} is the number of the deploy to which a rollback returns. */
	JsonNode preview(String verb, @Nullable String node, @Nullable Integer to, JsonNode body) {
		return ask("POST", previewPath(verb, node).with("to", to), body);
	}

	/** Returns the last deploys, the current one first. */
	JsonNode deploys(@Nullable String node) {
		return ask("GET", path("deploys", node), null).path("deploys");
	}

	/** Also returns the failed deploys, and the logs of one deploy. */
	JsonNode history(@Nullable String node, @Nullable Integer withLogs) {
		return ask("GET", path("deploys", node).with("all", true).with("logs", withLogs), null).path("deploys");
	}

	private JsonNode ask(String method, DockerPath path, @Nullable JsonNode body) {
		return this.command.node().exchange(method, path, body, DryRun.TIME);
	}

	void printPlan(JsonNode preview) {
		new ProjectPlan(this.name, text(preview, "dockerInstance")).print(preview.path("services"), this.command.out());
	}

	/** Only a dry run needs this, because a run prints them itself. */
	void printWarnings(JsonNode preview) {
		Stream.concat(CliJson.texts(preview, "objections").stream(), CliJson.texts(preview, "warnings").stream())
			.forEach((warning) -> this.command.err().printNow("Warning: " + warning));
	}

	void follow(String verb, String home, JsonNode body) {
		follow(verb, home, null, body);
	}

	/** Starts a run, and prints its plan and its output until it ends. */
	void follow(String verb, String home, @Nullable Integer to, JsonNode body) {
		follow(path(verb, home).with("to", to).with("turn", this.turn).with("author", findAuthor()), home, body);
	}

	/** Sends a request in this command's turn, which ends with it. */
	void tell(String verb, String home, JsonNode body) {
		ask("POST", path(verb, home).with("turn", this.turn).with("author", findAuthor()), body);
	}

	/** Over ssh, and with the cluster's token, a node cannot tell colleagues apart. */
	private @Nullable String findAuthor() {
		return Stream.of("DOCKERMOD_AUTHOR", "SUDO_USER", "USER", "LOGNAME", "USERNAME")
			.flatMap((variable) -> Stream.ofNullable(this.command.environment().variable(variable)))
			.findFirst()
			.orElse(null);
	}

	void follow(DockerPath path, String home, JsonNode body) {
		try (BufferedReader lines = open(path, body)) {
			printUntil("done", lines, home);
		}
		catch (IOException | JacksonException ex) {
			throw brokeOff(ex);
		}
	}

	/**
	 * Prints the deploy of a restore, whose first line names its project, and returns the
	 * result.
	 */
	public static JsonNode followRestore(Invocation command, EngineResponse response) {
		try (BufferedReader lines = new BufferedReader(
				new InputStreamReader(command.node().withIdleTimeout(response, SILENCE), StandardCharsets.UTF_8))) {
			JsonNode first = CliJson.read(Objects.requireNonNullElse(lines.readLine(), "{}"));
			return new ProjectRun(command, text(first, "project")).printUntil("result", lines,
					text(first, "dockerInstance"));
		}
		catch (IOException | JacksonException ex) {
			throw brokeOff(ex);
		}
	}

	private static CommandException brokeOff(Exception cause) {
		return new CommandException(ExitStatus.NO_NODE,
				"The response broke off. The node goes on, or rolls back if it has died: 'dockermod history' and 'dockermod ps -a' show the result",
				cause);
	}

	BufferedReader open(DockerPath path, JsonNode body) {
		return new BufferedReader(new InputStreamReader(
				this.command.node().download(path, body, Map.of(), DryRun.TIME, SILENCE), StandardCharsets.UTF_8));
	}

	/** Prints the output until a line has a field, and returns its value. */
	JsonNode printUntil(String field, BufferedReader lines, String home) throws IOException {
		try (RunProgress progress = new RunProgress(this.command, this.name, home,
				field.equals("done") ? GOES_ON : "")) {
			for (String next = lines.readLine(); next != null; next = lines.readLine()) {
				JsonNode line = CliJson.read(next.isBlank() ? "{}" : next);
				progress.print(line);
				if (line.has("error")) {
					throw new CommandException(statusOf(line), text(line, "error"));
				}
				if (line.has(field)) {
					return line.path(field);
				}
			}
		}
		throw new EOFException();
	}

	private static int statusOf(JsonNode error) {
		if (error.has("unknown")) {
			return ExitStatus.NO_NODE;
		}
		return error.has("partial") ? ExitStatus.PARTIAL : ExitStatus.FAILED;
	}

}
