package com.deblox.dockermod.cli.backups.archives;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Asks which projects are busy, and waits for them. All of them share one time limit. */
public final class BusyWait {

	private static final String CHANGING = "changing";

	private static final String WITH_RUNS = "withRuns";

	private static final Duration LONGEST = Duration.ofMinutes(30);

	private static final Duration POLL = Duration.ofSeconds(2);

	private final Supplier<JsonNode> list;

	private final Predicate<BackupSubject> isComplete;

	private final Consumer<BackupSubject> save;

	private final Function<JsonNode, JsonNode> preview;

	private final Clock clock;

	private final BackupOutput output;

	private final List<BackupSubject> deferred = new ArrayList<>();

	/** Those whose backup would stop containers under a job or a detached task. */
	private final List<BackupSubject> working = new ArrayList<>();

	/** Those whose backup was not complete while they were busy. */
	private final List<BackupSubject> failed = new ArrayList<>();

	BusyWait(Supplier<JsonNode> list, Function<JsonNode, JsonNode> preview, Consumer<BackupSubject> save,
			Predicate<BackupSubject> isComplete, Clock clock, BackupOutput output) {
		this.save = save;
		this.isComplete = isComplete;
		this.list = list;
		this.preview = preview;
		this.clock = clock;
		this.output = output;
	}

	/**
	 * Waits for the runs that a single backup would disturb. After the limit, the node
	 * names them.
	 */
	public static void awaitRuns(Supplier<JsonNode> preview, Clock clock, LinePrinter progress) {
		Instant end = clock.instant().plus(LONGEST);
		List<String> runs = findDisturbed(preview);
		if (!runs.isEmpty()) {
			progress.printNow(describe(runs));
		}
		while (!runs.isEmpty() && clock.instant().isBefore(end)) {
			LockSupport.parkNanos(POLL.toNanos());
			runs = findDisturbed(preview);
		}
	}

	private static List<String> findDisturbed(Supplier<JsonNode> preview) {
		return CliJson.texts(ask(preview), "disturbedRuns");
	}

	private static String describe(List<String> runs) {
		return "The backup waits up to " + LONGEST.toMinutes() + " minutes for the end of " + String.join(" and ", runs)
				+ ", because it stops containers of that project.";
	}

	/**
	 * Saves a subject unless it is busy, and notes whether to return to it. A one-off
	 * command with a client is no reason to wait, because it can be an idle console.
	 */
	void attempt(BackupSubject subject) {
		JsonNode before = subject.isProject() ? ask() : MissingNode.getInstance();
		if (has(before, CHANGING, subject)) {
			this.deferred.add(subject);
			return;
		}
		List<String> runs = has(before, WITH_RUNS, subject) ? findDisturbed(() -> this.preview.apply(subject.toOrder()))
				: List.of();
		if (!runs.isEmpty()) {
			this.output.say(describe(runs));
			this.working.add(subject);
			return;
		}
		this.save.accept(subject);
		if (!this.isComplete.test(subject) && (isBusy(before, subject) || isBusy(ask(), subject))) {
			this.failed.add(subject);
		}
	}

	boolean hasAny() {
		return !this.deferred.isEmpty() || !this.failed.isEmpty() || !this.working.isEmpty();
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
			take(this.working, (one) -> !has(now, WITH_RUNS, one)).forEach(this::attempt);
		}
		// their errors name the change, and their warnings the run
		this.deferred.forEach(this.save);
		this.working.forEach(this.save);
	}

	private static List<BackupSubject> take(List<BackupSubject> from, Predicate<BackupSubject> isFree) {
		List<BackupSubject> free = from.stream().filter(isFree).toList();
		from.removeAll(free);
		return free;
	}

	private JsonNode ask() {
		return ask(this.list);
	}

	private static JsonNode ask(Supplier<JsonNode> question) {
		try {
			return question.get();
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
