package com.deblox.dockermod.core.projects;

import java.util.List;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replicas of a compose project whose hosts are unavailable.
 */
@FunctionalInterface
public interface LostReplicas {

	/**
	 * The header of a create whose deploy leaves alone the services that cannot be
	 * replaced. Without it, one such service refuses all creates of its project.
	 */
	String PLANNED = "X-DockerMod-Planned";

	/**
	 * Finds the replicas.
	 * @param project the project, as the index names it
	 * @throws EngineException if compose on this node would mean the project of another
	 * home
	 */
	List<Replica> find(String project, NodeName home, RequestContext context);

	/**
	 * A replica on an unavailable host.
	 *
	 * @param obstacle why no other can take its place, and the way out, or {@code null}
	 */
	record Replica(String name, String service, @Nullable String obstacle) {
	}

}
