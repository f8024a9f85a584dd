package com.deblox.dockermod.frontends.doctor;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DockerUsers;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.linux.ControlGroups;
import com.deblox.dockermod.server.security.LocalCallers;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Finds the programs of this host that can use the node without a token, although they
 * should not have Docker's rights.
 *
 * @param callers decides about programs of this host
 * @param users the users who may use Docker
 * @param groups the control groups that this node sees
 */
record LocalAccessCheck(LocalCallers callers, DockerUsers users, ControlGroups groups,
		Engine daemon) implements Supplier<Map<String, String>> {

	private static final Duration TIME = Duration.ofSeconds(3);

	/** Returns the programs, each with a way to keep it out. */
	@Override
	public Map<String, String> get() {
		Map<String, String> open = new TreeMap<>();
		if (!this.callers.areServed()) {
			return open;
		}
		if (this.users.includeEverybody()) {
			open.put("every user", "chmod o-rw /var/run/docker.sock");
		}
		addContainers(open);
		return open;
	}

	/**
	 * A container on the host's network can send requests over loopback, and its root has
	 * the id of the host's. Only the control group tells them apart. One with Docker's
	 * socket has Docker's rights anyway.
	 */
	private void addContainers(Map<String, String> open) {
		try {
			JsonNode running = EngineClient.ofNode(this.daemon, TIME).get(DockerPath.of("containers", "json"));
			for (ContainerSummary container : ContainerSummary.allOf(running)) {
				if (container.settings().networkMode().equals("host") && !hasSocket(container)
						&& !this.groups.canSeeContainer(container.id())) {
					open.put("root in the container " + container.firstName().replace("/", ""),
							"mount /sys/fs/cgroup into the node's container, or use control groups of version 2 on this host");
				}
			}
		}
		catch (EngineException | DaemonError | JacksonException ex) {
			// a daemon that does not answer is reported by another check
		}
	}

	private static boolean hasSocket(ContainerSummary container) {
		return container.mounts().anyMatch((mount) -> mount.source().endsWith("/docker.sock"));
	}

}
