package com.deblox.dockermod.cli.backups.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Each backup is written as its project, its run, its result, and its age in hours. */
class ExpiryTests {

	private static final Instant NOW = Instant.parse("2026-01-10T03:00:00Z");

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			a day stays              | shop hour complete 25, shop hour complete 24, shop hour complete 0   | 25
			a night counts as last   | shop hour complete 25, shop night complete 0                         | 25
			restic judges the nights | shop night complete 900, shop night incomplete 800, shop hour complete 0 | ''
			a lost project's day     | shop hour complete 125, shop hour complete 124, shop hour complete 100 | 125
			each project has its day | wiki hour complete 100, shop hour complete 99, shop hour complete 0  | 99
			a failure displaces none | shop hour complete 100, shop hour incomplete 1, shop night incomplete 0 | ''
			old failures go          | shop hour incomplete 30, shop hour incomplete 2, shop hour complete 1 | 30
			only failures            | shop hour incomplete 30, shop hour incomplete 2                      | 30
			a clock that was ahead   | shop hour complete 2, shop hour complete -100                        | ''
			any order                | shop hour complete 0, shop hour complete 30                          | 30
			a partial counts as last | shop hour partial 30, shop hour partial 0, shop night complete 40    | 30
			an hour needs its base   | shop hour complete 50, shop hour complete 40, shop hour partial 0    | 50
			""")
	void hourlyBackupExpiresADayBeforeTheLastCompleteOne(String name, String backups, String expired) {
		assertThat(agesOf(Expiry.ofHours(parse(backups), NOW))).isEqualTo(expired);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			the oldest first       | shop hour complete 2, shop hour complete 3, shop hour complete 1     | 3 2
			no night               | shop night complete 30, shop night complete 6, shop hour complete 7  | 7
			each project has one   | wiki hour complete 9, shop hour complete 2, shop hour complete 1     | 2
			a failure is no backup | shop hour complete 3, shop hour incomplete 2, shop hour incomplete 1 | 2
			an hour needs its base | shop hour complete 3, shop hour partial 2, shop hour partial 1       | 2
			replaced data stays    | shop hour replaced 3, shop hour complete 2, shop hour replaced 1     | ''
			a clock that was ahead | shop hour complete 2, shop hour complete -100                        | ''
			""")
	void fullDiskTakesOnlyHoursThatNoLastBackupNeeds(String name, String backups, String spare) {
		assertThat(agesOf(Expiry.spareHours(parse(backups), NOW))).isEqualTo(spare);
	}

	private static List<StoredBackup> parse(String backups) {
		return Stream.of(backups.split(", ", -1))
			.map((one) -> one.split(" ", -1))
			.map((words) -> new StoredBackup(words[3], NOW.minus(Duration.ofHours(Long.parseLong(words[3]))), words[0],
					words[2].equals("partial")
							? List.of(StoredBackup.HOURLY, StoredBackup.INCOMPLETE, StoredBackup.PARTIAL,
									"deferred=files")
							: List.of(words[1].equals("hour") ? StoredBackup.HOURLY : StoredBackup.OURS,
									"result=" + words[2])))
			.toList();
	}

	private static String agesOf(List<StoredBackup> backups) {
		return backups.stream().map(StoredBackup::id).collect(Collectors.joining(" "));
	}

}
