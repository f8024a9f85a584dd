package com.deblox.dockermod.cli.containers;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.Callable;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.help.CompletionScript;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

/**
 * {@code dockermod events}: follows the events of the cluster, and reconnects if the
 * stream breaks.
 */
@Command(name = "events", description = "Prints the events of containers, nodes and Docker daemons, until Ctrl-C.",
		footer = { "", "If the connection breaks, the command connects again and continues after the last event. "
				+ "It tells you if events are missing." })
public final class EventsCommand implements Callable<Integer> {

	/** Several heartbeats of the node. */
	private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(60);

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	/** After so many failures in a row, the command gives up. */
	private static final int MAX_ATTEMPTS = 60;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Option(names = { "-f", "--filter" }, paramLabel = "KEY=VALUE", completionCandidates = FilterWords.class,
			description = "Only matching events: kind=KIND[,KIND…] (container-started, node-lost …), node=NAME, container=NAME")
	private List<String> filters = new ArrayList<>();

	@Option(names = "--json", description = "Print each event as a line of JSON")
	private boolean json;

	private @Nullable String lastId;

	private long retryMillis = 1000;

	/**
	 * Ends only with an exception: the output was closed, or the node refuses or stays
	 * unavailable.
	 */
	@Override
	public Integer call() throws InterruptedException {
		DockerPath path = new FilterOptions(this.filters, List.of("kind", "node", "container"))
			.addTo(DockerPath.of("cluster", "events"));
		boolean connectedBefore = false;
		int attempts = 0;
		while (true) {
			try (EngineResponse response = this.parent.node().open("GET", path, headers(), Deadline.in(TIMEOUT))) {
				if (connectedBefore) {
					this.parent.err().printNow("The node answers again.");
				}
				connectedBefore = true;
				attempts = 0;
				read(response);
			}
			catch (CommandException ex) {
				attempts++;
				if (!connectedBefore || attempts >= MAX_ATTEMPTS || ex.status() != ExitStatus.NO_NODE) {
					throw ex;
				}
			}
			if (attempts == 0) {
				this.parent.err()
					.printNow("The event stream broke off. Reconnecting to " + this.parent.node().address());
			}
			Thread.sleep(this.retryMillis);
		}
	}

	private Map<String, String> headers() {
		return (this.lastId != null) ? Map.of("Accept", "text/event-stream", "Last-Event-ID", this.lastId)
				: Map.of("Accept", "text/event-stream");
	}

	private void read(EngineResponse response) {
		try (InputStream body = this.parent.node().withIdleTimeout(response, IDLE_TIMEOUT)) {
			readEvents(body);
		}
		catch (IOException ex) {
			// the command reconnects, and continues after the last event
		}
	}

	/**
	 * Reads <a href=
	 * "https://html.spec.whatwg.org/multipage/server-sent-events.html">Server-Sent
	 * Events</a>.
	 */
	private void readEvents(InputStream in) throws IOException {
		BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8));
		StringJoiner data = new StringJoiner("\n");
		String id = null;
		for (String line = lines.readLine(); line != null; line = lines.readLine()) {
			String value = line.substring(line.indexOf(':') + 1).replaceFirst("^ ", "");
			if (line.isEmpty()) {
				this.lastId = (id != null) ? id : this.lastId;
				if (data.length() > 0) {
					print(data.toString());
				}
				data = new StringJoiner("\n");
				id = null;
			}
			else if (line.startsWith("data:")) {
				data.add(value);
			}
			else if (line.startsWith("id:")) {
				id = value;
			}
			else if (line.startsWith("retry:") && value.matches("\\d{1,6}")) {
				this.retryMillis = Long.parseLong(value);
			}
		}
	}

	private void print(String data) {
		if (this.json) {
			this.parent.out().printNow(data);
			return;
		}
		JsonNode event = CliJson.read(data);
		if (event.path("missed").asBoolean()) {
			this.parent.err()
				.printNow(
						"Some events before the next one were missed. 'dockermod ps -a' shows the current containers.");
		}
		StringBuilder line = new StringBuilder(
				String.format(Locale.ROOT, "%-30s  %-8s  %-20s", event.path("time").asString(""),
						event.path("dockerInstance").asString(""), event.path("event").asString("")));
		append(line, "  ", event.path("name").asString(""));
		append(line, "  ", event.path("image").asString(""));
		append(line, "  ", TextFormat.shortId(event.path("containerId").asString("")));
		append(line, "  exit code ", event.path("exitCode").asString(""));
		append(line, "  is ", event.path("health").asString(""));
		append(line, "  was ", event.path("oldName").asString(""));
		append(line, "  from ", event.path("from").asString(""));
		append(line, ": ", event.path("reason").asString(""));
		this.parent.out().printNow(line.toString().stripTrailing());
	}

	private static void append(StringBuilder line, String label, String value) {
		if (!value.isEmpty()) {
			line.append(label).append(value.replaceAll("\\p{Cc}", "?"));
		}
	}

	/**
	 * The completions for {@code --filter}, with the placeholders of
	 * {@link CompletionScript}.
	 */
	private static final class FilterWords extends ArrayList<String> {

		FilterWords() {
			super(List.of("kind=TEXT", "node=NODE", "container=CONTAINER"));
		}

	}

}
