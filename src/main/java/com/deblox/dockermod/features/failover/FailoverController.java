package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.server.observability.Subject;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.fasterxml.jackson.annotation.JsonInclude;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestParam;

/**
 * Lists the containers with a failover policy, and forces or gives up a failover.
 */
@ApiController
class FailoverController {

	private final Failovers failovers;

	private final ContainerIndex index;

	FailoverController(Failovers failovers, ContainerIndex index) {
		this.failovers = failovers;
		this.index = index;
	}

	@GetMapping("/cluster/restarts")
	Map<String, List<Row>> list(HttpServletRequest request) {
		return Map.of("containers",
				this.failovers.list(ObservedRequests.context(request)).stream().map(this::describe).toList());
	}

	@PostMapping("/cluster/restarts/{name}/force")
	Row force(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			HttpServletRequest request) {
		FailoverStatus status = this.failovers.force(reference(name, node, request), ObservedRequests.context(request));
		ObservedRequests.about(request, Subject.Kind.CONTAINER, status.id());
		return describe(status);
	}

	@DeleteMapping("/cluster/restarts/{name}")
	void forget(@PathVariable String name, @RequestParam(required = false) @Nullable String node,
			HttpServletRequest request, HttpServletResponse response) {
		this.failovers.forget(reference(name, node, request), ObservedRequests.context(request));
		response.setStatus(HttpServletResponse.SC_NO_CONTENT);
	}

	/** Also names the container in the audit log, before the request changes it. */
	private static String reference(String name, @Nullable String node, HttpServletRequest request) {
		String reference = (node != null) ? node + "/" + name : name;
		ObservedRequests.about(request, Subject.Kind.CONTAINER, reference);
		return reference;
	}

	private Row describe(FailoverStatus status) {
		ContainerEntry entry = this.index.on(status.node(), status.id());
		return new Row(status.id().isEmpty() ? null : status.id(), status.node().value(), status.name(), status.image(),
				status.owner(), status.policy().value(), status.runs(), (entry != null) ? entry.state() : null,
				status.waiting(), status.witnesses().stream().map(NodeName::value).toList(),
				status.relocations().stream().map(FailoverJson::describe).toList());
	}

	/** A container with a failover policy, as clients see it. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Row(@Nullable String containerId, String dockerInstance, String name, String image, @Nullable String owner,
			String policy, boolean shouldRun, @Nullable String state, @Nullable String waiting, List<String> witnesses,
			List<FailoverJson.Moved> moves) {
	}

}
