package com.deblox.dockermod.features.schedules;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * The times of a crontab's five fields in a time zone. It corrects Spring's
 * {@link CronExpression} where cron differs: the week begins with Sunday, either of two
 * restricted days is enough, and a fixed time runs once when the clocks change.
 *
 * @param isFixed whether neither the minute nor the hour begins with a star
 */
record CronTimes(List<CronExpression> alternatives, boolean isFixed, ZoneId zone) {

	private static final Map<String, String> WORDS = Map.of("@hourly", "0 * * * *", "@daily", "0 0 * * *", "@midnight",
			"0 0 * * *", "@weekly", "0 0 * * 0", "@monthly", "0 0 1 * *", "@yearly", "0 0 1 1 *", "@annually",
			"0 0 1 1 *");

	private static final List<String> DAYS = List.of("sun", "mon", "tue", "wed", "thu", "fri", "sat");

	private static final int LONGEST = 300;

	private static final Pattern RANGE = Pattern
		.compile("(?:\\*|(\\d{1,2}|[a-z]{3})(?:-(\\d{1,2}|[a-z]{3}))?)(?:/([1-9]\\d?))?");

	/**
	 * Reads a schedule.
	 * @throws IllegalArgumentException if it is malformed
	 */
	static CronTimes parse(String text, ZoneId zone) {
		String[] fields = WORDS.getOrDefault(text, text).toLowerCase(Locale.ROOT).split("\\s+", -1);
		if (text.length() > LONGEST || fields.length != 5) {
			throw new IllegalArgumentException(text);
		}
		Stream.of(fields).forEach(CronTimes::ranges);
		String weekdays = ranges(fields[4]).stream()
			.flatMapToInt(CronTimes::weekdays)
			.mapToObj((day) -> DAYS.get(day % DAYS.size()))
			.collect(Collectors.joining(","));
		BiFunction<String, String, CronExpression> on = (ofMonth, ofWeek) -> CronExpression
			.parse(String.join(" ", "0", fields[0], fields[1], ofMonth, fields[3], ofWeek));
		return new CronTimes(
				(fields[2].startsWith("*") || fields[4].startsWith("*")) ? List.of(on.apply(fields[2], weekdays))
						: List.of(on.apply(fields[2], "*"), on.apply("*", weekdays)),
				!fields[0].startsWith("*") && !fields[1].startsWith("*"), zone);
	}

	private static List<Matcher> ranges(String field) {
		List<Matcher> ranges = Stream.of(field.split(",", -1)).map(RANGE::matcher).toList();
		if (!ranges.stream().allMatch(Matcher::matches)) {
			throw new IllegalArgumentException(field);
		}
		return ranges;
	}

	private static IntStream weekdays(Matcher range) {
		boolean isOpen = range.group(1) == null || range.group(3) != null;
		int first = weekday(range.group(1), 0);
		int end = weekday(range.group(2), isOpen ? DAYS.size() : first);
		int last = (end == 0 && first > 0) ? DAYS.size() : end;
		if (first > last || last > DAYS.size()) {
			throw new IllegalArgumentException(range.group());
		}
		int step = Integer.parseInt(Objects.requireNonNullElse(range.group(3), "1"));
		return IntStream.iterate(first, (day) -> day <= last, (day) -> day + step);
	}

	private static int weekday(@Nullable String word, int otherwise) {
		return (word == null) ? otherwise : DAYS.contains(word) ? DAYS.indexOf(word) : Integer.parseInt(word);
	}

	/** Returns the first time after another. The 30th of February has none. */
	Optional<Instant> after(Instant time) {
		return this.alternatives.stream()
			.flatMap((cron) -> Stream.ofNullable(after(time, cron)))
			.min(Comparator.naturalOrder());
	}

	/** Searches each stretch between two changes of the clocks with its own offset. */
	private @Nullable Instant after(Instant time, CronExpression cron) {
		ZoneRules rules = this.zone.getRules();
		Instant start = time;
		LocalDateTime from = LocalDateTime.ofInstant(time, this.zone);
		for (LocalDateTime next = cron.next(from); next != null; next = cron.next(from)) {
			Instant found = next.toInstant(rules.getOffset(start));
			ZoneOffsetTransition change = rules.nextTransition(start);
			if (change != null && !found.isBefore(change.getInstant())) {
				if (this.isFixed && next.isBefore(change.getDateTimeAfter())) {
					return change.getInstant();
				}
				start = change.getInstant();
				from = change.getDateTimeAfter().minusSeconds(1);
			}
			else if (this.isFixed && next.atZone(this.zone).toInstant().isBefore(found)) {
				from = next;
			}
			else {
				return found;
			}
		}
		return null;
	}

}
