package com.deblox.dockermod.features.deploys.containers;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.base.docker.DaemonListener;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CopiedFiles;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.features.deploys.runs.RunOutput;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the containers of {@code dockermod run} on this host, each as a copy of a
 * replica. The client attaches to it and starts it through Docker's API, and the daemon
 * removes it when it exits. This class removes those without a client, also after a crash
 * of the node. Thread-safe.
 */
public final class OneOffContainers implements DaemonListener, AutoCloseable {

	private final NodeName self;

	private final Engine host;

	private final PermitPool permits = new PermitPool(null, "This host has too many one-off containers", 128, 16);

	/** The names of the containers whose clients are connected. */
	private final Set<String> inUse = ConcurrentHashMap.newKeySet();

	private final BackgroundTask removal = BackgroundTask.of("one-off-removal", this::removeAbandoned)
		.retryAfter(Duration.ofSeconds(5))
		.startIdle();

	public OneOffContainers(NodeName self, Engine host) {
		this.self = self;
		this.host = host;
	}

	/**
	 * Creates a container with the rights of the client.
	 * @return a line with its id, and then keep-alives. Closing it removes the container
	 */
	public EngineResponse open(String replica, OneOffCommand command, RequestContext context) {
		EngineClient client = new EngineClient(this.host, context);
		try {
			return open(client.inspect(replica), command, client);
		}
		catch (DaemonError ex) {
			throw new EngineException(
					(ex.status() == ErrorCode.FORBIDDEN.status()) ? ErrorCode.FORBIDDEN : ErrorCode.CONFLICT, this.self,
					this.self + " cannot create the one-off container: " + ex.getMessage(), ex);
		}
	}

	private EngineResponse open(ContainerDetails replica, OneOffCommand command, EngineClient client) {
		String name = String.join("-", replica.label(Labels.PROJECT), replica.label(Labels.SERVICE), "run",
				RequestId.random().spanId());
		PermitPool.Permit permit = this.permits.acquire(client.context().caller());
		this.inUse.add(name);
		RunOutput output = new RunOutput(() -> {
			permit.close();
			this.inUse.remove(name);
			this.removal.wake();
		});
		try {
			output.add(Map.of("id", create(name, replica, command, client), "dockerInstance", this.self.value()));
			return EngineResponse.ndjson(this.self, output.follow(), () -> output.end(null))
				.withHeader("X-Accel-Buffering", "no");
		}
		catch (RuntimeException ex) {
			output.end(ex);
			throw ex;
		}
	}

	private static String create(String name, ContainerDetails replica, OneOffCommand command, EngineClient client) {
		ContainerBuilder builder = new ContainerBuilder(client);
		CreateRecord record = builder.describe(replica);
		CopiedFiles files = builder.files(replica, record, (doubt) -> {
			// a file too many does no harm to a container that is removed again
		});
		ObjectNode spec = record.spec().put("Image", builder.referenceToImage(replica, record.image()));
		command.applyTo(spec, name);
		spec.withObjectProperty("Labels").put(RequestId.LABEL, client.context().id().value());
		if (!client.context().caller().isAdmin()) {
			builder.removeDefaults(spec.withObjectProperty("HostConfig"));
		}
		String id = builder.create(name, record);
		builder.copyFiles(files, replica, id);
		return id;
	}

	private void removeAbandoned() {
		EngineClient client = new EngineClient(this.host, RequestContext.ofNode());
		Concurrently.forEach(client.list("label", Labels.RUN)
			.stream()
			.filter((row) -> row.label(Labels.RUN).equals(row.name()) && !this.inUse.contains(row.name()))
			.toList(), (row) -> {
				ContainerDetails container = client.find(row.id());
				if (container != null && container.isRunning()) {
					client.stop(container);
				}
				else if (container != null && !container.status().equals("removing")) {
					// Docker spares the replica's volumes, because the spec names them
					client.removeWithVolumes(container.id());
				}
			});
	}

	@Override
	public void engineUp(DaemonInfo info) {
		this.removal.wake();
	}

	@Override
	public void close() {
		this.removal.close();
	}

}
