package com.deblox.dockermod.features.deploys.containers;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Hooks;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.deploys.runs.ComposeVerb;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the hooks of a container by asking the home of its project, which reads the
 * project's files. A container gets only the hooks in its owner's files.
 */
public record ProjectHooks(Cluster cluster, ProjectPlaces places, ProjectStore store) implements Hooks.Source {

	public static final String PRE_START = "pre_start";

	private static final List<String> KEYS = List.of("post_start", PRE_START, "pre_stop");

	private static final Duration TIME = Duration.ofMinutes(1);

	@Override
	public Hooks find(ContainerDetails container) {
		String name = container.label(Labels.PROJECT);
		String owner = container.owner();
		if (!ProjectId.isName(name) || !container.hasLabel(Labels.SERVICE)) {
			return Hooks.NONE;
		}
		RequestContext context = owner.isEmpty() ? RequestContext.ofNode()
				: new RequestContext(Caller.ofOwner(owner), RequestId.random());
		ProjectId project = this.places.projectOf(container);
		NodeName home = project.home();
		StoredProject stored = this.store.find(project);
		boolean hasHooks = stored != null && mayHaveHooks(stored.files());
		if (!hasHooks && (!owner.isEmpty() || (stored != null && !stored.layout().hasFilesOnHost()))) {
			return Hooks.NONE;
		}
		return ask(home, container, context, hasHooks);
	}

	private Hooks ask(NodeName home, ContainerDetails container, RequestContext context, boolean hasHooks) {
		String name = container.label(Labels.PROJECT);
		NodeResponse response = this.cluster
			.executeOn(List.of(this.places.readerOf(this.places.projectOf(container))),
					EngineRequest.of("POST", ComposeVerb.HOOKS.path().with("project", name).with("home", home.value()),
							context, Deadline.in(TIME)))
			.getFirst();
		JsonNode services = response.json();
		if (services != null) {
			JsonNode hooks = services.path(container.label(Labels.SERVICE));
			return hooks.isObject() ? JsonMapper.shared().treeToValue(hooks, Hooks.class) : Hooks.NONE;
		}
		// if the stored files name no hooks, a lost home must not block the container
		if (!hasHooks && !isUnreadable(response)) {
			return Hooks.NONE;
		}
		throw new EngineException(ErrorCode.CONFLICT, home,
				"The compose file of " + name + " has hooks, and cannot be read: " + response.errorMessage());
	}

	private static boolean isUnreadable(NodeResponse response) {
		return response instanceof NodeResponse.Failed failed && failed.failure().errorCode() == ErrorCode.BAD_REQUEST;
	}

	public static boolean mayHaveHooks(Map<String, String> files) {
		return files.values().stream().anyMatch((text) -> KEYS.stream().anyMatch(text::contains));
	}

	/** Reads the hooks of one service in a compose model. */
	public static Hooks of(JsonNode service) {
		return new Hooks(execs(service.path(KEYS.getFirst())), execs(service.path(KEYS.getLast())),
				service.has(PRE_START) ? Boolean.TRUE : null);
	}

	private static List<JsonNode> execs(JsonNode hooks) {
		return hooks.valueStream().<JsonNode>map((hook) -> {
			ObjectNode exec = JsonNodeFactory.instance.objectNode()
				.put("User", ComposeText.of(hook.path("user")))
				.put("WorkingDir", ComposeText.of(hook.path("working_dir")))
				.put("Privileged", hook.path("privileged").asBoolean(false));
			hook.path("command").forEach((word) -> exec.withArrayProperty("Cmd").add(ComposeText.of(word)));
			hook.path("environment")
				.forEachEntry((key, value) -> exec.withArrayProperty("Env")
					.add(value.isNull() ? key : key + "=" + ComposeText.of(value)));
			return exec;
		}).toList();
	}

}
