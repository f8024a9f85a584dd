package com.deblox.dockermod.features.logs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The logs that the hosts keep of removed containers. A host keeps one after
 * {@link EngineClient#removeKeepingLog}.
 */
public final class KeptLogs {

	private static final Duration TIME = Duration.ofSeconds(10);

	private static final int LAST_LINES = 100;

	private static final int LAST_CHARACTERS = 32_000;

	private final Cluster cluster;

	public KeptLogs(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Reads the kept log of a container, with the rights of a client.
	 * @param id the full id of the container
	 * @param tail the number of last lines, or {@code null} for all
	 * @return a sentence about what its host has not kept, which is empty for a whole
	 * log; or {@code null} if the host has no such log
	 * @throws EngineException if the host does not answer
	 */
	public @Nullable String read(NodeName node, String id, @Nullable Integer tail, RequestContext context,
			Consumer<LogReader.Line> lines) {
		if (this.cluster.nodes().stream().map(Node::name).noneMatch(node::equals)) {
			return null;
		}
		EngineRequest request = EngineRequest.of("GET", KeptLogFilter.LINES.with("container", id).with("tail", tail),
				context, Deadline.in(TIME));
		try (EngineResponse response = this.cluster
			.execute(request.withNode(node).withStreaming(StreamOptions.ANSWER))) {
			if (response.isError()) {
				return null;
			}
			BufferedReader body = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
			for (String next = body.readLine(); next != null; next = body.readLine()) {
				JsonNode json = FoundLines.parse(next);
				if (json.has("line")) {
					lines.accept(new LogReader.Line(json.path("time").asString(""),
							json.path("stream").asString("").equals("stderr"), json.path("line").asString(""),
							json.has("cut")));
				}
			}
			return URLDecoder.decode(Objects.requireNonNullElse(response.header(KeptLogFilter.LOSS), ""),
					StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.ENGINE_BROKE_OFF, node,
					"A kept log of " + node + " broke off: try again", ex);
		}
	}

	/**
	 * Reads the ends of some logs, with the rights of a client.
	 * @param containers {@code node/id} of each container, by any key
	 * @return the last lines by the same keys, without the logs that no host has for the
	 * client. A sentence in brackets says why lines are missing
	 */
	public Map<String, String> lastLines(Map<String, String> containers, RequestContext context) {
		Map<String, String> logs = new ConcurrentSkipListMap<>();
		Concurrently.forEach(List.copyOf(containers.entrySet()), (container) -> {
			String[] reference = container.getValue().split("/", 2);
			lastLines(new NodeName(reference[0]), reference[1], context)
				.ifPresent((text) -> logs.put(container.getKey(), text));
		});
		return logs;
	}

	private Optional<String> lastLines(NodeName node, String id, RequestContext context) {
		StringBuilder text = new StringBuilder();
		try {
			String loss = read(node, id, LAST_LINES, context,
					(line) -> text.append(text.isEmpty() ? "" : "\n")
						.append(line.text())
						.delete(0, Math.max(0, text.length() - LAST_CHARACTERS)));
			return Optional.ofNullable(loss)
				.map((reason) -> (text.isEmpty() && !reason.isEmpty()) ? "[" + reason + "]" : text.toString());
		}
		catch (EngineException ex) {
			return Optional.of("[" + ex.getMessage() + "]");
		}
	}

	/**
	 * Counts the kept logs of a project on the hosts that answer. It checks no rights.
	 * @param owner the owner of its containers, or an empty string for the administrators
	 */
	public long count(String owner, String project) {
		return list(new LogSelector(List.of(), List.of(project), ""), RequestContext.ofNode()).logs()
			.stream()
			.filter((found) -> found.log().owner().equals(owner))
			.count();
	}

	/**
	 * Deletes the kept logs of a project. It checks no rights.
	 * @param owner the owner of its containers, or an empty string for the administrators
	 * @return the responses of the hosts that have failed. Their logs stay until they
	 * expire
	 */
	public List<NodeResponse> delete(String owner, String project, Predicate<NodeName> hosts) {
		DockerPath path = KeptLogFilter.LOGS.with("owner", owner).with("project", project);
		return this.cluster
			.executeOn(this.cluster.nodes().stream().map(Node::name).filter(hosts).toList(),
					EngineRequest.of("DELETE", path, RequestContext.ofNode(), Deadline.in(TIME)))
			.stream()
			.filter(NodeResponse::isError)
			.toList();
	}

	Listing list(LogSelector selector, RequestContext context) {
		List<NodeResponse> responses = this.cluster.executeOn(
				this.cluster.nodes().stream().filter(Node::registered).map(Node::name).toList(),
				EngineRequest.of("GET", selector.addTo(KeptLogFilter.LOGS), context, Deadline.in(TIME)));
		return new Listing(responses.stream().flatMap(KeptLogs::logsIn).toList(),
				responses.stream().filter(NodeResponse::isError).toList());
	}

	private static Stream<Found> logsIn(NodeResponse response) {
		return Optional.ofNullable(response.json())
			.stream()
			.flatMap(JsonNode::valueStream)
			.map((log) -> new Found(Objects.requireNonNull(response.node()),
					JsonMapper.shared().treeToValue(log, KeptLog.class)));
	}

	/** The logs that match, and the responses of the hosts that have failed. */
	record Listing(List<Found> logs, List<NodeResponse> failures) {
	}

	/** A kept log with its host. */
	record Found(NodeName node, KeptLog log) {

		ContainerEntry entry() {
			return this.log.toEntry(this.node);
		}

		StreamedContainer container() {
			return new StreamedContainer(this.node, this.log.name(), this.log.id());
		}

	}

}
