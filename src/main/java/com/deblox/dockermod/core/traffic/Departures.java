package com.deblox.dockermod.core.traffic;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeEndpoint;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;

/**
 * The containers of the cluster that are leaving the traffic, as this node knows them. It
 * answers the requests of {@link ClusterTraffic}. Thread-safe.
 */
public final class Departures implements EngineFilter {

	/** The longest wait for the clients of one node. */
	public static final Duration PATIENCE = Duration.ofSeconds(10);

	static final String LEAVE = "leave";

	static final String LEFT = "left";

	static final String STAYED = "stayed";

	static final String FOLLOWED = "followed";

	/** If the node that stops a container dies, the container returns after this time. */
	private static final Duration LIFETIME = Duration.ofMinutes(5);

	private final NodeName self;

	/** The last request for each container, by its short id. */
	private final Map<String, RequestId> leaving = new ConcurrentHashMap<>();

	private final List<Listener> listeners = new CopyOnWriteArrayList<>();

	public Departures(NodeName self) {
		this.self = self;
	}

	public void addListener(Listener listener) {
		this.listeners.add(listener);
	}

	public boolean isEmpty() {
		return this.leaving.isEmpty();
	}

	/** Whether the container with this full or short id is leaving. */
	public boolean has(String id) {
		return this.leaving.containsKey(shortId(id));
	}

	private static String shortId(String id) {
		return DockerFormat.isId(id) ? id.substring(0, DockerFormat.SHORT_ID) : id;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /host/traffic/{id}");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!request.caller().isAdmin()) {
			throw new EngineException(ErrorCode.FORBIDDEN, this.self, "Only nodes take containers out of the traffic");
		}
		List<String> ids = DockerFormat.readLeniently(request.body())
			.valueStream()
			.map((id) -> id.asString(""))
			.toList();
		return new NodeEndpoint(this.self).verb(LEAVE, () -> Map.of(FOLLOWED, leave(ids, request.id())))
			.verb(LEFT, () -> end(ids, false))
			.verb(STAYED, () -> end(ids, true))
			.answer(request);
	}

	private boolean leave(List<String> ids, RequestId request) throws InterruptedException {
		ids.forEach((id) -> this.leaving.put(shortId(id), request));
		CompletableFuture.delayedExecutor(LIFETIME.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
			.execute(() -> end(ids.stream().filter((id) -> request.equals(this.leaving.get(shortId(id)))).toList(),
					true));
		boolean isFollowed = false;
		for (Listener listener : this.listeners) {
			isFollowed |= listener.leaving(ids);
		}
		return isFollowed;
	}

	private Map<String, String> end(List<String> ids, boolean stay) {
		ids.forEach((id) -> this.leaving.remove(shortId(id)));
		if (stay && !ids.isEmpty()) {
			this.listeners.forEach((listener) -> listener.staying(ids));
		}
		return Map.of();
	}

	/** Leads clients to containers. */
	public interface Listener {

		/**
		 * Tells the clients that containers leave, and waits at most {@link #PATIENCE}
		 * for them.
		 * @return whether any client may have the addresses of the containers
		 */
		boolean leaving(List<String> ids) throws InterruptedException;

		/** Tells the clients that containers have not stopped after all. */
		default void staying(List<String> ids) {
		}

	}

}
