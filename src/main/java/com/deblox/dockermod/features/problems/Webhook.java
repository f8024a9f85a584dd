package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.outgoing.OutgoingException;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import org.jspecify.annotations.Nullable;

/**
 * Calls the receiver of the webhook. Thread-safe.
 */
final class Webhook {

	static final Duration PATIENCE = Duration.ofSeconds(10);

	private final URI address;

	private final WebhookFormat format;

	private final OutgoingHttp http;

	private final NodeName self;

	private final Duration patience;

	private final Clock clock;

	Webhook(URI address, WebhookFormat format, OutgoingHttp http, NodeName self, Duration patience, Clock clock) {
		this.address = address;
		this.format = format;
		this.http = http;
		this.self = self;
		this.patience = patience;
		this.clock = clock;
	}

	WebhookFormat format() {
		return this.format;
	}

	boolean calls(URI other) {
		return this.address.equals(other);
	}

	/** Names the receiver in the names of maps, where its address must not appear. */
	String id() {
		return Integer.toHexString(this.address.toString().hashCode());
	}

	/** Returns {@code null} if the receiver has taken the changes. */
	@Nullable WebhookFailure send(ProblemChanges changes) {
		return post(this.format.body(changes, this.self, this.clock.instant()));
	}

	/** Returns {@code null} if the receiver has taken the message. */
	@Nullable WebhookFailure sendTest(int total) {
		return post(this.format.testBody(total, this.self, this.clock.instant()));
	}

	/** Returns {@code null} if the receiver has taken the message. */
	@Nullable WebhookFailure sendNews(String text, int total) {
		return post(this.format.newsBody(text, total, this.self));
	}

	private @Nullable WebhookFailure post(String body) {
		Map<String, String> headers = new HashMap<>(Receiver.login(this.address));
		headers.put("Content-Type", this.format.contentType());
		try {
			// the body of an answer can repeat the address, so it is not read
			OutgoingHttp.Answer answer = this.http.send("POST", this.format.target(this.address), headers,
					body.getBytes(StandardCharsets.UTF_8), this.patience, 0);
			return (answer.status() / 100 == 2) ? null : WebhookFailure.of(answer, this.format, this.clock.instant());
		}
		catch (OutgoingException ex) {
			return WebhookFailure.of(ex);
		}
	}

}
