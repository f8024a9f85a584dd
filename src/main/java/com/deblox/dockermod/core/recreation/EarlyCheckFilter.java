package com.deblox.dockermod.core.recreation;

import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.ApiVersion;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets Docker check a deployed container up to twice a second while it starts. Docker
 * does that only in a start period, and counts no failure there. So a check without one
 * gets a period of one interval, in which Docker would not have checked at all.
 * <p>
 * The times depend on the image and on the daemon. So the create record has only the
 * label that asks for them, and each update, move and failover gets them anew. Compose's
 * hash covers neither.
 */
public final class EarlyCheckFilter implements EngineFilter {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	private static final int MOST_IN_PERIOD = 120;

	/** The pause after a check is this many times as long as the check. */
	private static final int REST = 4;

	/** The first version with a start interval, that of Docker 25. */
	private static final ApiVersion SINCE = new ApiVersion(1, 44);

	private static final Duration DEFAULT_START_INTERVAL = Duration.ofSeconds(5);

	/**
	 * Before Docker 27, the default start interval can be that of the ordinary interval.
	 */
	private static final ApiVersion DEFAULT_SINCE = new ApiVersion(1, 46);

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("POST /containers/create");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		if (!(DockerFormat.readLeniently(request.body()) instanceof ObjectNode spec)
				|| !new CreateRequest(spec).hasLabel(Labels.EARLY_CHECKS)) {
			return next.execute(request);
		}
		// a spec that was written from an inspected container has the times of that one
		if (spec.get(EarlyChecks.HEALTHCHECK) instanceof ObjectNode check) {
			check.remove(EarlyChecks.addedTo(spec));
		}
		ObjectNode times = findTimes(spec, request, next);
		spec.withObjectProperty(SpecValue.LABELS).put(Labels.EARLY_CHECKS, times.toString());
		if (!times.isEmpty()) {
			ObjectNode check = (spec.get(EarlyChecks.HEALTHCHECK) instanceof ObjectNode own) ? own
					: spec.putObject(EarlyChecks.HEALTHCHECK);
			check.setAll(times.without(EarlyChecks.USUAL));
		}
		return next.execute(request.withBody(JsonMapper.shared().writeValueAsBytes(spec)));
	}

	/**
	 * Finds no times if the image or the daemon is unknown. The create then reports any
	 * error.
	 */
	private static ObjectNode findTimes(ObjectNode spec, EngineRequest request, Engine next) {
		ObjectNode none = JsonNodeFactory.instance.objectNode();
		EngineClient client = EngineClient.of(next, request.context().privileged(), request::deadline);
		JsonNode image = client.tryGet(DockerPath.of("images", new CreateRequest(spec).image(), "json"));
		if (image == null || !Provenance.showsValues(new ImageDetails(image))) {
			return none;
		}
		JsonNode check = merge(new ImageDetails(image).config(), spec);
		if (check.path("Test").path(0).asString("NONE").equals("NONE") || check.has(EarlyChecks.START_INTERVAL)) {
			return none;
		}
		JsonNode version = client.tryGet(DockerPath.of("version"));
		ApiVersion daemon = (version != null) ? ApiVersion.parse(version.path("ApiVersion").asString("")) : null;
		if (daemon == null || daemon.compareTo(SINCE) < 0
				|| Objects.requireNonNullElse(request.path().version(), daemon).compareTo(SINCE) < 0) {
			return none;
		}
		return timesFor(check, EarlyChecks.labelOf(spec).path(EarlyChecks.COST).asLong(0),
				(daemon.compareTo(DEFAULT_SINCE) < 0) ? EarlyChecks.DEFAULT : DEFAULT_START_INTERVAL);
	}

	/** A daemon takes each field that the spec leaves unset from the image. */
	static JsonNode merge(JsonNode image, JsonNode spec) {
		ObjectNode check = JsonNodeFactory.instance.objectNode();
		Stream.of(image, spec)
			.flatMap((config) -> config.path(EarlyChecks.HEALTHCHECK).propertyStream())
			.filter((field) -> !ClientJson.isZero(field.getValue()))
			.forEach((field) -> check.set(field.getKey(), field.getValue()));
		return check;
	}

	/**
	 * Docker has one pace for a whole period, so a long start or a costly check gets a
	 * slower one from the beginning.
	 */
	private static ObjectNode timesFor(JsonNode check, long cost, Duration defaultStartInterval) {
		ObjectNode times = JsonNodeFactory.instance.objectNode();
		long period = check.path(EarlyChecks.START_PERIOD).asLong(0);
		long usual = (period != 0) ? defaultStartInterval.toNanos()
				: check.path("Interval").asLong(EarlyChecks.DEFAULT.toNanos());
		long interval = Math.clamp(Math.max(REST * cost, Math.max(period, usual) / MOST_IN_PERIOD), INTERVAL.toNanos(),
				DEFAULT_START_INTERVAL.toNanos());
		// after a period that ends between two usual checks, failures would count earlier
		if (usual <= 2 * interval || period % usual != 0) {
			return times;
		}
		if (period == 0) {
			times.put(EarlyChecks.START_PERIOD, usual);
		}
		return times.put(EarlyChecks.START_INTERVAL, interval).put(EarlyChecks.USUAL, usual);
	}

}
