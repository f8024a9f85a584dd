package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Objects;
import java.util.Set;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.features.leases.LeaseProperties;
import org.jspecify.annotations.Nullable;

/**
 * A replica of a compose service whose host is unavailable. Decides whether a new one on
 * another host can take its place. In doubt, it cannot.
 *
 * @param isLost whether its node is lost; otherwise, only its daemon is down
 * @param isRestarting whether its node was stopped a moment ago, as for an upgrade
 * @param spansHosts whether it has networks, and all of them span hosts
 * @param copy its record if it has a failover policy, or {@code null}
 * @param siblings the replicas of its service on available hosts
 */
record MissingReplica(ContainerEntry container, boolean isLost, boolean isRestarting, boolean spansHosts,
		@Nullable CopyRecord copy, List<ContainerEntry> siblings) {

	static String serviceOf(ContainerEntry container) {
		return container.labels().getOrDefault(Labels.SERVICE, "");
	}

	/** Returns the reason why a replacement would do harm, or {@code null}. */
	@Nullable String hazard() {
		if (this.isRestarting) {
			return "probably still runs, because its node was only stopped";
		}
		if (failsOver()) {
			return "waits for its failover";
		}
		if (this.copy != null && this.copy.runs() && this.copy.label().needsLease()) {
			return "may still run, and its policy forbids a second copy";
		}
		if (!this.spansHosts) {
			return "is not only in spread networks";
		}
		Set<ReplicaTrait> traits = ReplicaTrait.of(this.container);
		List<String> files = this.container.files();
		if (traits == null || files == null) {
			return "may have data there (its node has not reported its volumes)";
		}
		if (traits.contains(ReplicaTrait.ANONYMOUS_VOLUME)) {
			return "has an anonymous volume there";
		}
		List<String> own = files.stream().filter((file) -> !FileVolume.isName(file)).toList();
		return (own.isEmpty() || shares(files, traits)) ? null : "mounts " + own.getFirst();
	}

	/**
	 * Whether the replica is about to fail over. Its new copy could then take the name
	 * between compose's list and its create.
	 */
	private boolean failsOver() {
		return this.isLost && this.copy != null && this.copy.runs();
	}

	/**
	 * Whether other hosts have the files, and the program tolerates a second process that
	 * uses them. A failover policy promises that. So does a sibling with the same files,
	 * unless a constraint or an affinity has put it on another host.
	 */
	private boolean shares(List<String> files, Set<ReplicaTrait> traits) {
		return this.copy != null
				|| (!traits.contains(ReplicaTrait.CONSTRAINT) && !traits.contains(ReplicaTrait.AFFINITY)
						&& this.siblings.stream().anyMatch((sibling) -> files.equals(sibling.files())));
	}

	/**
	 * Returns the hazard, or else the reason why the create of a replacement could fail,
	 * or {@code null}. A sibling proves that another host can run the service.
	 */
	@Nullable String obstacle() {
		String hazard = hazard();
		if (hazard != null) {
			return hazard;
		}
		Set<ReplicaTrait> traits = Objects.requireNonNull(ReplicaTrait.of(this.container));
		if (traits.contains(ReplicaTrait.FIXED_ADDRESS)) {
			return "has a fixed address";
		}
		// assume that a stopped container publishes ports, because a daemon lists only
		// those of running ones
		boolean mayPublish = traits.contains(ReplicaTrait.PUBLISHED_PORT) || !this.container.isRunning();
		if (traits.contains(ReplicaTrait.AFFINITY)
				|| (traits.contains(ReplicaTrait.CONSTRAINT) && (this.siblings.isEmpty() || mayPublish))) {
			return "has a constraint or an affinity that may leave no other host";
		}
		return (this.siblings.isEmpty() && this.container.home().equals(this.container.node()))
				? "may need the ports or devices of that host, the project's home" : null;
	}

	EngineException refusal(String reason) {
		NodeName node = this.container.node();
		return new EngineException(this.isLost ? ErrorCode.NODE_LOST : ErrorCode.ENGINE_DOWN, node, "The project "
				+ this.container.labels().get(Labels.PROJECT) + " cannot be deployed now: " + explain(reason));
	}

	String explain(String reason) {
		NodeName node = this.container.node();
		return String.join(", ", this.container.names()) + " is on " + node
				+ (this.isLost ? ", which is lost" : ", whose Docker engine is down") + ", and " + reason + ". "
				+ remedy(node);
	}

	private String remedy(NodeName node) {
		if (!this.isLost) {
			return "Start that engine, and repeat the command";
		}
		if (this.isRestarting) {
			return "Repeat the command when " + node + " is back, or " + LeaseProperties.PLANNED.toSeconds()
					+ " s after its stop";
		}
		return failsOver() ? "Repeat the command when 'dockermod failover' shows it on another host"
				: "Bring " + node + " back, restore its projects with 'dockermod nodes recover " + node
						+ "', or give up its containers with 'dockermod nodes unregister " + node + "'";
	}

}
