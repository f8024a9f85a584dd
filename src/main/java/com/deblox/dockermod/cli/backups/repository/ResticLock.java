package com.deblox.dockermod.cli.backups.repository;

import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;

import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/**
 * A lock in a repository.
 *
 * @param machine the hostname of its restic
 * @param renewed a living restic renews its lock every five minutes
 */
public record ResticLock(String machine, long process, Instant renewed) {

	static ResticLock of(JsonNode json) {
		return new ResticLock(CliJson.text(json, "hostname"), json.path("pid").asLong(0),
				OffsetDateTime.parse(CliJson.text(json, "time")).toInstant());
	}

	/** Says whose it is, and how to end it. */
	public String describe() {
		return "restic on " + this.machine + " (process " + this.process + "), whose lock is from "
				+ this.renewed.truncatedTo(ChronoUnit.SECONDS)
				+ ". End that process. If it is gone, its lock expires after 30 minutes, or with 'restic unlock --remove-all' while no other restic runs";
	}

}
