package com.deblox.dockermod.features.backups.settings;

import java.time.Duration;

import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.features.helpers.HelperCommand;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The settings of backups.
 *
 * @param maxAge the age at which the last complete backup of a project with data is a
 * problem, if your own script makes the backups. It also holds after 'dockermod backups
 * disable'. Without it, that age is 26 hours
 * @param dumpTime the longest time for the command that dumps a database, and for the one
 * that loads it
 * @param stopTime the longest time for which a backup keeps containers stopped. Then they
 * start, and the backup is incomplete if they change their files before its end
 */
@ConfigurationProperties("dockermod.backups")
public record BackupProperties(@Nullable Duration maxAge, @DefaultValue("2h") Duration dumpTime,
		@DefaultValue("15m") Duration stopTime) {

	public BackupProperties {
		check("max-age", maxAge);
		check("dump-time", dumpTime);
		check("stop-time", stopTime);
	}

	public HelperCommand.Limit dumpLimit() {
		return new HelperCommand.Limit(this.dumpTime, "dockermod.backups.dump-time");
	}

	private static void check(String name, @Nullable Duration time) {
		if (time != null && (time.toMinutes() < 1 || time.toDays() > 3650)) {
			throw new WrongSettingException(
					"dockermod.backups." + name + " is out of range: use a time from 1m to 3650d, such as 26h");
		}
	}

}
