package com.deblox.dockermod.cli.backups;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.CommandException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Asks which projects are busy, and waits for them. All of them share one time limit. */
final class BusyWait {

	private static final String CHANGING = "changing";

	private static final Duration LONGEST = Duration.ofMinutes(30);

	private static final Duration POLL = Duration.ofSeconds(2);

	private final Supplier<JsonNode> list;

	private final Predicate<BackupSubject> isComplete;

	private final Consumer<BackupSubject> save;

	private final Clock clock;

	private final BackupOutput output;

	private final List<BackupSubject> deferred = new ArrayList<>();

	/** Those whose backup was not complete while they were busy. */
	private final List<BackupSubject> failed = new ArrayList<>();

	BusyWait(Supplier<JsonNode> list, Consumer<BackupSubject> save, Predicate<BackupSubject> isComplete, Clock clock,
			BackupOutput output) {
		this.save = save;
		this.isComplete = isComplete;
		this.list = list;
		this.clock = clock;
		this.output = output;
	}

	/**
	 * Saves a subject unless it is changing, and notes whether to return to it. A one-off
	 * command is no reason to wait, because it can be an idle console.
	 */
	void attempt(BackupSubject subject) {
		JsonNode before = subject.isProject() ? ask() : MissingNode.getInstance();
		if (has(before, CHANGING, subject)) {
			this.deferred.add(subject);
			return;
		}
		this.save.accept(subject);
		if (!this.isComplete.test(subject) && (isBusy(before, subject) || isBusy(ask(), subject))) {
			this.failed.add(subject);
		}
	}

	boolean hasAny() {
		return !this.deferred.isEmpty() || !this.failed.isEmpty();
	}

	/** Returns to each noted project as soon as it is free. */
	void finish() {
		Instant end = this.clock.instant().plus(LONGEST);
		Stream.concat(this.deferred.stream(), this.failed.stream())
			.forEach((one) -> this.output.say("Waiting for " + one.fullName() + ", which is busy …"));
		while (hasAny() && this.clock.instant().isBefore(end)) {
			LockSupport.parkNanos(POLL.toNanos());
			JsonNode now = ask();
			take(this.failed, (one) -> !isBusy(now, one)).forEach(this.save);
			take(this.deferred, (one) -> !has(now, CHANGING, one)).forEach(this::attempt);
		}
		// their errors name the change
		this.deferred.forEach(this.save);
	}

	private static List<BackupSubject> take(List<BackupSubject> from, Predicate<BackupSubject> isFree) {
		List<BackupSubject> free = from.stream().filter(isFree).toList();
		from.removeAll(free);
		return free;
	}

	private JsonNode ask() {
		try {
			return this.list.get();
		}
		catch (CommandException ex) {
			// the backup itself reports a node that does not answer
			return MissingNode.getInstance();
		}
	}

	private static boolean isBusy(JsonNode list, BackupSubject subject) {
		return has(list, CHANGING, subject) || has(list, "withCommands", subject);
	}

	private static boolean has(JsonNode list, String field, BackupSubject subject) {
		return BackupSubject.allOf(list.path(field)).contains(subject);
	}

}
