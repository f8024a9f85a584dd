package com.deblox.dockermod.features.problems;

import java.util.Optional;

import org.springframework.beans.factory.ObjectProvider;

/** Sends news that are no problems to the webhook of this node, once. */
public final class Announcements {

	private final ObjectProvider<Webhook> webhook;

	private final Problems problems;

	Announcements(ObjectProvider<Webhook> webhook, Problems problems) {
		this.webhook = webhook;
		this.problems = problems;
	}

	/** Returns the reason if the message has not arrived. */
	public Optional<String> send(String text) {
		Webhook receiver = this.webhook.getIfAvailable();
		if (receiver == null || receiver.format() == WebhookFormat.ALERTMANAGER) {
			return Optional.of("this node has no webhook for a chat");
		}
		return Optional.ofNullable(receiver.sendNews(text, Problems.byKey(this.problems.all()).size()))
			.map(WebhookFailure::reason);
	}

}
