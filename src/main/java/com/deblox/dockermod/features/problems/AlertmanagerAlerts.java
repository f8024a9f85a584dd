package com.deblox.dockermod.features.problems;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes problems as the alerts of Alertmanager's API v2. Alertmanager keeps nothing over
 * a restart, so each call has all alerts that fire.
 */
final class AlertmanagerAlerts {

	/** An alert ends by itself unless a call repeats it within this time. */
	private static final Duration LIFETIME = Duration.ofMinutes(5);

	/**
	 * Alertmanager ignores an end that is in the future by its own clock, and keeps the
	 * one of the last call. So an alert ends this much earlier, for a clock that is
	 * ahead.
	 */
	private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

	private static final int MOST = 1000;

	private AlertmanagerAlerts() {
	}

	/** Labels identify an alert, so a known problem keeps those of its first call. */
	static ArrayNode of(ProblemChanges changes, Instant now) {
		Set<String> changed = new HashSet<>(Problems.byKey(changes.begun()).keySet());
		changed.addAll(Problems.byKey(changes.ended()).keySet());
		ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
		// these have ended, or have another kind now
		changes.known()
			.stream()
			.filter((problem) -> changed.contains(problem.key()))
			.limit(MOST)
			.forEach((problem) -> alerts.add(alert(problem, now, now.minus(CLOCK_MARGIN))));
		Stream
			.concat(changes.begun().stream(),
					changes.known().stream().filter((problem) -> !changed.contains(problem.key())))
			.sorted(Problem.ORDER)
			.limit(MOST)
			.forEach((problem) -> alerts.add(alert(problem, now, now.plus(LIFETIME))));
		return alerts;
	}

	static ArrayNode test(NodeName self, String text, Instant now) {
		ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
		ObjectNode alert = alerts.addObject()
			.put("startsAt", now.toString())
			.put("endsAt", now.plus(LIFETIME).toString());
		alert.putObject("labels").put("alertname", "DockerModTest").put("node", self.value());
		alert.putObject("annotations").put("summary", text);
		return alerts;
	}

	private static ObjectNode alert(Problem problem, Instant now, Instant end) {
		// the clock of another host can be ahead, and a start after the end is refused
		Instant start = Instant.ofEpochSecond(Math.min(problem.since(), now.getEpochSecond()));
		ObjectNode alert = JsonNodeFactory.instance.objectNode()
			.put("startsAt", start.toString())
			.put("endsAt", (end.isBefore(start) ? start : end).toString());
		ObjectNode labels = alert.putObject("labels")
			.put("alertname", "DockerModProblem")
			.put("kind", problem.kind().label())
			.put("node", problem.node().value())
			.put("name", problem.name());
		if (problem.isOfContainer()) {
			labels.put("container_id", problem.containerId());
		}
		if (problem.owner() != null) {
			labels.put("owner", problem.owner());
		}
		// Alertmanager passes annotations on to chats as they are
		alert.putObject("annotations")
			.put("summary", ChatText.MARKDOWN.summary(problem))
			.put("description", ChatText.MARKDOWN.detail(problem));
		return alert;
	}

}
