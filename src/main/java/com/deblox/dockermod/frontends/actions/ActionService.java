package com.deblox.dockermod.frontends.actions;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.capacity.JsonSize;
import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.LogContext;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.shutdown.ShutdownParticipant;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.Subject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the messages of the JSON API and the message bus: checks a message, executes its
 * action, and sends the reply. Limits the number of concurrent actions.
 */
public final class ActionService implements ShutdownParticipant {

	private static final Logger logger = LoggerFactory.getLogger(ActionService.class);

	private final Runnable identityCheck;

	private final ActionTable actions;

	private final ConcurrencyLimit limit;

	private final Observations observations;

	/** Counts only the requests on the message bus: a filter counts the HTTP requests. */
	private final AtomicInteger underWay = new AtomicInteger();

	/**
	 * Creates the service.
	 * @param identityCheck throws if this node must not serve
	 */
	ActionService(Runnable identityCheck, ActionTable actions, ConcurrencyLimit limit, Observations observations) {
		this.identityCheck = identityCheck;
		this.actions = actions;
		this.limit = limit;
		this.observations = observations;
	}

	/**
	 * Serves a request from the message bus, on the calling thread.
	 * @param channel receives the reply, once
	 */
	public void serve(byte[] message, MessageMetadata head, ReplyChannel channel) {
		this.underWay.incrementAndGet();
		try (LogContext _ = LogContext.of(head.context().id())) {
			serve(EntryPoint.BUS, head, () -> {
				if (!head.context().caller().isAdmin()) {
					JsonSize.checkValues(message);
				}
				return message;
			}, channel);
		}
		finally {
			this.underWay.decrementAndGet();
		}
	}

	/**
	 * Reads the message only after the limit allows it, since each message takes memory.
	 */
	void serve(EntryPoint entryPoint, MessageMetadata head, Supplier<byte[]> message, ReplyChannel channel) {
		try (RequestObservation observation = this.observations.begin(entryPoint, head.context(), head.from())) {
			ActionRequest request;
			try (PermitPool.Permit _ = this.limit.acquire(head.context().caller(), false)) {
				this.identityCheck.run();
				request = this.actions.read(message.get(), head, observation);
				if (!request.action().openEnded()) {
					// a change must not fail halfway because of the budget
					try (AnswerBudget.Account _ = request.action().changing() ? null
							: AnswerBudget.OF_HEAP.open(head.context().caller())) {
						channel.send(execute(request, observation, channel));
					}
					return;
				}
			}
			catch (EngineException ex) {
				channel.send(fail(ex, observation));
				return;
			}
			channel.send(await(request, observation, channel));
		}
	}

	private ActionResult await(ActionRequest request, RequestObservation observation, ReplyChannel channel) {
		ActionResult result;
		try (PermitPool.Permit _ = this.limit.acquire(request.context().caller(), true)) {
			result = channel.await(() -> execute(request, observation, channel));
			if (result.status() >= 400 && this.limit.isStopping()) {
				result = fail(EngineException.stopping(), observation);
			}
		}
		catch (EngineException ex) {
			result = fail(ex, observation);
		}
		if (this.limit.isStopping()) {
			// the interrupt was for the wait: an interrupted thread could not send the
			// reply
			Thread.interrupted();
		}
		return result;
	}

	private static ActionResult execute(ActionRequest request, RequestObservation observation, ReplyChannel channel) {
		RequestId id = request.context().id();
		try (LogContext _ = LogContext.of(id)) {
			ActionResult result = channel.isStreaming() ? request.execute() : request.execute().inOnePiece();
			observation.setCreated(result.created());
			result.created().forEach((created) -> observation.subjects().add(Subject.Kind.CONTAINER, created));
			observation.setResponse(result.node(), result.status(), result.error());
			return result;
		}
		catch (EngineException ex) {
			if (ex.errorCode() == ErrorCode.INTERNAL && !ex.isCallerLeft()) {
				logger.error("{} failed [{}]", request.action().name(), id, ex);
			}
			return fail(ex, observation);
		}
		catch (RuntimeException ex) {
			logger.error("{} failed [{}]", request.action().name(), id, ex);
			return fail(new EngineException(ErrorCode.INTERNAL, null,
					"The request failed on this node. The log of the node shows the reason under the request id " + id),
					observation);
		}
	}

	private static ActionResult fail(EngineException failure, RequestObservation observation) {
		observation.setFailure(failure);
		return refused(failure, observation.context().id());
	}

	/**
	 * Refuses a request from the message bus without reading it, and returns the reply.
	 * @param from the client's address
	 */
	public ActionResult refuse(EngineException reason, RequestContext context, String from) {
		try (RequestObservation observation = this.observations.begin(EntryPoint.BUS, context, from)) {
			return fail(reason, observation);
		}
	}

	public static ActionResult refused(EngineException reason, RequestId id) {
		return EnvelopeWriter.one(Envelope.of(reason, id));
	}

	@Override
	public int runningRequests() {
		return this.underWay.get();
	}

}
