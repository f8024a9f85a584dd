package com.deblox.dockermod.features.moves;

import java.io.IOException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.server.observability.RequestSubjects;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.rest.JsonResponses;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.web.BadRequests;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;
import tools.jackson.databind.JsonNode;

/**
 * Moves projects, containers and volumes to other nodes. The source node does the work.
 */
@ApiController
public class MovesController {

	private static final Logger logger = LoggerFactory.getLogger(MovesController.class);

	private final Moves moves;

	private final Rebalancer rebalancer;

	MovesController(Moves moves, Rebalancer rebalancer) {
		this.moves = moves;
		this.rebalancer = rebalancer;
	}

	@PostMapping("/cluster/moves")
	void move(@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		RequestContext context = ObservedRequests.context(request);
		if (preview) {
			ObservedRequests.onlyReads(request);
			JsonResponses.write(HttpServletResponse.SC_OK,
					this.moves.preview(order(request, "", MoveOrder::read), context), response);
		}
		else {
			accept(this.moves.start(order(request, "", MoveOrder::read), context), request, response);
		}
	}

	@GetMapping("/cluster/moves")
	void list(@RequestParam(required = false) @Nullable String node, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		JsonResponses.write(HttpServletResponse.SC_OK, this.moves.list(node, ObservedRequests.context(request)),
				response);
	}

	@DeleteMapping("/cluster/moves/{id}")
	void cancel(@PathVariable String id, HttpServletRequest request, HttpServletResponse response) throws IOException {
		accept(this.moves.cancel(id, ObservedRequests.context(request)), request, response);
	}

	@PostMapping("/cluster/moves/clean")
	void clean(@RequestParam(required = false) @Nullable String name, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		String moved = required(name);
		ObservedRequests.describe(request, "name=" + moved);
		JsonResponses.write(HttpServletResponse.SC_OK, this.moves.clean(moved, ObservedRequests.context(request)),
				response);
	}

	@PostMapping("/cluster/moves/clean/preview")
	void previewClean(@RequestParam(required = false) @Nullable String name, HttpServletRequest request,
			HttpServletResponse response) throws IOException {
		ObservedRequests.onlyReads(request);
		JsonResponses.write(HttpServletResponse.SC_OK,
				this.moves.previewClean(required(name), ObservedRequests.context(request)), response);
	}

	private static String required(@Nullable String name) {
		if (name == null || name.isEmpty()) {
			throw BadRequests.badRequest(
					"The parameter \"name\" is missing: send the name of the project, container or volume that has moved");
		}
		return name;
	}

	@PostMapping("/cluster/rebalance")
	void rebalance(@RequestParam(defaultValue = "false") boolean preview, HttpServletRequest request,
			HttpServletResponse response) {
		RequestContext context = ObservedRequests.context(request);
		try {
			if (preview) {
				ObservedRequests.onlyReads(request);
				this.rebalancer.preview(context, (line) -> JsonResponses.writeLine(line, response));
			}
			else {
				this.rebalancer.run(context, lines(request, response));
			}
		}
		catch (IOException ex) {
			logger.info(
					"The client of a rebalance has disconnected: the current move goes on, and no other one begins [{}]",
					context.id());
		}
	}

	/** Reads the order, and names its subject in the audit log, even if it is refused. */
	public static MoveOrder order(HttpServletRequest request, String options, Function<JsonNode, MoveOrder> reader)
			throws IOException {
		JsonNode body = JsonBodies.read(request.getInputStream(), ObservedRequests.context(request).caller());
		ObservedRequests.describe(request,
				fields(body, "project", "container", "volume", "name", "owner", "from", "to") + options);
		MoveOrder order = reader.apply(body);
		about(request, order.kind(), order.name());
		return order;
	}

	/** Sends the lines of a series of moves, and names each subject in the audit log. */
	public static Evacuation.Lines lines(HttpServletRequest request, HttpServletResponse response) {
		Set<String> begun = new HashSet<>();
		return (line) -> {
			if (line.has("id") && begun.add(line.path("id").asString(""))) {
				about(request, line.path("kind").asString(""), line.path("name").asString(""));
			}
			JsonResponses.writeLine(line, response);
		};
	}

	private static void about(HttpServletRequest request, String kind, String name) {
		ObservedRequests.about(request, (subjects) -> name(subjects, kind, name));
	}

	/** Adds an order's subject to the audit record, even if its kind is still open. */
	public static void name(RequestSubjects subjects, String kind, String name) {
		switch (kind) {
			case "project" -> subjects.add(Subject.Kind.PROJECT, name);
			case "container" -> subjects.add(Subject.Kind.CONTAINER, name);
			case "volume" -> subjects.add(Subject.Kind.VOLUME, name);
			default -> subjects.addProjectOrContainer(name);
		}
	}

	/** Answers with the status, and audits the nodes that the cluster has chosen. */
	private static void accept(JsonNode status, HttpServletRequest request, HttpServletResponse response)
			throws IOException {
		ObservedRequests.describe(request, status.path("kind").asString("name") + "=" + status.path("name").asString("")
				+ " " + fields(status, "from", "to", "id"));
		JsonResponses.write(HttpServletResponse.SC_ACCEPTED, status, response);
	}

	private static String fields(JsonNode json, String... names) {
		return Stream.of(names)
			.filter((name) -> json.path(name).isString())
			.map((name) -> name + "=" + json.path(name).stringValue())
			.collect(Collectors.joining(" "));
	}

}
