package com.deblox.dockermod.features.problems;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.features.problems.Problem.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The body that each kind of receiver gets.
 */
class WebhookFormatTests {

	private static final NodeName SELF = new NodeName("node1");

	private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

	private static final Problem MARKUP = new Problem(Kind.UNHEALTHY, SELF, "c1", "a__b__.com", "ann", 1, 0, "",
			"`\n<!channel> @everyone &lt; *b*");

	@ParameterizedTest
	@CsvSource(textBlock = """
			https://hooks.slack.com/services/T0/B0/x,                 SLACK
			https://hooks.slack.com/triggers/T0/1/x,                  JSON
			https://chat.example.com/hooks/abcdefghijklmnopqrstuvwxy1, JSON
			https://Discord.com/api/webhooks/1/x,                     DISCORD
			https://ptb.discordapp.com/api/webhooks/1/x/slack,        DISCORD
			https://notdiscord.com/api/webhooks/1/x,                  JSON
			https://api.telegram.org/bot1:x/sendMessage?chat_id=-2,   TELEGRAM
			https://prod-1.westus.logic.azure.com:443/workflows/a,    TEAMS
			https://a.environment.api.powerplatform.com/b/invoke,     TEAMS
			https://chat.googleapis.com/v1/spaces/a/messages?key=b,   GOOGLE_CHAT
			https://example.com/a.logic.azure.com/b,                  JSON
			https://ntfy.sh/topic,                                    NTFY
			https://:token@ntfy.example.com/topic?title=Lab,          NTFY
			https://ntfy.sh/topic?tpl=yes&m=x,                        JSON
			http://monitor:9093/prefix/api/v2/alerts,                 ALERTMANAGER
			http://example.com,                                       JSON
			""")
	void guessKnowsReceiversByTheirAddress(URI address, WebhookFormat format) {
		assertThat(WebhookFormat.guess(address)).isEqualTo(format);
	}

	@Test
	void targetOfDiscordIsNotItsAddressForSlack() {
		assertThat(WebhookFormat.DISCORD.target(URI.create("https://discord.com/api/webhooks/1/x/slack?thread_id=2")))
			.hasToString("https://discord.com/api/webhooks/1/x?thread_id=2");
	}

	@Test
	void bodyOfChatKeepsTextOfUsersAsText() {
		String line = "Problem: `a__b__.com` on node1 is unhealthy: `' ‹!channel› @everyone &lt; *b*`";
		assertThat(body(WebhookFormat.MATTERMOST, List.of(MARKUP))).isEqualTo("{\"text\":\"" + line + "\"}");
		assertThat(body(WebhookFormat.SLACK, List.of(MARKUP))).isEqualTo("{\"text\":\"" + line.replace("&", "&amp;")
				+ "\",\"parse\":\"none\",\"unfurl_links\":false,\"unfurl_media\":false}");
		assertThat(body(WebhookFormat.DISCORD, List.of(MARKUP)))
			.isEqualTo("{\"content\":\"" + line + "\",\"flags\":4,\"allowed_mentions\":{\"parse\":[]}}");
		assertThat(body(WebhookFormat.NTFY, List.of(MARKUP))).isEqualTo(line.replace("`", ""));
		assertThat(body(WebhookFormat.GOOGLE_CHAT, List.of(MARKUP))).isEqualTo("{\"text\":\"" + line + "\"}");
		assertThat(body(WebhookFormat.TELEGRAM, List.of(MARKUP))).isEqualTo("""
				{"text":"Problem: <code>a__b__.com</code> on node1 is unhealthy: \
				<code>&#39; ‹!channel› @everyone &amp;lt; *b*</code>",\
				"parse_mode":"HTML","link_preview_options":{"is_disabled":true}}""");
		assertThat(JsonMapper.shared()
			.readTree(body(WebhookFormat.TEAMS, List.of(MARKUP)))
			.at("/attachments/0/content/body/0/inlines/0"))
			.hasToString("{\"type\":\"TextRun\",\"text\":\"" + line.replace("`", "") + "\"}");
	}

	@ParameterizedTest
	@CsvSource({ "SLACK, text, 4000, &", "MATTERMOST, text, 4000, 😀", "DISCORD, content, 2000, 😀",
			"NTFY, '', 4000, <" })
	void bodyOfChatKeepsItsLimitWithWholeLines(WebhookFormat format, String field, int most, String letter) {
		Problem longest = new Problem(Kind.UNHEALTHY, new NodeName("n".repeat(63)), "c1", "w".repeat(1000), null, 1, 0,
				"", letter.repeat(1000));
		String body = body(format, Collections.nCopies(5000, longest));
		String text = field.isEmpty() ? body : JsonMapper.shared().readTree(body).path(field).asString();
		assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(most);
		List<String> lines = text.lines().toList();
		assertThat(lines.getLast()).isEqualTo("… and " + (5001 - lines.size()) + " more");
		assertThat(Set.copyOf(lines.subList(0, lines.size() - 1))).hasSize(1);
	}

	@Test
	void bodyOfAlertmanagerRepeatsWhatLastsAndResolvesTheRest() {
		Problem ended = problem(Kind.FAILED, "ended", 1);
		Problem lasting = problem(Kind.FAILED, "lasting", NOW.getEpochSecond() + 3600);
		ProblemChanges changes = new ProblemChanges(List.of(problem(Kind.RESTART_LOOP, "worse", 1)), List.of(ended),
				List.of(ended, lasting, problem(Kind.FAILED, "worse", 1)), 2);
		JsonNode alerts = JsonMapper.shared().readTree(WebhookFormat.ALERTMANAGER.body(changes, SELF, NOW));
		assertThat(alerts.valueStream()
			.map((alert) -> alert.at("/labels/name").asString() + " " + alert.at("/labels/kind").asString() + " "
					+ Duration.between(NOW, Instant.parse(alert.path("endsAt").asString())).toMinutes()))
			.containsExactly("ended failed -1", "worse failed -1", "worse restart-loop 5", "lasting failed 5");
		assertThat(alerts.get(3)).isEqualTo(JsonMapper.shared().readTree("""
				{"startsAt": "2026-01-02T03:04:05Z", "endsAt": "2026-01-02T03:09:05Z",
				 "labels": {"alertname": "DockerModProblem", "kind": "failed", "node": "node1", "name": "lasting",
				            "container_id": "id-lasting", "owner": "ann"},
				 "annotations": {"summary": "`lasting` on node1 has failed", "description": "`it ended`"}}"""));
	}

	/** Alertmanager's clock can be behind, and it refuses an end before the start. */
	@ParameterizedTest
	@CsvSource({ "3600, 60", "20, 20", "-30, 0" })
	void bodyOfAlertmanagerEndsAnAlertInThePastButNotBeforeItsStart(long age, long secondsAgo) {
		List<Problem> ended = List.of(problem(Kind.FAILED, "ended", NOW.getEpochSecond() - age));
		JsonNode alerts = JsonMapper.shared()
			.readTree(WebhookFormat.ALERTMANAGER.body(new ProblemChanges(List.of(), ended, ended, 0), SELF, NOW));
		assertThat(Instant.parse(alerts.at("/0/endsAt").asString())).isEqualTo(NOW.minusSeconds(secondsAgo));
	}

	@ParameterizedTest
	@CsvSource({ "JSON, /text", "SLACK, /text", "MATTERMOST, /text", "DISCORD, /content", "TELEGRAM, /text",
			"GOOGLE_CHAT, /text", "TEAMS, /attachments/0/content/body/0/inlines/0/text",
			"ALERTMANAGER, /0/annotations/summary" })
	void testBodyHasItsTextWhereTheReceiverReadsIt(WebhookFormat format, String place) {
		assertThat(JsonMapper.shared().readTree(format.testBody(0, SELF, NOW)).at(place).asString())
			.isEqualTo("This is a test message from DockerMod on node1.");
	}

	private static Problem problem(Kind kind, String name, long since) {
		return new Problem(kind, SELF, "id-" + name, name, "ann", since, 0, "it ended", "");
	}

	private static String body(WebhookFormat format, List<Problem> begun) {
		return format.body(new ProblemChanges(begun, List.of(), List.of(), begun.size()), SELF, NOW);
	}

}
