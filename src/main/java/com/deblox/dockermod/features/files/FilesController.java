package com.deblox.dockermod.features.files;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.StreamedResponse;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.ModelAttribute;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Serves the files of containers and volumes. The node of their host does the work.
 */
@ApiController
class FilesController {

	private static final Duration TIME = Duration.ofSeconds(25);

	private static final Duration UPLOAD_TIME = Duration.ofMinutes(10);

	private final Cluster cluster;

	private final RoleRights rights;

	FilesController(Cluster cluster, RoleRights rights) {
		this.cluster = cluster;
		this.rights = rights;
	}

	@GetMapping("/cluster/files")
	void list(@ModelAttribute FileAddress file, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		send(execute(address("GET", DockerPath.of("files", "list"), file, request).withStreaming(StreamOptions.ANSWER)),
				request, response);
	}

	@GetMapping("/cluster/files/content")
	void download(@ModelAttribute FileAddress file, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		EngineResponse content = execute(
				address("GET", DockerPath.of("files", "content"), file, request).withStreaming(StreamOptions.ANSWER));
		// a browser must never show a file as a page of this node
		response.setHeader("Content-Disposition", "attachment");
		response.setHeader("Content-Security-Policy", "sandbox; default-src 'none'");
		send(content, request, response);
	}

	/** Passes an answer on in pieces, so this node never holds all of it. */
	private static void send(EngineResponse content, HttpServletRequest request, HttpServletResponse response)
			throws IOException, ServletException {
		response.setHeader("Cache-Control", "no-store");
		if (request.getMethod().equals("HEAD") || "0".equals(content.header("Content-Length"))) {
			try (content) {
				StreamedResponse.head(response, content);
			}
		}
		else {
			StreamedResponse.send(request, response, content);
		}
	}

	@PutMapping("/cluster/files/content")
	void upload(@ModelAttribute FileAddress file, @RequestParam(defaultValue = "false") boolean replace,
			HttpServletRequest request, HttpServletResponse response) throws IOException {
		long size = request.getContentLengthLong();
		if (size < 0) {
			throw BadRequests.badRequest("The size of the file is missing: send the header Content-Length");
		}
		EngineRequest put = address("PUT",
				DockerPath.of("files", "content").with("size", size).with("replace", replace), file, request);
		// after a refusal, another thread may still read from this connection
		response.setHeader("Connection", "close");
		StreamOptions body = StreamOptions.of(new UploadStream(request.getInputStream()));
		try {
			execute(put.withDeadline(Deadline.in(UPLOAD_TIME)).withStreaming(body)).close();
			response.setStatus(HttpServletResponse.SC_NO_CONTENT);
		}
		catch (EngineException ex) {
			if (!response.isCommitted()) {
				throw ex;
			}
			// Tomcat has closed the response, because the client aborted the upload
			ObservedRequests.failed(request, ex);
		}
	}

	/** Creates the request for the node that has the container or the volume. */
	private EngineRequest address(String method, DockerPath operation, FileAddress file, HttpServletRequest request) {
		RequestContext context = ObservedRequests.context(request);
		ObservedRequests.audit(request, file.container());
		ObservedRequests.about(request, Subject.Kind.VOLUME, file.volume());
		this.rights.checkUse(context, "use the files of containers and volumes");
		NodeResponse.Answered found = NodeResponse.Answered.of(this.cluster.execute(inspect(file, context)));
		if (found.isError()) {
			throw new EngineException(
					(found.status() == HttpServletResponse.SC_NOT_FOUND) ? ErrorCode.NOT_FOUND : ErrorCode.CONFLICT,
					found.node(), found.errorMessage());
		}
		DockerPath path = (file.volume() != null) ? operation.with("volume", file.volume())
				: operation.with("container", new ContainerDetails(Objects.requireNonNull(found.json())).id());
		return EngineRequest.of(method, path.with("path", file.path()), context, Deadline.in(TIME))
			.withNode(found.node());
	}

	private EngineRequest inspect(FileAddress file, RequestContext context) {
		if (file.container() != null && file.volume() == null && file.node() == null) {
			return EngineRequest.of("GET", DockerPath.of("containers", file.container(), "json"), context,
					Deadline.in(TIME));
		}
		if (file.container() == null && file.volume() != null && file.node() != null) {
			return EngineRequest.of("GET", DockerPath.of("volumes", file.volume()), context, Deadline.in(TIME))
				.withNode(this.cluster.node(file.node()).name());
		}
		throw BadRequests.badRequest(
				"The request does not say whose files it means: send either \"container\", or \"volume\" and \"node\"");
	}

	private EngineResponse execute(EngineRequest request) {
		return NodeCalls.send(this.cluster, Objects.requireNonNull(request.node()), request);
	}

	/**
	 * The parameters that name a file or a folder.
	 *
	 * @param container an id, a name, or {@code node/name}
	 * @param volume the name of a volume, in place of a container
	 * @param node the node of the volume
	 * @param path the path in the container or the volume; {@code /} if there is none
	 */
	record FileAddress(@Nullable String container, @Nullable String volume, @Nullable String node,
			@Nullable String path) {
	}

}
