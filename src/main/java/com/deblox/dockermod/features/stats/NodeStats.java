package com.deblox.dockermod.features.stats;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiConsumer;

import com.deblox.dockermod.base.engine.CancellableRequest;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.StreamedContainer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads the stats of one node, for one client, until it is closed or breaks off.
 */
final class NodeStats implements Runnable {

	private final NodeName node;

	private final Wanted wanted;

	private final CancellableRequest call;

	private final RequestContext context;

	private final BiConsumer<String, String> lines;

	private volatile boolean ended;

	/**
	 * Creates the reader.
	 * @param lines takes each line after a key. A line replaces the one before with the
	 * same key
	 */
	NodeStats(NodeName node, Wanted wanted, Engine cluster, RequestContext context, BiConsumer<String, String> lines) {
		this.node = node;
		this.wanted = wanted;
		this.call = new CancellableRequest(cluster);
		this.context = context;
		this.lines = lines;
	}

	Wanted wanted() {
		return this.wanted;
	}

	boolean isEnded() {
		return this.ended;
	}

	@Override
	public void run() {
		DockerPath path = StatsFilter.STATS
			.with("containers",
					this.wanted.containers().isEmpty() ? null : String.join(",", this.wanted.containers().keySet()))
			.with("load", this.wanted.load() ? 1 : null);
		EngineRequest request = EngineRequest.of("GET", path, this.context, Deadline.untilCallerLeaves())
			.withNode(this.node)
			.withStreaming(StreamOptions.ANSWER);
		try (EngineResponse response = this.call.execute(request)) {
			if (response == null) {
				// the client disconnected before this answer
				return;
			}
			if (response.isError()) {
				tell(NodeResponse.Answered.of(response).errorMessage());
				return;
			}
			BufferedReader body = new BufferedReader(new InputStreamReader(response.body(), StandardCharsets.UTF_8));
			for (String line = body.readLine(); line != null && !this.call.isClosed(); line = body.readLine()) {
				take(JsonMapper.shared().readTree(line));
			}
		}
		catch (EngineException ex) {
			tell(ex.getMessage());
		}
		catch (IOException | JacksonException ex) {
			// the next attempt knows the reason
		}
		finally {
			this.ended = true;
		}
	}

	private void take(JsonNode stats) {
		String id = stats.path("containerId").asString("");
		StreamedContainer container = this.wanted.containers().get(id);
		if (stats instanceof ObjectNode line) {
			line.put("dockerInstance", this.node.value());
			if (container != null) {
				line.put("name", container.name());
			}
			this.lines.accept(this.node + " " + id, line + "\n");
		}
	}

	private void tell(String notice) {
		if (!this.call.isClosed()) {
			this.lines.accept(this.node + " notice",
					new JsonLine().with("notice", notice).with("dockerInstance", this.node.value()).line());
		}
	}

	/** Ends the reader. Any thread may call this. */
	void close() {
		this.call.close();
	}

	/**
	 * The measurements of one node that a client wants.
	 *
	 * @param containers its containers, by id
	 * @param load whether the load of the host is wanted, too
	 */
	record Wanted(Map<String, StreamedContainer> containers, boolean load) {
	}

}
