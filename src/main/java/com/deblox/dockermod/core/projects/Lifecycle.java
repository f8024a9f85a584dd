package com.deblox.dockermod.core.projects;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ExecDetails;
import com.deblox.dockermod.base.client.UserWaits;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.recreation.StartupCheck;
import com.deblox.dockermod.core.traffic.SiteRoutes;
import com.deblox.dockermod.core.traffic.Traffic;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Stops and starts containers as their project wants it: with their hooks, and only after
 * they have left the traffic.
 */
public record Lifecycle(Hooks.Source hooks, Traffic traffic, SiteRoutes routes) {

	/** The longest wait for an init service or a hook of the administrators. */
	private static final Duration LONGEST = Duration.ofHours(1);

	private static final Duration INTERVAL = Duration.ofMillis(250);

	/**
	 * Stops containers one after the other.
	 * @param hooks gives the hooks that a container gets
	 */
	public void stop(List<ContainerDetails> containers, Hooks.Source hooks, EngineClient client) {
		this.traffic.withoutReplicas(containers, () -> containers.forEach((container) -> {
			run("in " + container.name() + ", the hook", hooks.find(container).preStop(), container.id(), client);
			client.stop(container);
		}));
	}

	/**
	 * Restarts a container as {@code docker compose restart} does, and waits until it
	 * runs as well as before.
	 */
	public void restart(ContainerDetails container, Hooks hooks, EngineClient client) {
		this.traffic.withoutReplicas(List.of(container), () -> {
			run(hooks.preStop(), container.id(), client);
			client.stop(container);
		});
		client.start(container.id());
		run(hooks.postStart(), container.id(), client);
		if (container.isWell()) {
			new StartupCheck(client).await(container.id());
		}
	}

	/**
	 * Runs hooks in a container, with the rights of its owner, who has written them.
	 * @throws DaemonError if one fails
	 */
	public static void run(List<JsonNode> hooks, String id, EngineClient client) {
		run("its hook", hooks, id, client);
	}

	/**
	 * Runs other commands in the way of hooks.
	 * @param title stands before the program's name in an error
	 */
	public static void run(String title, List<JsonNode> hooks, String id, EngineClient client) {
		for (JsonNode hook : hooks) {
			ContainerDetails container = client.inspect(id);
			EngineClient owner = asOwner(client, container);
			String exec = owner.createExec(id, hook);
			owner.post(DockerPath.of("exec", exec, "start"), JsonNodeFactory.instance.objectNode().put("Detach", true));
			int code = await(() -> new ExecDetails(owner.get(DockerPath.of("exec", exec, "json"))),
					ExecDetails::hasEnded, container, client)
				.exitCode();
			if (code != 0) {
				throw new DaemonError(ErrorCode.CONFLICT.status(),
						title + " " + hook.path("Cmd").path(0).asString("") + " ended with exit code " + code);
			}
		}
	}

	/** Returns a client with no more rights than the owner of a container has. */
	public static EngineClient asOwner(EngineClient client, ContainerDetails container) {
		return (container.owner().isEmpty() || !client.context().caller().isAdmin()) ? client
				: client.as(new RequestContext(Caller.ofOwner(container.owner()), client.context().id()));
	}

	/**
	 * Waits until an init service has ended, and returns it. Its restart policy can
	 * repeat it.
	 */
	public static ContainerDetails awaitEnd(ContainerDetails init, EngineClient client) {
		return await(() -> client.inspect(init.id()), (now) -> !now.isRunningOrRestarting(), init, client);
	}

	private static <T> T await(Supplier<T> ask, Predicate<T> isOver, ContainerDetails container, EngineClient client) {
		Duration limit = UserWaits.applyTo(container) ? UserWaits.LONGEST : LONGEST;
		Deadline deadline = Deadline.in(limit);
		for (T state = ask.get(); !deadline.isExpired(); state = ask.get()) {
			if (isOver.test(state)) {
				return state;
			}
			client.pause(INTERVAL);
		}
		throw new DaemonError(ErrorCode.CONFLICT.status(), "a command in " + container.name() + " has not ended after "
				+ limit.toMinutes() + " minutes, the longest that a node waits");
	}

}
