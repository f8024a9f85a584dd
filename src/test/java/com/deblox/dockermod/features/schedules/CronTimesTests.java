package com.deblox.dockermod.features.schedules;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class CronTimesTests {

	/** The 1st of January 2026 is a Thursday. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			@weekly         | UTC           | 01-01T00:00 | 01-04T00:00 01-11T00:00
			0 3 13 * 5      | UTC           | 01-03T00:00 | 01-09T03:00 01-13T03:00 01-16T03:00
			0 3 */2 * FRI   | UTC           | 01-01T00:00 | 01-09T03:00 01-23T03:00
			0 3 * * */2     | UTC           | 01-02T00:00 | 01-03T03:00 01-04T03:00 01-06T03:00
			0 3 * * sat-sun | UTC           | 01-01T00:00 | 01-03T03:00 01-04T03:00 01-10T03:00
			0 3 * * 0-1,7   | UTC           | 01-01T00:00 | 01-04T03:00 01-05T03:00 01-11T03:00
			0 3 31 feb-jul * | UTC          | 01-01T00:00 | 03-31T03:00 05-31T03:00
			30 2 * * *      | Europe/Berlin | 03-28T00:00 | 03-28T01:30 03-29T01:00 03-30T00:30
			30 2 * * *      | Europe/Berlin | 10-24T12:00 | 10-25T00:30 10-26T01:30
			@hourly         | Europe/Berlin | 10-24T23:30 | 10-25T00:00 10-25T01:00 10-25T02:00
			30 * * * *      | Europe/Berlin | 03-29T00:00 | 03-29T00:30 03-29T01:30
			""")
	void afterFollowsCron(String cron, ZoneId zone, String start, String expected) {
		Instant time = Instant.parse("2026-" + start + ":00Z");
		for (String next : expected.split(" ", -1)) {
			time = CronTimes.parse(cron, zone).after(time).orElseThrow();
			assertThat(time).isEqualTo("2026-" + next + ":00Z");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "@reboot", "0 0 3 * * *", "60 3 * * *", "0 3 L * *", "0 3 * * 8", "0 3 * * 5-1",
			"*/0 * * * *", "0 3 * * foo" })
	void parseRefusesWhatCronLacks(String cron) {
		assertThatIllegalArgumentException().isThrownBy(() -> CronTimes.parse(cron, ZoneOffset.UTC));
	}

}
