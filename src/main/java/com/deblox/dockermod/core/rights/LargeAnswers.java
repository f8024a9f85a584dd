package com.deblox.dockermod.core.rights;

import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;

import com.deblox.dockermod.base.capacity.AnswerBudget;
import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of the daemon's answers that this host reads for users, viewers and
 * readers, and how many large ones it works on at the same time. A request waits for its
 * turn before it has read much. The filters after {@link RightsFilter} read answers, too,
 * and with the rights of the node, so the limit sits directly at the daemon, and knows
 * the request by its thread. Thread-safe.
 */
public final class LargeAnswers {

	private static final int MIB = 1024 * 1024;

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final ScopedValue<Turn> CURRENT = ScopedValue.newInstance();

	private final NodeName self;

	private final int longest;

	private final PermitPool turns;

	/** The filters need several times the memory of an answer. */
	LargeAnswers(NodeName self) {
		this(self, Math.clamp(Runtime.getRuntime().maxMemory() / 32, 8 * MIB, EngineResponse.BODY_LIMIT));
	}

	LargeAnswers(NodeName self, int longest) {
		this.self = self;
		this.longest = longest;
		this.turns = new PermitPool(self, self + " reads too many large answers of its Docker engine", 3, 1);
	}

	/** Applies the limits to a daemon, for the requests that {@link #execute} runs. */
	public static Engine before(Engine daemon) {
		return (request) -> CURRENT.isBound() ? CURRENT.get().execute(request, daemon) : daemon.execute(request);
	}

	/** Runs the request of a caller who is no administrator. */
	EngineResponse execute(Engine engine, EngineRequest request) {
		if (CURRENT.isBound()) {
			return engine.execute(request);
		}
		Turn turn = new Turn(request.caller());
		try {
			return ScopedValue.where(CURRENT, turn).call(() -> engine.execute(request));
		}
		finally {
			turn.end();
		}
	}

	/** The turn of one request, from its first large answer. For one thread. */
	private final class Turn {

		private final Caller caller;

		private PermitPool.@Nullable Permit permit;

		Turn(Caller caller) {
			this.caller = caller;
		}

		EngineResponse execute(EngineRequest request, Engine daemon) {
			if (!request.isRead() || request.streaming() != null || request.flag("size")) {
				// the daemon can take long, and others must not wait for that
				end();
			}
			EngineResponse response = daemon.execute(request);
			boolean isWhole = request.streaming() == null || request.operation().name().equals("GET /system/df");
			if (!request.isRead() || !isWhole || response.bodyInMemory() != null) {
				return response;
			}
			try (response) {
				return response.withBody(read(response, request.deadline()));
			}
			catch (IOException ex) {
				throw EngineException.brokeOff(LargeAnswers.this.self, ex);
			}
		}

		private byte[] read(EngineResponse response, Deadline deadline) throws IOException {
			byte[] start = response.body().readNBytes(AnswerBudget.SMALL);
			if (start.length < AnswerBudget.SMALL) {
				return start;
			}
			if (this.permit == null) {
				this.permit = LargeAnswers.this.turns.acquire(this.caller, deadline.remaining(PATIENCE));
			}
			int longest = LargeAnswers.this.longest;
			byte[] rest = response.body().readNBytes(longest - start.length);
			if (response.body().read() >= 0) {
				throw new EngineException(ErrorCode.ANSWER_TOO_LARGE, LargeAnswers.this.self,
						"The answer of the Docker engine of " + LargeAnswers.this.self + " is longer than "
								+ longest / MIB + " MiB, the most for a user or a viewer: "
								+ "use a filter, or ask an administrator");
			}
			byte[] body = Arrays.copyOf(start, start.length + rest.length);
			System.arraycopy(rest, 0, body, start.length, rest.length);
			return body;
		}

		void end() {
			if (this.permit != null) {
				this.permit.close();
				this.permit = null;
			}
		}

	}

}
