package com.deblox.dockermod.cli.backups.runs;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.archives.BackupSeries;
import com.deblox.dockermod.cli.backups.cluster.NightlyClient;
import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;
import tools.jackson.databind.JsonNode;

/** One hourly backup: all data that needs no stop, and the cluster's part. */
public final class HourlyRun extends BackupRun {

	private static final Duration RECENT = Duration.ofMinutes(5);

	/** The other run can fill another repository, so this one waits for it, too. */
	private static final Duration WAIT = Duration.ofMinutes(45);

	private final HourlyChoice choice;

	public HourlyRun(NightlyClient client, NightlySettings settings, CliEnvironment environment, BackupOutput output) {
		super(client, settings, new Repository(settings, environment, output.err()).hourly(), output,
				environment.clock());
		this.choice = new HourlyChoice(client, settings.has(NightlySettings.LIVE), output);
	}

	@Override
	Duration window() {
		return RECENT;
	}

	@Override
	Duration maxWait() {
		return WAIT;
	}

	@Override
	boolean accepts(StoredBackup other) {
		return true;
	}

	@Override
	void skip() {
		super.skip();
		report("");
	}

	@Override
	String clusterId() {
		String id = this.client.clusterId();
		return id.isEmpty() ? this.client.expect(true) : id;
	}

	@Override
	DockerPath withMode(DockerPath path) {
		return path;
	}

	@Override
	int save() {
		BackupSeries.Result series = saveArchives();
		this.errors.addAll(this.choice.missed());
		step("The cluster's secrets, tokens and certificates are not saved",
				() -> saveCluster(Stream.concat(series.subjects().stream(), this.choice.left(before())).toList(),
						series.errors().isEmpty(), series.lacking().isEmpty()));
		report(String.join(". ", this.errors));
		return status(series.lacking().isEmpty() && series.problems().isEmpty());
	}

	@Override
	void report(String error) {
		this.client.reportHour(error);
	}

	@Override
	public boolean waits() {
		return false;
	}

	@Override
	public boolean takes(BackupSubject subject, Supplier<JsonNode> list) {
		return this.choice.takes(subject, list.get(), before());
	}

	@Override
	public List<String> deferred(BackupSubject subject) {
		return this.choice.deferred(subject);
	}

}
