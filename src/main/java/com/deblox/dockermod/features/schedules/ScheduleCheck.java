package com.deblox.dockermod.features.schedules;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.GoDuration;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.deploys.extensions.Schedule;
import com.deblox.dockermod.server.web.BadRequests;

/** Refuses a deploy with a schedule that cannot work, and shows the next runs. */
record ScheduleCheck(Clock clock) implements FeatureCheck {

	private static final int MOST_OF_PROJECT = 50;

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("EEEE, uuuu-MM-dd 'at' HH:mm '('VV')'",
			Locale.ENGLISH);

	@Override
	public void checkPlan(Planned deploy) {
		ComposeModel model = deploy.model();
		Map<String, Schedule> schedules = activeIn(model);
		if (schedules.size() > MOST_OF_PROJECT) {
			throw BadRequests.badRequest("The project has more than " + MOST_OF_PROJECT + " schedules: split it");
		}
		schedules.forEach(this::findNext);
		model.allServices().forEach((service) -> check(service, model));
	}

	private static Map<String, Schedule> activeIn(ComposeModel model) {
		return Schedule.active(Schedule.allOf(model, Map.of(), 0));
	}

	private static void check(ComposeService service, ComposeModel model) {
		for (String label : service.labels().keySet()) {
			if (label.startsWith(Labels.SCHEDULE + ".") && !(service.isScheduled()
					&& List.of(Labels.SCHEDULE_ZONE, Labels.SCHEDULE_TIMEOUT).contains(label))) {
				throw wrong(service.name(), label, service.label(label), "write only " + Labels.SCHEDULE_ZONE + " and "
						+ Labels.SCHEDULE_TIMEOUT + ", beside " + Labels.SCHEDULE);
			}
		}
		for (Dependency needed : model.dependencies(service.name())) {
			if (model.service(needed.service()).isScheduled()) {
				throw BadRequests.badRequest("The service " + service.name() + " depends on " + needed.service()
						+ ", which runs only by its schedule: remove that dependency");
			}
		}
	}

	@Override
	public List<String> checkResult(Planned deploy, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		activeIn(deploy.model()).forEach((service, schedule) -> output
			.accept("The next run of " + service + " is on " + TIME.format(findNext(service, schedule)) + "."));
		return List.of();
	}

	private ZonedDateTime findNext(String service, Schedule schedule) {
		Duration timeout = GoDuration.parse(schedule.timeout());
		if (!schedule.timeout().isEmpty() && (timeout == null || timeout.toSeconds() < 1)) {
			throw wrong(service, Labels.SCHEDULE_TIMEOUT, schedule.timeout(), "write a duration such as 90s or 1h30m");
		}
		if (!ZoneId.getAvailableZoneIds().contains(schedule.zone())) {
			throw wrong(service, Labels.SCHEDULE_ZONE, schedule.zone(), "write a name such as Europe/Berlin");
		}
		ZoneId zone = ZoneId.of(schedule.zone());
		try {
			return CronTimes.parse(schedule.cron(), zone)
				.after(this.clock.instant())
				.orElseThrow(() -> wrong(service, Labels.SCHEDULE, schedule.cron(),
						"name a day that exists, or write never"))
				.atZone(zone);
		}
		catch (IllegalArgumentException ex) {
			throw wrong(service, Labels.SCHEDULE, schedule.cron(),
					"write minute, hour, day, month and weekday as in \"30 5 * * 1-5\", or @hourly, @daily, @weekly, @monthly, @yearly or never");
		}
	}

	private static EngineException wrong(String service, String label, String value, String remedy) {
		return BadRequests.badRequest("The label " + BadRequests.shown(label) + " of the service " + service + " is \""
				+ BadRequests.shown(value) + "\": " + remedy);
	}

}
