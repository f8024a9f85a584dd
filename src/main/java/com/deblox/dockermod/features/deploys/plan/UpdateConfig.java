package com.deblox.dockermod.features.deploys.plan;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.GoDuration;
import com.deblox.dockermod.features.deploys.containers.ServiceHealth;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The {@code deploy.update_config} of a service.
 *
 * @param order the order, or {@code null} if the node chooses
 * @param parallelism how many replicas are replaced at once. 0 means all, and a negative
 * number that the node chooses
 * @param delay the pause between two groups of replicas
 * @param monitor how long new replicas must stay well before the next step
 */
public record UpdateConfig(DeployStep.@Nullable Order order, int parallelism, Duration delay, Duration monitor) {

	/** Reads a service of a model, in which compose has written each time as Go does. */
	public static UpdateConfig of(JsonNode service) {
		JsonNode config = service.path("deploy").path("update_config");
		return new UpdateConfig(
				Stream.of(DeployStep.Order.values())
					.filter((one) -> one.word().equals(config.path("order").asString("")))
					.findFirst()
					.orElse(null),
				config.path("parallelism").asInt(-1), time(config, "delay"), time(config, "monitor"));
	}

	private static Duration time(JsonNode config, String field) {
		Duration time = Objects.requireNonNullElse(GoDuration.parse(config.path(field).asString("")), Duration.ZERO);
		if (time.compareTo(ServiceHealth.LIMIT) > 0) {
			throw BadRequests.badRequest("The " + field + " in an update_config is " + config.path(field).asString("")
					+ ": use at most " + ServiceHealth.LIMIT.toMinutes() + "m");
		}
		return time;
	}

	/**
	 * Returns how many replicas to replace at once. The default is all if the new ones
	 * start first, and otherwise one.
	 */
	public int groupSize(DeployStep.Order chosen) {
		boolean startsFirst = chosen == DeployStep.Order.START_FIRST;
		return (this.parallelism > 0) ? this.parallelism
				: (this.parallelism == 0 || startsFirst) ? Integer.MAX_VALUE : 1;
	}

}
