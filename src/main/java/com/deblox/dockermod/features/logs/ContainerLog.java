package com.deblox.dockermod.features.logs;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.CancellableRequest;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.StreamedContainer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log of one container for one client: first what is there, and then, if the
 * client follows, the new lines. It resumes when the container starts again, and when its
 * node or its daemon is back.
 */
final class ContainerLog {

	/**
	 * The {@code tail} with which the web UI resumes a log. A daemon scans the whole log
	 * for {@code since}, but only its end for {@code tail}, and the web UI may miss lines
	 * of a flood.
	 */
	private static final int JUST_WRITTEN = 10_000;

	private static final Duration HEAD = Duration.ofSeconds(30);

	private static final Set<String> RUNNING = Set.of("running", "paused");

	private final StreamedContainer container;

	private final LogQuery query;

	private final LogFeed feed;

	private final Source source;

	private final LogPosition position = new LogPosition();

	private final CancellableRequest call;

	/** The log was read to its end a moment ago. */
	private boolean isAtEnd;

	/** The old lines were read to their end. */
	private boolean hasRead;

	/** The failure that the client knows of. */
	private @Nullable ErrorCode told;

	/** The container is gone, so the lines come from the copy that its host has kept. */
	private boolean isKept;

	/**
	 * Whether a replacement may yet start; {@code null} if the client reads no replaced
	 * containers.
	 */
	private @Nullable BooleanSupplier isChanging;

	ContainerLog(StreamedContainer container, LogQuery query, LogFeed feed, Source source) {
		this.container = container;
		this.query = query;
		this.feed = feed;
		this.source = source;
		this.call = new CancellableRequest(source.cluster());
	}

	/** Reads the log of a container that exists. */
	void readPresent(@Nullable BooleanSupplier isChanging) throws InterruptedException {
		this.isChanging = isChanging;
		if (read(false) && this.query.follow()) {
			this.feed.live();
			follow();
		}
	}

	void readKept() throws InterruptedException {
		this.isKept = true;
		read(false);
	}

	private void follow() throws InterruptedException {
		Duration pause = this.source.times().shortest();
		while (!this.call.isClosed()) {
			long begun = System.nanoTime();
			boolean onlyNew = this.hasRead;
			if (!read(onlyNew)) {
				return;
			}
			if (this.hasRead && !onlyNew) {
				continue;
			}
			boolean wasOpen = System.nanoTime() - begun > this.source.times().longest().toNanos();
			pause = wasOpen ? this.source.times().shortest() : pause;
			Thread.sleep(pause);
			awaitStart();
			pause = (pause.compareTo(this.source.times().longest()) < 0) ? pause.multipliedBy(2) : pause;
		}
	}

	/** A daemon ends the log of a container that stops. */
	private void awaitStart() throws InterruptedException {
		String state = this.source.states().apply(this.container);
		boolean hasTold = false;
		for (int checks = 0; !this.call.isClosed() && state != null && !RUNNING.contains(state); checks++) {
			// a restart takes a moment, and so does the news of a change's last start
			checks = awaitsReplacement() ? 0 : checks;
			if (checks >= 2 && !hasTold && !state.equals("restarting")) {
				hasTold = true;
				tell(this.container.name() + " does not run: its log goes on when it starts", state);
			}
			Thread.sleep(this.source.times().shortest());
			state = this.source.states().apply(this.container);
		}
	}

	private boolean awaitsReplacement() {
		return this.query.follow() && this.isChanging != null && this.isChanging.getAsBoolean();
	}

	/** Reads the log to its end. Returns {@code false} if there is no more to come. */
	private boolean read(boolean follow) throws InterruptedException {
		this.position.repeat();
		try (EngineResponse response = this.call.execute(request(follow))) {
			if (response == null) {
				return false;
			}
			if (response.isError()) {
				return refused(NodeResponse.Answered.of(response), follow);
			}
			this.told = null;
			copy(response, follow);
			this.hasRead = true;
			this.isAtEnd = true;
			return true;
		}
		catch (EngineException ex) {
			this.isAtEnd = false;
			return failed(ex.errorCode(), ex.getMessage());
		}
		catch (IOException ex) {
			this.isAtEnd = false;
			return failed(ErrorCode.ENGINE_BROKE_OFF,
					"The log of " + this.container.node() + "/" + this.container.name() + " broke off"
							+ (this.position.isBegun() ? ": nothing of it after " + this.position.time() : ""));
		}
	}

	private EngineRequest request(boolean follow) {
		DockerPath path = this.query.pathOf(this.container, this.position, this.isKept)
			.with("follow", follow ? 1 : null);
		if (this.position.isBegun()) {
			path = path.with("since", this.position.since())
				.with("until", this.query.until())
				.with("tail", (follow && this.isAtEnd && this.feed.isLossy()) ? JUST_WRITTEN : null);
		}
		else {
			path = follow ? path.with("since", this.query.since()) : this.query.addTo(path);
		}
		// a daemon sends the response headers of a followed log together with its first
		// line
		Deadline deadline = follow ? Deadline.untilCallerLeaves() : Deadline.in(HEAD);
		return EngineRequest.of("GET", path, this.source.context(), deadline)
			.withNode(this.container.node())
			.withStreaming(StreamOptions.ANSWER);
	}

	private void copy(EngineResponse response, boolean follow) throws IOException, InterruptedException {
		boolean isWanted = follow || this.query.wantsOld();
		if (this.isKept || this.query.search() != null) {
			new FoundLines(this.container, this.position, this.feed).copy(response.body(), isWanted);
			return;
		}
		LogReader reader = new LogReader(response.body());
		for (LogReader.Line line = reader.next(); line != null && !this.call.isClosed(); line = reader.next()) {
			if (this.position.pass(line.timestamp()) && isWanted) {
				this.feed.put(line.time(),
						new JsonLine().with("time", line.timestamp())
							.with(this.container)
							.with("stream", line.stderr() ? "stderr" : "stdout")
							.with("line", line.text())
							.flag("cut", line.cut())
							.line());
			}
		}
	}

	/**
	 * Handles an error from the daemon, or from the rights check on its node. Returns
	 * whether to try again.
	 */
	private boolean refused(NodeResponse.Answered answer, boolean follow) throws InterruptedException {
		if (this.isKept) {
			// its host has kept nothing
			return false;
		}
		// a daemon answers 409 during a removal
		if (this.isChanging != null && (answer.status() == 404 || answer.status() == 409)) {
			finishRemoved(follow);
			return false;
		}
		if (answer.status() == 404) {
			tell(this.position.isBegun() ? this.container.name() + " was removed" : answer.errorMessage(), "removed");
			return false;
		}
		if (answer.status() != 501) {
			tell(answer.errorMessage(), null);
		}
		// a console has no log, which is no fault in the logs of its project
		else if (!TemporaryName.isOfOneOff(this.container.name())) {
			this.feed.tell(new JsonLine()
				.with("notice", "The log of " + this.container.name() + " is left out: " + answer.errorMessage())
				.with(this.container)
				.with("incomplete", true)
				.line());
		}
		return answer.status() >= 500 && answer.status() != 501;
	}

	/**
	 * Reads the rest. A client may end with its last container, so it learns of the
	 * replacements first.
	 */
	private void finishRemoved(boolean follow) throws InterruptedException {
		this.isKept = true;
		read(follow);
		this.feed.live();
		while (awaitsReplacement()) {
			Thread.sleep(this.source.times().shortest());
		}
		tell(this.container.name() + " was removed", "removed");
	}

	private boolean failed(ErrorCode errorCode, String reason) throws InterruptedException {
		if (!this.call.isClosed() && this.told != errorCode) {
			this.told = errorCode;
			tell(reason, null);
		}
		return errorCode.status() >= 500;
	}

	private void tell(String notice, @Nullable String state) throws InterruptedException {
		JsonLine json = new JsonLine().with("notice", notice).with(this.container);
		this.feed.tell(((state != null) ? json.with("state", state) : json).line());
	}

	/** Cancels the open request. Any thread may call this. */
	void close() {
		this.call.close();
	}

	/**
	 * The source of the logs.
	 *
	 * @param states the state of a container, or {@code null} if it is not known
	 */
	record Source(Engine cluster, Function<StreamedContainer, @Nullable String> states, RequestContext context,
			Times times) {
	}

	/**
	 * The shortest and the longest pause between two attempts to follow a log.
	 */
	record Times(Duration shortest, Duration longest) {

		static final Times USUAL = new Times(Duration.ofMillis(500), Duration.ofSeconds(5));

	}

}
