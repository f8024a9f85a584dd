package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.engine.DockerFormat;
import com.deblox.dockermod.base.engine.Labels;
import tools.jackson.databind.JsonNode;

/**
 * The order in which containers start: each one after those that it needs. They stop in
 * the opposite order.
 */
public final class StartOrder {

	static final List<String> MODES = List.of("NetworkMode", "PidMode", "IpcMode");

	static final String OF_CONTAINER = "container:";

	/**
	 * Its value looks like {@code db:service_healthy:false,cache:service_started:true}.
	 */
	private static final String DEPENDS_ON = "com.docker.compose.depends_on";

	private StartOrder() {
	}

	/** Describes containers as members of a move, in their start order. */
	static List<MoveJournal.Member> of(List<ContainerDetails> containers) {
		List<MoveJournal.Member> members = new ArrayList<>();
		List<ContainerDetails> left = new ArrayList<>(containers);
		for (int level = 0; !left.isEmpty(); level++) {
			List<ContainerDetails> ready = left.stream()
				.filter((one) -> left.stream().noneMatch((other) -> !other.equals(one) && follows(one, other)))
				.toList();
			// the dependencies in labels can form a cycle
			for (ContainerDetails container : ready.isEmpty() ? List.copyOf(left) : ready) {
				left.remove(container);
				members.add(describe(container, level, containers));
			}
		}
		return members;
	}

	private static MoveJournal.Member describe(ContainerDetails container, int level, List<ContainerDetails> all) {
		boolean isWell = container.hasProcess() && !container.health().equals("unhealthy");
		boolean isAwaited = all.stream().anyMatch((dependent) -> dependsOn(dependent, container, ":service_healthy"));
		return new MoveJournal.Member(container.id(), container.name(), level, container.isRunningOrRestarting(),
				isWell, isWell && isAwaited, container.restartPolicy());
	}

	private static boolean follows(ContainerDetails container, ContainerDetails other) {
		return needs(container, other) || dependsOn(container, other, ":")
				|| container.hostConfig()
					.path("VolumesFrom")
					.valueStream()
					.anyMatch((from) -> takesVolumes(from.asString(""), other));
	}

	/** Whether a value such as {@code db:ro} names a container. */
	static boolean takesVolumes(String from, ContainerDetails container) {
		String reference = from.split(":", 2)[0];
		return reference.equals(container.name())
				|| (reference.length() >= DockerFormat.SHORT_ID && container.id().startsWith(reference));
	}

	private static boolean dependsOn(ContainerDetails dependent, ContainerDetails needed, String condition) {
		String service = needed.label(Labels.SERVICE);
		return !service.isEmpty() && Stream.of(dependent.label(DEPENDS_ON).split(",", -1))
			.anyMatch((entry) -> (entry + ":").startsWith(service + condition));
	}

	/** Whether a container uses a namespace of another one, or has a link to it. */
	public static boolean needs(ContainerView container, ContainerView other) {
		JsonNode hostConfig = container.hostConfig();
		return MODES.stream().anyMatch((mode) -> means(hostConfig.path(mode).asString(""), other))
				|| hostConfig.path("Links")
					.valueStream()
					.anyMatch((link) -> link.asString("").startsWith("/" + other.name() + ":"));
	}

	/** Whether a value such as {@code container:db} names a container. */
	static boolean means(String mode, ContainerView container) {
		return mode.equals(OF_CONTAINER + container.id()) || mode.equals(OF_CONTAINER + container.name());
	}

}
