package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.web.util.HtmlUtils;

/**
 * The bodies that the receivers of the webhook expect.
 */
enum WebhookFormat {

	JSON, SLACK, MATTERMOST, DISCORD, TELEGRAM, TEAMS, GOOGLE_CHAT, NTFY, ALERTMANAGER;

	private static final int MOST_PROBLEMS = 100;

	/**
	 * Slack and older Mattermosts split a longer text, ntfy makes it a file, and Telegram
	 * refuses it.
	 */
	private static final int MOST_BYTES = 4000;

	private static final int MOST_DISCORD_BYTES = 2000;

	private static final int SUPPRESS_EMBEDS = 4;

	/** The hosts and paths of the services that have fixed ones. */
	private static final Map<WebhookFormat, String> ADDRESSES = Map.of(SLACK, "hooks\\.slack(-gov)?\\.com/services/.*",
			DISCORD, "([^/]+\\.)?discord(app)?\\.com(/.*)?", TELEGRAM, "api\\.telegram\\.org/bot[^/]+/sendMessage",
			TEAMS, "[^/]+\\.(logic\\.azure|api\\.powerplatform)\\.com/.*", GOOGLE_CHAT, "chat\\.googleapis\\.com/.*");

	/**
	 * Mattermost is not guessed: it takes JSON, too, and a receiver that needs all fields
	 * can have the same path.
	 */
	static WebhookFormat guess(URI address) {
		String host = address.getHost().toLowerCase(Locale.ROOT);
		String path = address.getRawPath().replaceFirst("/$", "");
		for (Map.Entry<WebhookFormat, String> known : ADDRESSES.entrySet()) {
			if ((host + path).matches(known.getValue())) {
				return known.getKey();
			}
		}
		if (path.endsWith("/api/v2/alerts")) {
			return ALERTMANAGER;
		}
		// a template of ntfy takes its values from JSON
		boolean hasTemplate = String.valueOf(address.getRawQuery()).matches("(.*&)?(tpl|(x-)?template)=.*");
		return (host.startsWith("ntfy.") && !hasTemplate) ? NTFY : JSON;
	}

	static Optional<WebhookFormat> of(String label) {
		return Stream.of(values()).filter((format) -> format.label().equals(label)).findFirst();
	}

	String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

	/** Discord's address for Slack's format cannot forbid mentions. */
	URI target(URI address) {
		return (this == DISCORD) ? URI.create(address.toString().replaceFirst("/slack/?(?=\\?|$)", "")) : address;
	}

	String contentType() {
		return (this == NTFY) ? "text/plain; charset=utf-8" : "application/json";
	}

	String body(ProblemChanges changes, NodeName self, Instant now) {
		return switch (this) {
			case JSON -> json(ChatText.BARE_NAMES.of(changes, Integer.MAX_VALUE), changes, self).toString();
			case SLACK -> message(ChatText.SLACK.of(changes, MOST_BYTES));
			case MATTERMOST, GOOGLE_CHAT, TELEGRAM -> message(ChatText.MARKDOWN.of(changes, MOST_BYTES));
			case DISCORD -> message(ChatText.MARKDOWN.of(changes, MOST_DISCORD_BYTES));
			case NTFY, TEAMS -> message(ChatText.PLAIN.of(changes, MOST_BYTES));
			case ALERTMANAGER -> AlertmanagerAlerts.of(changes, now).toString();
		};
	}

	/** The body of a test message, which reports no change. */
	String testBody(int total, NodeName self, Instant now) {
		String text = "This is a test message from DockerMod on " + self + ".";
		return switch (this) {
			case JSON -> json(text, ProblemChanges.none(total), self).put("test", true).toString();
			case ALERTMANAGER -> AlertmanagerAlerts.test(self, text, now).toString();
			default -> message(text);
		};
	}

	/** The body of a message that reports no change of the problems. */
	String newsBody(String text, int total, NodeName self) {
		return (this == JSON) ? json(text, ProblemChanges.none(total), self).toString() : message(text);
	}

	private String message(String text) {
		ObjectNode body = JsonNodeFactory.instance.objectNode();
		return switch (this) {
			case NTFY -> text;
			case SLACK -> body.put("text", text)
				.put("parse", "none")
				.put("unfurl_links", false)
				.put("unfurl_media", false)
				.toString();
			case DISCORD -> {
				body.put("content", text).put("flags", SUPPRESS_EMBEDS).putObject("allowed_mentions").putArray("parse");
				yield body.toString();
			}
			case TELEGRAM -> {
				body.put("text", HtmlUtils.htmlEscape(text, "UTF-8").replaceAll("`([^`\n]+)`", "<code>$1</code>"))
					.put("parse_mode", "HTML")
					.putObject("link_preview_options")
					.put("is_disabled", true);
				yield body.toString();
			}
			case TEAMS -> adaptiveCard(text).toString();
			default -> body.put("text", text).toString();
		};
	}

	/** Unlike a text block, a text run has no Markdown. */
	private static ObjectNode adaptiveCard(String text) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("type", "message");
		ArrayNode blocks = body.putArray("attachments")
			.addObject()
			.put("contentType", "application/vnd.microsoft.card.adaptive")
			.putObject("content")
			.put("type", "AdaptiveCard")
			.put("version", "1.2")
			.putArray("body");
		text.lines()
			.forEach((line) -> blocks.addObject()
				.put("type", "RichTextBlock")
				.putArray("inlines")
				.addObject()
				.put("type", "TextRun")
				.put("text", line));
		return body;
	}

	private static ObjectNode json(String text, ProblemChanges changes, NodeName self) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("text", text).put("dockerInstance", self.value());
		body.putArray("begun").addAll(describe(changes.begun()));
		body.putArray("ended").addAll(describe(changes.ended()));
		if (!changes.lasting().isEmpty()) {
			body.putArray("lasting").addAll(describe(changes.lasting()));
		}
		return body.put("changes", changes.count()).put("total", changes.total());
	}

	private static List<ObjectNode> describe(List<Problem> problems) {
		return problems.stream()
			.limit(MOST_PROBLEMS)
			.map((problem) -> JsonMapper.shared().<ObjectNode>valueToTree(problem.shownTo(Caller.NODE)))
			.toList();
	}

}
