package com.deblox.dockermod.cli.backups.setup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.host.NodeService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

@EnabledOnOs(OS.LINUX)
class BackupTimersTests {

	private final Path home;

	private final BackupTimers timers;

	BackupTimersTests(@TempDir Path home) throws IOException {
		this.home = home;
		Files.setPosixFilePermissions(Files.writeString(home.resolve("systemctl"), """
				#!/bin/sh
				if [ "$1" = show ]; then echo "${0%/*}"; else echo "$1 $3" >>"$0.log"; fi
				"""), PosixFilePermissions.fromString("rwx------"));
		this.timers = new BackupTimers(new NodeService(new CliEnvironment(Map.of("PATH", home.toString()),
				InputStream.nullInputStream(), OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), false,
				home, Clock.systemUTC())), home, Clock.systemUTC());
	}

	@Test
	void timeReplacesThatOfThePackage() {
		assertThat(this.timers.enable(this.home, "04:30", true)).isTrue();
		assertThat(this.home.resolve("dockermod-nightly.timer.d/time.conf")).content()
			.endsWith("[Timer]\nOnCalendar=\nOnCalendar=04:30\n");
		assertThat(this.home.resolve("systemctl.log")).hasContent(
				"disable dockermod-nightly.timer\nenable dockermod-nightly.timer\nenable dockermod-hourly.timer");
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Helsinki, , default-time, 2027-03-28 04:00, 25",
			"Europe/Berlin, 2:30, time, 2027-03-28 03:30, 25", "America/New_York, 02:00, time, 2027-03-14 03:00, 25",
			"America/Santiago, 00:15, time, 2027-09-05 01:15, 25", "Europe/Berlin, 03:00, time, 03:00, 0" })
	void nightThatSummerTimeSkipsBeginsAnHourLater(String zone, @Nullable String time, String file, String night,
			int nights) throws IOException {
		new BackupTimers(this.timers.service(), this.home,
				Clock.fixed(Instant.parse("2027-01-01T12:00:00Z"), ZoneId.of(zone)))
			.enable(this.home, time, false);
		assertThat(Files.readAllLines(this.home.resolve("dockermod-nightly.timer.d/" + file + ".conf")))
			.contains("OnCalendar=" + night)
			.filteredOn((line) -> line.matches("OnCalendar=\\d{4}-.*"))
			.hasSize(nights);
	}

	@Test
	void defaultTimeIsThatOfThePackage() {
		assertThat(Path.of("src/main/dist/dockermod-nightly.timer")).content()
			.contains("OnCalendar=" + BackupTimers.DEFAULT_TIME + "\n");
	}

	@Test
	void setupWithoutOptionsLeavesTheTimeAndDisableEndsBothTimers() {
		this.timers.enable(this.home, null, false);
		this.timers.disable(this.home);
		assertThat(this.home.resolve("dockermod-nightly.timer.d")).doesNotExist();
		assertThat(this.home.resolve("systemctl.log")).hasContent(
				"enable dockermod-nightly.timer\ndisable dockermod-hourly.timer\ndisable dockermod-nightly.timer\ndisable dockermod-hourly.timer");
	}

}
