package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.RunOnce;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import org.jspecify.annotations.Nullable;

/**
 * One call to the daemon. It reads a small response at once; the rest of a long one is a
 * {@link DeadlineStream}. It releases its permit once, when the call has really ended.
 */
final class DaemonCall implements Callable<EngineResponse> {

	private static final int SMALL = 64 * 1024;

	private final NodeName node;

	private final EngineRequest request;

	private final DockerTransport transport;

	private final ScheduledExecutorService scheduler;

	private final WaitingCalls calls;

	private final Runnable release;

	private final AtomicBoolean begun = new AtomicBoolean();

	private final AtomicBoolean settled = new AtomicBoolean();

	private volatile @Nullable EngineResponse answer;

	DaemonCall(NodeName node, EngineRequest request, DockerTransport transport, ScheduledExecutorService scheduler,
			WaitingCalls calls, Runnable release) {
		this.node = node;
		this.request = request;
		this.transport = transport;
		this.scheduler = scheduler;
		this.calls = calls;
		this.release = new RunOnce(release);
	}

	/**
	 * Reports that the caller does not wait any more, so that a late answer is closed.
	 */
	void abandon() {
		if (this.begun.compareAndSet(false, true)) {
			this.release.run();
		}
		EngineResponse answer = this.settled.compareAndSet(false, true) ? null : this.answer;
		if (answer != null) {
			// it arrived at this very moment
			answer.close();
		}
	}

	@Override
	public EngineResponse call() {
		if (!this.begun.compareAndSet(false, true)) {
			throw new CancellationException("The client left before the call began");
		}
		if (this.request.caller().equals(Caller.NODE)) {
			// the node's own requests, each second, need no id in the log
			return send();
		}
		try (LogContext _ = LogContext.of(this.request.id())) {
			return send();
		}
	}

	private EngineResponse send() {
		Response response = null;
		boolean handedOver = false;
		try {
			response = this.transport.send(this.request.method(), this.request.path().toString(),
					this.request.headers(), this.request.body());
			this.calls.answered();
			EngineResponse answer = read(response);
			this.answer = answer;
			handedOver = this.settled.compareAndSet(false, true) && answer.body() instanceof SequenceInputStream;
			return answer;
		}
		catch (IOException ex) {
			throw Thread.currentThread().isInterrupted() ? EngineException.callerLeft(this.node, ex)
					: EngineException.brokeOff(this.node, ex);
		}
		finally {
			if (!handedOver) {
				if (response != null) {
					response.close();
				}
				this.release.run();
			}
		}
	}

	private EngineResponse read(Response response) throws IOException {
		InputStream body = response.getBody();
		boolean hasIdleTimeout = this.request.deadline().idleTimeout() != null;
		int small = bufferSize(response);
		byte[] head = hasIdleTimeout ? new byte[0] : body.readNBytes(small);
		if (!hasIdleTimeout && head.length < small) {
			return EngineResponse.of(this.node, response.getStatusCode(), response.getHeaders(), head);
		}
		DeadlineStream rest = new DeadlineStream(body, this.node, this.request, () -> {
			response.close();
			this.release.run();
		}, this.scheduler, this.calls::isHanging);
		return new EngineResponse(this.node, response.getStatusCode(), response.getHeaders(),
				new SequenceInputStream(new ByteArrayInputStream(head), rest), rest::end);
	}

	/**
	 * One byte more than the length of the answer, so that reading it shows its end. The
	 * buffer gets no larger than needed.
	 */
	private static int bufferSize(Response response) {
		String length = response.getHeader("Content-Length");
		try {
			long known = (length != null) ? Long.parseLong(length) : SMALL;
			return (int) Math.min(SMALL, known + 1);
		}
		catch (NumberFormatException ex) {
			return SMALL;
		}
	}

}
