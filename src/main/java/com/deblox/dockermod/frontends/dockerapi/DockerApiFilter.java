package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.Operations;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamMode;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.ErrorWriter;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.PrivateSockets;
import com.deblox.dockermod.server.web.RequestIds;
import com.deblox.dockermod.server.web.WaitingClients;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Serves the requests of Docker clients: finds the route, calls its handler, and
 * describes the request to metrics, traces and the audit log. It is a filter and not a
 * controller, since a stream takes over its connection, and a path must stay as the
 * client sent it.
 */
final class DockerApiFilter extends HttpFilter {

	private static final Logger logger = LoggerFactory.getLogger(DockerApiFilter.class);

	private static final int CREATED = 201;

	private static final Set<String> READING_METHODS = Set.of("GET", "HEAD");

	/** The parameters that may appear in logs. Others may hold secrets, as in a build. */
	private static final Set<String> LOGGED_PARAMETERS = Set.of("name", "fromImage", "tag", "repo", "container", "t",
			"node", "path", "signal", "force");

	private final transient DockerPathReader paths;

	private final transient RouteTable routes;

	private final transient SupportedVersions versions;

	private final transient RequestReader reader;

	private final transient RoleRights rights;

	private final transient OpenStreams streams;

	private final transient Observations observations;

	private final transient WaitingClients clients;

	private final transient DockerSubjects subjects = new DockerSubjects();

	DockerApiFilter(DockerPathReader paths, RouteTable routes, SupportedVersions versions, RequestReader reader,
			RoleRights rights, OpenStreams streams, WaitingClients clients, Observations observations) {
		this.paths = paths;
		this.routes = routes;
		this.versions = versions;
		this.reader = reader;
		this.rights = rights;
		this.streams = streams;
		this.clients = clients;
		this.observations = observations;
	}

	@Override
	protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (!DockerPathReader.isDockerPath(request.getRequestURI())) {
			chain.doFilter(request, response);
			return;
		}
		RequestContext context = new RequestContext(CurrentCaller.of(request), RequestIds.of(request));
		try (RequestObservation observation = this.observations.begin(EntryPoint.DOCKER, context,
				CurrentCaller.from(request))) {
			observation.setRequest(() -> describe(request));
			serve(request, response, observation);
		}
	}

	private void serve(HttpServletRequest request, HttpServletResponse response, RequestObservation observation)
			throws IOException, ServletException {
		RequestId id = observation.context().id();
		try {
			DockerPath path = this.paths.read(request.getMethod(), request.getRequestURI(), request.getQueryString());
			DockerPath versioned = path.withVersion(this.versions.check(path.version()));
			Operation operation = Operations.find(request.getMethod(), path.segments());
			// before the body is read: the client may send too much, or disconnect
			this.subjects.observePath(observation, request.getMethod(), operation, path);
			EngineRequest engineRequest = this.reader.read(request, versioned, id);
			EngineResponse engineResponse = READING_METHODS.contains(request.getMethod()) ? read(request, engineRequest)
					: change(request, engineRequest, observation);
			observeResponse(observation, engineResponse);
			if (engineRequest.streaming() != null) {
				this.streams.count(engineResponse);
			}
			ResponseWriter.write(request, response, engineRequest, engineResponse);
		}
		catch (EngineException ex) {
			if (ex.errorCode() == ErrorCode.INTERNAL) {
				logger.error("{} {} failed [{}]", request.getMethod(), request.getRequestURI(), id, ex);
			}
			send(response, observation, ex);
		}
		catch (RuntimeException ex) {
			logger.error("{} {} failed [{}]", request.getMethod(), request.getRequestURI(), id, ex);
			send(response, observation, new EngineException(ErrorCode.INTERNAL, null,
					"The request failed on this node. The log of the node shows the reason under the request id "
							+ id));
		}
	}

	/** The parts of the answer count until the client has read it. */
	private EngineResponse read(HttpServletRequest request, EngineRequest engineRequest) {
		try (AnswerBudget.Account account = AnswerBudget.OF_HEAP.open(engineRequest.caller())) {
			EngineResponse response = execute(request, engineRequest);
			if (response.bodyInMemory() != null || engineRequest.operation().isContainerList()) {
				account.keepUntilClosed(response);
			}
			return response;
		}
	}

	private EngineResponse change(HttpServletRequest request, EngineRequest engineRequest,
			RequestObservation observation) {

		try {
			// before a handler prepares anything for it
			this.rights.check(engineRequest);
			observeExec(observation, engineRequest);
			DockerSubjects.addOfBody(engineRequest, observation.subjects());
			return this.subjects.addOfResponse(engineRequest, execute(request, engineRequest), observation.subjects());
		}
		catch (EngineException ex) {
			DockerSubjects.addRefused(engineRequest, observation.subjects());
			throw ex;
		}
	}

	/** The response may take as long as the client stays connected. */
	private EngineResponse execute(HttpServletRequest request, EngineRequest engineRequest) {
		Engine handler = PrivateSockets.filter(request, this.routes.handler(engineRequest.operation()));
		if (engineRequest.operation().mode() == StreamMode.UPLOAD) {
			// another thread reads from the connection, and notices a disconnect
			return handler.execute(engineRequest);
		}
		try (WaitingClients.Client _ = this.clients.add(request, engineRequest.deadline()::callerLeft)) {
			return handler.execute(engineRequest);
		}
	}

	@Override
	public void destroy() {
		this.clients.close();
	}

	private static void send(HttpServletResponse response, RequestObservation observation, EngineException failure)
			throws IOException {
		observation.setFailure(failure);
		ErrorWriter.sendToDockerClient(response, failure);
	}

	/** The method, the path, and those parameters that cannot hold a secret. */
	private static String describe(HttpServletRequest request) {
		String query = request.getQueryString();
		String parameters = (query == null) ? ""
				: Stream.of(query.split("&", -1)).filter(DockerApiFilter::isLogged).collect(Collectors.joining("&"));
		String path = request.getMethod() + " " + request.getRequestURI();
		return parameters.isEmpty() ? path : path + "?" + parameters;
	}

	private static boolean isLogged(String parameter) {
		int equals = parameter.indexOf('=');
		return equals > 0 && LOGGED_PARAMETERS.contains(DockerPathReader.decoded(parameter.substring(0, equals)));
	}

	/** Reports the program that an exec runs. */
	static void observeExec(RequestObservation observation, EngineRequest request) {
		if (!request.operation().name().equals("POST /containers/{id}/exec")) {
			return;
		}
		JsonNode exec = DaemonJson.readBody(request);
		if (exec == null) {
			// a daemon accepts some bodies that are not valid JSON
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "The exec's configuration is not JSON");
		}
		JsonNode command = exec.path("Cmd");
		observation.setCommand(
				command.isString() ? List.of(command.stringValue().strip().split("\\s+", 2))
						: command.valueStream().map((word) -> word.asString("")).toList(),
				exec.path("Privileged").asBoolean(false));
	}

	/** Does not wait for the body of a stream. */
	private static void observeResponse(RequestObservation observation, EngineResponse response) {
		byte[] body = response.bodyInMemory();
		String error = null;
		if (body != null && (response.isError() || response.status() == CREATED)) {
			NodeResponse.Answered answered = new NodeResponse.Answered(response.node(), response.status(),
					response.headers(), body);
			error = response.isError() ? answered.errorMessage() : null;
			String id = answered.createdId();
			observation.setCreated((id != null) ? List.of(id) : List.of());
		}
		observation.setResponse(response.node(), response.status(), error);
	}

}
