package com.deblox.dockermod.base.client;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.ErrorCode;

/**
 * Renames a container. Docker 26 refuses that while the container waits for its next
 * restart, because it has no network sandbox then. Such a container has no process, so it
 * is stopped for the rename.
 */
final class ContainerRename {

	private ContainerRename() {
	}

	static void run(EngineClient client, String id, String name) {
		DockerPath rename = DockerPath.of("containers", id, "rename").with("name", name);
		try {
			client.post(rename, null);
		}
		catch (DaemonError ex) {
			ContainerDetails container = (ex.status() != ErrorCode.CONFLICT.status()) ? client.find(id) : null;
			if (container != null && container.isRestarting()) {
				postWhileStopped(client, rename, container);
			}
			else if (container != null && container.isRunning() && container.restartCount() > 0) {
				// it may have restarted since the refusal
				client.post(rename, null);
			}
			else {
				throw ex;
			}
		}
	}

	private static void postWhileStopped(EngineClient client, DockerPath operation, ContainerDetails container) {
		client.stop(container);
		try {
			client.post(operation, null);
		}
		finally {
			client.start(container.id());
		}
	}

}
