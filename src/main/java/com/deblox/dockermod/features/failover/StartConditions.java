package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.projects.Dependency;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether {@code depends_on} lets a new copy start. Only its start waits, and not
 * its takeover: otherwise, a host that returns meanwhile would keep half of a project.
 */
record StartConditions(LocalCopies local, ContainerIndex index) {

	/** After this time, a copy starts anyway, because its policy wants it to run. */
	static final Duration PATIENCE = Duration.ofMinutes(5);

	private static final String STARTING = "starting";

	/**
	 * Returns why a container must not start yet, or {@code null}. One ready replica of
	 * each needed service is enough. A service that is unhealthy or has exited is not
	 * worth a wait.
	 * @param copy a record of the container
	 */
	@Nullable String findWait(CopyRecord copy, ContainerDetails container) {
		for (Dependency dependency : Dependency.allOf(container)) {
			boolean needsHealth = dependency.condition().equals(Dependency.HEALTHY);
			List<CopyRecord> replicas = this.local.copies()
				.living()
				.filter((other) -> other.runs() && !other.lineage().equals(copy.lineage())
						&& other.summary().project().equals(copy.summary().project())
						&& dependency.service().equals(other.summary().labels().get(Labels.SERVICE)))
				.toList();
			if (!replicas.isEmpty() && replicas.stream().allMatch((other) -> isComing(other, needsHealth))) {
				return "It starts when " + replicas.getFirst().name() + (needsHealth ? " is healthy" : " runs");
			}
		}
		return null;
	}

	private boolean isComing(CopyRecord needed, boolean needsHealth) {
		if (needed.host().equals(this.local.self())) {
			LocalCopies.Local found = needed.id().isEmpty() ? null : this.local.find(needed.id());
			return found != null && (found.hasStatus("created")
					|| (needsHealth && found.isRunning() && found.details().health().equals(STARTING)));
		}
		ContainerEntry entry = this.index.on(needed.host(), needed.id());
		return needsHealth && (this.local.nodes().member(needed.host()) == null || entry == null
				|| entry.state().equals("created") || (entry.isRunning() && STARTING.equals(entry.health())));
	}

}
