package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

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
 */
record BackupTimers(NodeService service, Path units) {

	private static final String NIGHTLY = "dockermod-nightly.timer";

	private static final String HOURLY = "dockermod-hourly.timer";

	BackupTimers(CliEnvironment environment) {
		this(new NodeService(environment), Path.of("/etc/systemd/system"));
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
				writeTime(time);
			}
		}
		finally {
			this.service.switchUnit(folder, NIGHTLY, true);
		}
		return this.service.switchUnit(folder, HOURLY, hourly);
	}

	/** The empty value removes the package's time, and those of 'systemctl edit'. */
	private void writeTime(String time) {
		Path folder = this.units.resolve(NIGHTLY + ".d");
		try {
			Path file = Files.writeString(Files.createDirectories(folder).resolve("time.conf"),
					"# Written by 'dockermod backups setup --time'.\n[Timer]\nOnCalendar=\nOnCalendar=" + time + "\n");
			Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED, "The time cannot be written to " + folder + " ("
					+ TextFormat.reason(ex) + "): fix that, and repeat the command as root", ex);
		}
	}

	boolean disable(Path folder) {
		return this.service.switchUnit(folder, NIGHTLY, false) && this.service.switchUnit(folder, HOURLY, false);
	}

}
