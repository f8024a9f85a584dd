package com.deblox.dockermod.features.problems;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Sends news that are no problems to the webhooks of this node, once. */
public final class Announcements {

	private final Webhooks webhooks;

	private final Problems problems;

	Announcements(Webhooks webhooks, Problems problems) {
		this.webhooks = webhooks;
		this.problems = problems;
	}

	/** Returns the reason if the message has not arrived everywhere. */
	public Optional<String> send(String text) {
		List<Webhook> chats = this.webhooks.chats();
		if (chats.isEmpty()) {
			return Optional.of("this node has no webhook for a chat");
		}
		int total = this.problems.count();
		List<WebhookFailure> failures = chats.stream()
			.flatMap((chat) -> Stream.ofNullable(chat.sendNews(text, total)))
			.toList();
		return failures.stream().findFirst().map(WebhookFailure::reason);
	}

}
