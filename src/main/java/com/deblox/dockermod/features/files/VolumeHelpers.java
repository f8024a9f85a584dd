package com.deblox.dockermod.features.files;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.RunOnce;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Manages the helper containers through which a daemon reads and writes volumes, and
 * folders of the host. A helper has no image, never runs, and exists for one request.
 * After a crash of the node or the daemon, this class removes the helpers that are left.
 * Thread-safe.
 */
final class VolumeHelpers implements DaemonListener, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(VolumeHelpers.class);

	private static final String NAME = "dockermod-files-";

	private static final String MOUNT = "/volume";

	/** A helper keeps its permit until it is removed, a moment after its request. */
	private static final Duration PATIENCE = Duration.ofSeconds(3);

	private static final Duration AGAIN = Duration.ofSeconds(10);

	private final EngineClient daemon;

	private final PermitPool permits = new PermitPool(null, "Too many requests use the files of volumes on this host",
			16, 4);

	private final Set<String> inUse = ConcurrentHashMap.newKeySet();

	private final BackgroundTask task = BackgroundTask.of("volume-helpers", this::sweep)
		.retryAfter(AGAIN)
		.onFailure((ex) -> logger.debug("This node cannot remove the helpers of volumes yet: {}", ex.getMessage()))
		.startIdle();

	VolumeHelpers(Engine daemon) {
		this.daemon = EngineClient.ofNode(daemon, FileTree.TIME)
			.onRefusal((request, answer) -> FileTree.refusal(answer));
	}

	/** Opens a volume that exists, and that the client may use. */
	FileTree open(String volume, boolean isReadOnly, RequestContext context) {
		return open(volume, Map.of("Type", "volume", "Source", volume, "Target", MOUNT, "ReadOnly", isReadOnly,
				"VolumeOptions", Map.of("NoCopy", true)), context);
	}

	/** Opens a folder of the host. */
	FileTree openFolder(String path, RequestContext context) {
		return open(path, Map.of("Type", "bind", "Source", path, "Target", MOUNT), context);
	}

	private FileTree open(String source, Map<String, Object> mount, RequestContext context) {
		PermitPool.Permit permit = this.permits.acquire(context.caller(), PATIENCE);
		String name = NAME + UUID.randomUUID();
		this.inUse.add(name);
		try {
			this.daemon.create(name, spec(source, mount));
		}
		catch (RuntimeException ex) {
			this.inUse.remove(name);
			permit.close();
			// a slow daemon may still create it
			this.task.wakeAfter(AGAIN);
			throw ex;
		}
		return new FileTree(this.daemon.engine(), context.privileged(), name, MOUNT,
				new RunOnce(() -> Thread.ofVirtual().name("volume-helper-end").start(() -> release(name, permit))));
	}

	private static ObjectNode spec(String source, Map<String, Object> mount) {
		return JsonMapper.shared()
			.valueToTree(Map.of("Cmd", List.of("never-runs"), "Labels", Map.of(Labels.FILES, source), "HostConfig",
					Map.of("NetworkMode", "none", "ReadonlyRootfs", true, "Mounts", List.of(mount))));
	}

	private void release(String name, PermitPool.Permit permit) {
		try {
			remove(name);
		}
		catch (EngineException ex) {
			this.task.wakeAfter(AGAIN);
		}
		finally {
			this.inUse.remove(name);
			permit.close();
		}
	}

	private void remove(String name) {
		this.daemon.execute("DELETE", DockerPath.of("containers", name), null);
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.task.wake();
	}

	/**
	 * Removes the leftover helpers. Anybody can set the label, so the name and the
	 * missing image count, too.
	 */
	void sweep() {
		DockerPath list = DockerPath.of("containers", "json").with("all", 1).withFilter("label", List.of(Labels.FILES));
		for (ContainerSummary row : ContainerSummary.allOf(this.daemon.get(list))) {
			String name = row.firstName();
			if (name.startsWith(NAME) && row.imageId().isEmpty() && !this.inUse.contains(name)) {
				remove(name);
			}
		}
	}

	@Override
	public void close() {
		this.task.close();
	}

}
