package com.deblox.dockermod.base.docker;

import java.util.concurrent.atomic.AtomicReference;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the daemon's answer to {@code GET /info}, which costs it several
 * milliseconds, for the requests that accept an old one. The daemon's settings change
 * only with a restart, which ends the subscription to its events, or with a reload, which
 * is an event. Thread-safe.
 */
final class InfoCache implements EventListener {

	/** Holds the answer during one subscription; {@code null} without a subscription. */
	private volatile @Nullable AtomicReference<NodeResponse.@Nullable Answered> current;

	EngineResponse execute(EngineRequest request, Engine daemon) {
		AtomicReference<NodeResponse.@Nullable Answered> holder = this.current;
		if (holder == null || !request.operation().name().equals("GET /info") || !request.acceptsStale()) {
			return daemon.execute(request);
		}
		NodeResponse.Answered info = holder.get();
		if (info == null) {
			info = NodeResponse.Answered.of(daemon.execute(request));
			holder.set(info.isError() ? null : info);
		}
		return EngineResponse.of(info.node(), info.status(), info.headers(), info.body().clone());
	}

	@Override
	public void subscribed() {
		this.current = new AtomicReference<>();
	}

	@Override
	public void event(DaemonEvent event) {
		if (event.type().equals("daemon")) {
			this.current = new AtomicReference<>();
		}
	}

	@Override
	public void broken(String reason) {
		this.current = null;
	}

}
