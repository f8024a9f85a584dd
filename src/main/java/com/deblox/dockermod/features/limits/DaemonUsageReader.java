package com.deblox.dockermod.features.limits;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.Refusal;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ContainerOwners;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads the containers, networks and volumes of owners from this host's daemon.
 * Thread-safe.
 */
final class DaemonUsageReader {

	private static final Duration TIME = Duration.ofSeconds(10);

	private static final Set<String> STOPPED = Set.of("created", "exited", "dead", "removing");

	private final EngineClient daemon;

	private final NodeName self;

	private final ContainerOwners owners;

	/**
	 * Caches the sizes, which a container list does not show. An entry is dropped when
	 * its container changes.
	 */
	private final Map<String, ResourceUse.Size> sizes = new ConcurrentHashMap<>();

	private final AtomicLong changes = new AtomicLong();

	DaemonUsageReader(Engine daemon, NodeName self, ContainerOwners owners) {
		this.daemon = EngineClient.ofNode(daemon, TIME).onRefusal(Refusal.BROKE_OFF);
		this.self = self;
		this.owners = owners;
	}

	/**
	 * Reads the containers, networks and volumes.
	 * @param owner the only owner of interest, or {@code null} for all
	 * @param counts selects among the owners
	 * @throws EngineException if the daemon does not answer
	 */
	List<ResourceUse> read(@Nullable String owner, Predicate<String> counts) {
		List<String> label = List.of((owner != null) ? Caller.OWNER + "=" + owner : Caller.OWNER);
		List<ResourceUse> uses = new ArrayList<>();
		DockerPath list = DockerPath.of("containers", "json").with("all", "1").withFilter("label", label);
		for (ContainerSummary row : ContainerSummary.allOf(this.daemon.getOrMissing(list))) {
			String id = row.id();
			String labelled = row.label(Caller.OWNER);
			// an image can have the label of an owner
			if (counts.test(labelled) && labelled.equals(this.owners.ownerOf(id))) {
				uses.add(new ResourceUse(labelled, Limit.CONTAINERS, id, row.name().isEmpty() ? id : row.name(),
						this.self, STOPPED.contains(row.status()) ? null : sizeOf(id)));
			}
		}
		add(Limit.NETWORKS, this.daemon.getOrMissing(DockerPath.of("networks").withFilter("label", label)), uses);
		add(Limit.VOLUMES,
				this.daemon.getOrMissing(DockerPath.of("volumes").withFilter("label", label)).path("Volumes"), uses);
		uses.removeIf((use) -> use.owner().isEmpty() || !counts.test(use.owner()));
		return uses;
	}

	private void add(Limit kind, JsonNode rows, List<ResourceUse> uses) {
		for (JsonNode row : rows) {
			String name = DockerObject.of(row).exactName();
			uses.add(new ResourceUse(Provenance.ownerOfResource(row), kind, name, name, this.self, null));
		}
	}

	private ResourceUse.Size sizeOf(String id) {
		ResourceUse.Size size = this.sizes.get(id);
		if (size == null) {
			long before = this.changes.get();
			size = ResourceUse.Size.of(inspect(id));
			this.sizes.put(id, size);
			if (this.changes.get() != before) {
				this.sizes.remove(id);
			}
		}
		return size;
	}

	/** Returns a container. If it is gone, its JSON is a missing node. */
	ContainerDetails inspect(String id) {
		return new ContainerDetails(this.daemon.getOrMissing(DockerPath.of("containers", id, "json")));
	}

	/** Returns the daemon's default log driver. */
	String logDriver() {
		return this.daemon.daemonSettings().path("LoggingDriver").asString("");
	}

	void forget(String id) {
		this.changes.incrementAndGet();
		this.sizes.remove(id);
	}

	void forgetAll() {
		this.changes.incrementAndGet();
		this.sizes.clear();
	}

}
