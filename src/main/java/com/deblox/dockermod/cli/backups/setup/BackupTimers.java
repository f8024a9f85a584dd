package com.deblox.dockermod.cli.backups.setup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.host.ClusterFolder;
import com.deblox.dockermod.cli.host.NodeService;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;

/**
 * The package's timers for the nightly and the hourly backup.
 *
 * @param units the folder for changes of systemd's units
 * @param clock has the time zone of the host
 */
public record BackupTimers(NodeService service, Path units, Clock clock) {

	/** That of the package's timer. */
	static final String DEFAULT_TIME = "03:00";

	private static final int YEARS = 25;

	private static final String NIGHTLY = "dockermod-nightly.timer";

	private static final String HOURLY = "dockermod-hourly.timer";

	public BackupTimers(CliEnvironment environment) {
		this(new NodeService(environment), Path.of("/etc/systemd/system"),
				environment.clock().withZone(ZoneId.systemDefault()));
	}

	/**
	 * Returns {@code false} if the node of this folder is not the package's.
	 * @param time {@code null} leaves the time as it is
	 */
	boolean enable(Path folder, @Nullable String time, boolean hourly) {
		if (!this.service.isStartedIn(new ClusterFolder(folder))) {
			return false;
		}
		try {
			if (time != null) {
				// a running timer fires at once if the new time has passed since its last
				// run
				this.service.switchUnit(folder, NIGHTLY, false);
				// the empty value removes the package's time, and those of 'systemctl
				// edit'
				write("time.conf", "OnCalendar=\nOnCalendar=" + time + "\n" + skippedNights(time));
			}
			else if (!skippedNights(DEFAULT_TIME).isEmpty()) {
				// systemd reads this name before the files that set another time
				write("default-time.conf", skippedNights(DEFAULT_TIME));
			}
		}
		finally {
			this.service.switchUnit(folder, NIGHTLY, true);
		}
		return this.service.switchUnit(folder, HOURLY, hourly);
	}

	/**
	 * systemd skips a time that does not exist on the day on which summer time begins, so
	 * each such night gets a line of its own.
	 */
	private String skippedNights(String time) {
		LocalTime start = LocalTime.parse(time, DateTimeFormatter.ofPattern("H:mm"));
		LocalDate today = LocalDate.now(this.clock);
		return today.datesUntil(today.plusYears(YEARS))
			.map(start::atDate)
			.filter((night) -> this.clock.getZone().getRules().getValidOffsets(night).isEmpty())
			.map((night) -> night.atZone(this.clock.getZone()))
			.map((later) -> "OnCalendar=" + later.toLocalDate() + " " + later.toLocalTime() + "\n")
			.collect(Collectors.joining());
	}

	private void write(String name, String lines) {
		Path folder = this.units.resolve(NIGHTLY + ".d");
		try {
			Path file = Files.writeString(Files.createDirectories(folder).resolve(name),
					"# Written by 'dockermod backups setup'. A date is a night on which summer time begins.\n[Timer]\n"
							+ lines);
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The time cannot be written to " + folder + " ("
					+ TextFormat.reason(ex) + "): fix that, and repeat the command as root", ex);
		}
	}

	public boolean disable(Path folder) {
		return this.service.switchUnit(folder, NIGHTLY, false) && this.service.switchUnit(folder, HOURLY, false);
	}

}
