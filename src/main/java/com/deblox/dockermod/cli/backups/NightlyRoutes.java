package com.deblox.dockermod.cli.backups;

import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.DryRun;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The requests of the nightly job, and of the restores from its repository.
 */
record NightlyRoutes(DockerModCommand command) {

	private static final Duration RENEWAL = Duration.ofSeconds(10);

	private static final Duration LONGEST_WAIT = Duration.ofHours(12);

	static DockerPath path(String verb) {
		return DockerPath.of("cluster", "backups", verb);
	}

	JsonNode ask(String method, DockerPath path, @Nullable JsonNode body) {
		return this.command.node()
			.exchangeIfKnown(method, path, body, DryRun.TIME, "knows no nightly backups: upgrade it first");
	}

	JsonNode show() {
		return ask("GET", path("nightly"), null);
	}

	JsonNode expect(boolean expected) {
		return ask("POST", path("nightly").with("expected", String.valueOf(expected)), null);
	}

	Map<String, String> successors() {
		Map<String, String> successors = new TreeMap<>();
		show().path("successors").forEachEntry((former, node) -> successors.put(former, node.asString("")));
		return successors;
	}

	void reportNight(String error) {
		ask("POST", path("report"), JsonNodeFactory.instance.objectNode().put("error", error));
	}

	List<BackupSubject> awaited() {
		return BackupSubject.allOf(CliJson.printableCopy(show().at("/recovery/awaited")));
	}

	/** Lets each night miss some subjects until they are restored. */
	void reportAwaited(Instant at, Stream<BackupSubject> subjects) {
		ObjectNode report = JsonNodeFactory.instance.objectNode();
		subjects.map(BackupSubject::toJson)
			.forEach(report.putObject("recovery").put("at", at.toString()).putArray("awaited")::add);
		ask("POST", path("report"), report);
	}

	void reportRestore(BackupSubject subject, boolean worked, String error, String untried) {
		ask("POST", path("report"),
				JsonNodeFactory.instance.objectNode()
					.put("worked", worked)
					.put("error", error)
					.put("untried", untried)
					.set("restore", subject.toJson()));
	}

	/** Sends a backup to a restore, and compares it with its checksums on the way. */
	JsonNode restore(InputStream archive, DockerPath path) {
		return BackupInput.read(archive, (checked) -> this.command.node().upload(path, "application/x-tar", checked));
	}

	/** Returns the nodes that take new containers. */
	List<JsonNode> usableNodes() {
		return this.command.node()
			.get(DockerPath.of("cluster", "nodes"))
			.path("nodes")
			.valueStream()
			.filter((node) -> CliJson.text(node, "state").equals("up") && node.path("registered").asBoolean(true)
					&& !node.path("draining").asBoolean(false))
			.toList();
	}

	/** Waits until no other job runs, and keeps the next one waiting during the work. */
	int alone(IntSupplier work) {
		DockerPath lease = path("lease").with("holder", UUID.randomUUID().toString());
		Deadline deadline = Deadline.in(LONGEST_WAIT);
		for (boolean isFirst = true; !ask("POST", lease, null).path("acquired").asBoolean(false); isFirst = false) {
			if (deadline.isExpired()) {
				throw new CommandException(ExitStatus.FAILED, "Another backup of the cluster has not ended within "
						+ LONGEST_WAIT.toHours() + " hours: end it on its host");
			}
			if (isFirst) {
				this.command.err().printNow("Waiting for another backup or restore of the cluster …");
			}
			LockSupport.parkNanos(Duration.ofSeconds(2).toNanos());
		}
		try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
			timer.scheduleWithFixedDelay(() -> offer(lease), RENEWAL.toSeconds(), RENEWAL.toSeconds(),
					TimeUnit.SECONDS);
			return work.getAsInt();
		}
		finally {
			offer(lease.with("release", true));
		}
	}

	private void offer(DockerPath lease) {
		try {
			this.command.node().post(lease);
		}
		catch (CommandException ex) {
			// the lease outlasts a restart of the node, and then expires by itself
		}
	}

}
