package com.deblox.dockermod.features.deploys.extensions;

import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The schedule of a service, as a deploy stores it. Other versions read these names.
 *
 * @param cron the value of its label, or {@code never} after the removal of its project
 * @param timeout a duration as in compose, or an empty string
 * @param failsOver whether another host stands in for a lost home
 * @param standalone whether its project has no service that keeps running
 * @param since the time from which the service has had these times, in milliseconds since
 * 1970
 * @param needs the condition of each service that a run waits for
 */
public record Schedule(String cron, String zone, String timeout, boolean failsOver, boolean standalone, long since,
		@JsonInclude(JsonInclude.Include.NON_EMPTY) Map<String, String> needs) {

	private static final String NEVER = "never";

	public Schedule {
		needs = Objects.requireNonNullElse(needs, Map.of());
	}

	/**
	 * Reads the schedules of a project by their services, without a check of their times.
	 * @param before those of its last deploy
	 */
	public static Map<String, Schedule> allOf(ComposeModel model, Map<String, Schedule> before, long now) {
		boolean standalone = model.allServices()
			.allMatch((service) -> service.replicas() == 0 || model.isNeeded(service.name(), Dependency.COMPLETED));
		Map<String, Schedule> all = new TreeMap<>();
		model.allServices().filter(ComposeService::isScheduled).forEach((service) -> {
			String cron = service.label(Labels.SCHEDULE).strip();
			String zone = service.labels().getOrDefault(Labels.SCHEDULE_ZONE, "UTC");
			Schedule had = before.get(service.name());
			all.put(service.name(),
					new Schedule(cron, zone, service.label(Labels.SCHEDULE_TIMEOUT),
							policyOf(service) == ReschedulePolicy.AVAILABLE, standalone,
							(had != null && had.cron.equals(cron) && had.zone.equals(zone)) ? had.since : now,
							needsOf(service, model)));
		});
		return all;
	}

	/** Leaves out the schedules that start no run. */
	public static Map<String, Schedule> active(Map<String, Schedule> all) {
		Map<String, Schedule> active = new TreeMap<>(all);
		active.values().removeIf((schedule) -> schedule.cron.equals(NEVER));
		return active;
	}

	/** Returns the schedules of the same services, which start no more runs. */
	public static Map<String, Schedule> ended(Map<String, Schedule> all) {
		Map<String, Schedule> ended = new TreeMap<>(all);
		ended.replaceAll((service, one) -> new Schedule(NEVER, one.zone, one.timeout, one.failsOver, one.standalone,
				one.since, one.needs));
		return ended;
	}

	public static @Nullable ReschedulePolicy policyOf(ComposeService service) {
		return ReschedulePolicy.askedIn(JsonMapper.shared()
			.valueToTree(Map.of("Labels", service.labels(), "Env", service.environment().keySet())));
	}

	private static Map<String, String> needsOf(ComposeService service, ComposeModel model) {
		Map<String, String> needs = new TreeMap<>();
		service.json().path("depends_on").forEachEntry((other, need) -> {
			if (need.path("required").asBoolean(true) && model.service(other).replicas() > 0) {
				needs.put(other, need.path("condition").asString(""));
			}
		});
		return needs;
	}

}
