package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Check;
import com.deblox.dockermod.base.findings.Finding;
import com.hazelcast.map.IMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tells the doctor how the last calls of the webhook went, and sends test messages. The
 * nodes of one receiver share the failures, so the success of any node ends them.
 */
final class WebhookCheck implements Check {

	static final String NAME = "webhook";

	private static final String FAILING = "failing";

	private static final String DROPPED = "dropped";

	/**
	 * A failure outlasts the pause by this many seconds, in which the next call comes.
	 */
	private static final long NEXT_CALL = 60;

	private static final long TIMEOUT_SECONDS = 5;

	private final Webhook webhook;

	/** The findings, as JSON. */
	private final IMap<String, String> failures;

	private final NodeName self;

	private final Clock clock;

	WebhookCheck(Webhook webhook, IMap<String, String> failures, NodeName self, Clock clock) {
		this.webhook = webhook;
		this.failures = failures;
		this.self = self;
		this.clock = clock;
	}

	@Override
	public List<Finding> run() {
		try {
			String found = this.failures.getAsync(DROPPED)
				.thenCombine(this.failures.getAsync(FAILING),
						(dropped, failing) -> (dropped != null) ? dropped : failing)
				.toCompletableFuture()
				.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
			return (found != null) ? List.of(Finding.of(JsonMapper.shared().readTree(found))) : List.of();
		}
		catch (ExecutionException | TimeoutException ex) {
			return List
				.of(Finding.warning(NAME, "", "The state of the webhook cannot be read, because a node does not answer",
						"This report does not show whether the receiver takes the problems.", "run the command again"));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(this.self, ex);
		}
	}

	/** Sends a test message, and returns {@code null} if the receiver has taken it. */
	@Nullable Finding test(int total) {
		WebhookFailure failure = this.webhook.sendTest(total);
		if (failure == null) {
			succeeded();
			return null;
		}
		return Finding.error(NAME, this.self.value(),
				"The webhook did not take the test message of " + this.self + ": " + failure.reason(),
				"The problems that this node reports do not arrive either.", failure.fix());
	}

	void succeeded() {
		this.failures.delete(FAILING);
		this.failures.delete(DROPPED);
	}

	void failed(WebhookFailure failure, long pause) {
		Finding finding = Finding.warning(NAME, this.self.value(),
				"The webhook did not take the problems from " + this.self + ": " + failure.reason(),
				"Nobody is told of them yet. The nodes try again.", failure.fix());
		this.failures.set(FAILING, finding.json().toString(), pause + NEXT_CALL, TimeUnit.SECONDS);
	}

	void dropped(WebhookFailure failure) {
		Finding finding = Finding.error(NAME, this.self.value(),
				"The webhook kept refusing the problems, so " + this.self + " gave up at "
						+ this.clock.instant().truncatedTo(ChronoUnit.SECONDS) + ": " + failure.reason(),
				"Nobody was told of them. 'dockermod problems' lists the present ones.",
				failure.fix() + ". Then run: dockermod doctor --test-webhook");
		this.failures.set(DROPPED, finding.json().toString());
	}

}
