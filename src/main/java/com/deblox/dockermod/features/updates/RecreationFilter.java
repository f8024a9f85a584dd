package com.deblox.dockermod.features.updates;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.Lifecycle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Replaces a container of this host, and refuses the temporary names of updates to other
 * requests. Docker has no such operation, so this filter sends ordinary Docker API
 * requests. They pass the other filters, so a user can do no more than with a create. The
 * filter finishes a started recreation even if its client disconnects.
 */
public final class RecreationFilter implements EngineFilter, AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(RecreationFilter.class);

	private static final int OK = 200;

	private static final int CREATED = 201;

	private static final int BAD_REQUEST = 400;

	private static final int CONFLICT = 409;

	private static final String RECREATE = "POST /containers/{id}/recreate";

	private final NodeName self;

	private final Holds holds;

	private final HoldScopes scopes;

	private final Supplier<UpdateLock> updateLock;

	private final Supplier<UpdateListener> listener;

	private final Supplier<Lifecycle> lifecycle;

	/** Limits the updates, because each blocks a thread until its container runs. */
	private final PermitPool permits = new PermitPool(null, "This host runs too many updates", 128, 16);

	private final ExecutorService threads = Executors
		.newThreadPerTaskExecutor(Thread.ofVirtual().name("recreation-", 0).factory());

	RecreationFilter(NodeName self, Holds holds, HoldScopes scopes, Supplier<UpdateLock> updateLock,
			Supplier<UpdateListener> listener, Supplier<Lifecycle> lifecycle) {
		this.lifecycle = lifecycle;
		this.self = self;
		this.holds = holds;
		this.scopes = scopes;
		this.updateLock = updateLock;
		this.listener = listener;
	}

	@Override
	public boolean concerns(Operation operation) {
		return List.of(RECREATE, "POST /containers/create", "POST /containers/{id}/rename").contains(operation.name());
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.operation().name().equals(RECREATE)) {
			String name = request.path().parameter("name");
			boolean isFree = name == null || TemporaryName.original(name).equals(name);
			// The node may use these names, because its recovery renames containers.
			return (isFree || request.caller().equals(Caller.NODE)) ? next.execute(request)
					: EngineResponse.error(this.self, BAD_REQUEST,
							"The name " + name + " is reserved for an update: choose one with another ending");
		}
		Future<EngineResponse> response = this.threads.submit(() -> {
			try (LogContext _ = LogContext.of(request.id());
					PermitPool.Permit _ = this.permits.acquire(request.caller())) {
				return recreate(request, next);
			}
		});
		try {
			return response.get();
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof EngineException failure) ? failure
					: new EngineException(ErrorCode.INTERNAL, this.self, "The update failed", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new EngineException(ErrorCode.TIMEOUT, this.self, "The update goes on without its client", ex);
		}
	}

	private EngineResponse recreate(EngineRequest request, Engine next) {
		try {
			EngineClient client = new EngineClient(next, request.context());
			String name = client.inspect(request.path().containerReference()).name();
			if (!TemporaryName.original(name).equals(name)) {
				throw new DaemonError(CONFLICT, name + " is part of an update that goes on: wait for its end");
			}
			return recreate(name, SpecChange.of(request.body()), client);
		}
		catch (DaemonError ex) {

			ErrorCause cause = FullDisk.isCause(ex.beforeLog()) ? ErrorCause.FULL_DISK : ErrorCause.OTHER;
			return cause.addTo(EngineResponse.error(this.self, ex.status(), ex.getMessage()));
		}

	}

	/** Whether a failed update may have left its journal. */
	private static boolean isUnfinished(RuntimeException failure, String name, EngineClient client) {
		try {
			return (failure instanceof EngineException broken && broken.errorCode().mayHaveHappened())
					|| Stream.of(TemporaryName.values())
						.anyMatch((temporary) -> client.find(temporary.of(name)) != null);
		}
		catch (DaemonError | EngineException ex) {
			return true;
		}
	}

	private EngineResponse recreate(String name, SpecChange change, EngineClient client) {
		ContainerDetails found = client.inspect(name);
		if (change.isEmpty() && client.image(found.imageName()).id().equals(found.imageId())) {
			this.listener.get().succeeded(found, false);
			return respond(new Recreation.Result(found.id(), List.of(), List.of()), OK);
		}
		return this.updateLock.get().take(found, client.context(), () -> {
			// Inspect it again, because it may have changed during the wait for the lock.
			ContainerDetails old = client.inspect(found.id());
			Followers followers = Followers.of(old, client);
			Hold hold = this.holds.take(
					ProjectChange.of(ProjectChange.Kind.UPDATE, client.context(), this.scopes.of(followers.with(old))));
			try {
				return respond(interruptible(() -> replace(client, old, change, followers)), CREATED);
			}
			catch (RuntimeException ex) {
				if (isUnfinished(ex, name, client)) {
					hold.interrupt("");
				}
				throw ex;
			}
			finally {
				hold.close();
			}
		});
	}

	private Recreation.Result replace(EngineClient client, ContainerDetails old, SpecChange change,
			Followers followers) {
		List<ContainerDetails> changed = Stream
			.concat(Stream.of(old), followers.all().stream().filter((one) -> change.followers().contains(one.name())))
			.toList();
		// Note the image ids now, because a pull can move a tag during the update.
		Map<String, String> images = changed.stream()
			.filter((one) -> change.isEmpty())
			.collect(Collectors.toMap(DockerObject::id, (one) -> client.findImage(one.imageName()).id()));
		Recreation.Result result = new Recreation(client, this.lifecycle.get()).run(old, change, followers,
				(culprit, reason) -> {
					// Blame the image only if nothing else has changed, and the disk has
					// room.
					if (change.isEmpty() && !FullDisk.isCause(reason)) {
						this.listener.get().failed(culprit, images.getOrDefault(culprit.id(), ""), reason);
					}
				});
		changed.forEach((one) -> this.listener.get().succeeded(one, change.keepsImage()));
		return result;
	}

	/**
	 * Runs a recreation, and tells the client after an interruption that the outcome is
	 * unknown. The recovery may keep the new container, even if the last request never
	 * reached the daemon.
	 */
	private Recreation.Result interruptible(Supplier<Recreation.Result> recreation) {
		try {
			return recreation.get();
		}
		catch (EngineException ex) {
			logger.warn("An update was interrupted, and this node repairs it when the daemon answers: {}",
					ex.getMessage());
			throw (ex.errorCode().mayHaveHappened() || ex.errorCode().status() < ErrorCode.INTERNAL.status()) ? ex
					: EngineException.brokeOff(this.self, ex);
		}
	}

	private EngineResponse respond(Recreation.Result result, int status) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("Id", result.id());
		ArrayNode warnings = body.putArray("Warnings");
		result.warnings().forEach(warnings::add);
		result.followers().forEach((name) -> body.withArrayProperty(SpecChange.FOLLOWERS).add(name));
		return EngineResponse.json(this.self, status, body);
	}

	@Override
	public void close() {
		this.threads.shutdownNow();
	}

}
