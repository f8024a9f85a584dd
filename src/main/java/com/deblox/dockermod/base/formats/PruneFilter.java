package com.deblox.dockermod.base.formats;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;
import java.util.List;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The filters of {@code POST /networks/prune}, with the meaning that they have for a
 * daemon.
 *
 * @param labels each must match: a key, or {@code key=value}
 * @param excluded a network that matches all of these stays, if there are any
 * @param until only older networks are removed; {@code null} for no limit
 */
public record PruneFilter(List<String> labels, List<String> excluded, @Nullable Instant until) {

	private static final DateTimeFormatter TIMESTAMP = new DateTimeFormatterBuilder()
		.appendPattern("uuuu-MM-dd['T'HH[:mm[:ss]]]")
		.optionalStart()
		.appendFraction(ChronoField.NANO_OF_SECOND, 1, 9, true)
		.optionalEnd()
		.appendPattern("[XXX]")
		.parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
		.toFormatter();

	/**
	 * Reads the filters of a request.
	 * @throws EngineException if a filter is unknown or invalid
	 */
	public static PruneFilter of(EngineRequest request, Instant now) {
		DockerFilters filters = DockerFilters.of(request);
		for (String name : filters.names()) {
			if (!List.of("label", "label!", "until").contains(name)) {
				throw new EngineException(ErrorCode.BAD_REQUEST, null, "invalid filter '" + name + "'");
			}
		}
		List<String> until = filters.remove("until");
		if (until.size() > 1) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null, "more than one until filter specified");
		}
		return new PruneFilter(filters.remove("label"), filters.remove("label!"),
				until.isEmpty() ? null : time(until.getFirst(), now));
	}

	/** A duration before now, seconds since 1970, or a date with an optional time. */
	static Instant time(String text, Instant now) {
		try {
			Duration ago = GoDuration.parse(text);
			if (ago != null) {
				return now.minus(ago);
			}
			Instant exact = DockerTime.parse(text);
			if (exact != null) {
				return exact;
			}
			TemporalAccessor time = TIMESTAMP.parseBest(text, OffsetDateTime::from, LocalDateTime::from);
			return (time instanceof LocalDateTime local) ? local.atZone(ZoneId.systemDefault()).toInstant()
					: Instant.from(time);
		}
		catch (DateTimeException | ArithmeticException ex) {
			throw new EngineException(ErrorCode.BAD_REQUEST, null,
					"failed to parse value as time or duration: \"" + text + "\"", ex);
		}
	}

	public boolean accepts(JsonNode labels, Instant created) {
		return matchesAll(this.labels, labels) && (this.excluded.isEmpty() || !matchesAll(this.excluded, labels))
				&& (this.until == null || !created.isAfter(this.until));
	}

	private static boolean matchesAll(List<String> filters, JsonNode labels) {
		for (String filter : filters) {
			int equals = filter.indexOf('=');
			String key = (equals < 0) ? filter : filter.substring(0, equals);
			String value = (equals < 0) ? "" : filter.substring(equals + 1);
			if (!labels.has(key) || !(value.isEmpty() || labels.path(key).asString("").equals(value))) {
				return false;
			}
		}
		return true;
	}

}
