package com.deblox.dockermod.features.logs;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPOutputStream;

import com.deblox.dockermod.base.bytes.BulkStream;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.CancellableRequest;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.StreamOptions;

/**
 * Copies the end of a container's log into a file, within limits of time and size. A
 * daemon sends the oldest lines first, but the newest matter most. So an attempt that
 * reaches a limit is followed by one with fewer lines. For one copy.
 */
final class LogCopy {

	private static final int MOST_LINES = 100_000;

	private static final int FEW_LINES = 100;

	private static final int ATTEMPTS = 3;

	private final EngineClient daemon;

	private final DockerPath log;

	private final long mostBytes;

	private final Duration timeOfAttempt;

	/** The lines that the last attempt has read. */
	private int lines;

	LogCopy(EngineClient daemon, String id, long mostBytes, Duration timeOfAttempt) {
		this.daemon = daemon;
		this.log = DockerPath.of("containers", id, "logs").with("stdout", 1).with("stderr", 1).with("timestamps", 1);
		this.mostBytes = mostBytes;
		this.timeOfAttempt = timeOfAttempt;
	}

	/**
	 * Writes the file.
	 * @param now the time that an empty log gets
	 * @throws DaemonError if the daemon refuses
	 */
	KeptLog.Content writeTo(Path file, Instant now) throws IOException {
		int tail = MOST_LINES;
		for (int attempt = 1; attempt < ATTEMPTS; attempt++) {
			try {
				return copy(file, tail, now);
			}
			catch (IOException | EngineException ex) {
				tail = (this.lines > 0) ? Math.ceilDiv(this.lines, 2) : Math.ceilDiv(tail, 10);
			}
		}
		return copy(file, Math.min(tail, FEW_LINES), now);
	}

	private KeptLog.Content copy(Path file, int tail, Instant now) throws IOException {
		Deadline deadline = Deadline.in(this.timeOfAttempt);
		this.lines = 0;
		// the number of lines does not show a cut, because "tail" counts the pieces of
		// long lines
		LogReader.Line oldest;
		try (EngineResponse response = open(this.log, deadline)) {
			oldest = new LogReader(response.body()).next();
		}
		LogReader.Line first;
		String latest = "";
		try (EngineResponse response = open(this.log.with("tail", tail), deadline);
				OutputStream plain = Files.newOutputStream(file);
				OutputStream out = new BufferedOutputStream(new GZIPOutputStream(new BufferedOutputStream(plain)))) {
			LogReader reader = new LogReader(new Tee(response.body(), out));
			first = reader.next();
			for (LogReader.Line line = first; line != null; line = reader.next()) {
				this.lines++;
				latest = (line.timestamp().compareTo(latest) > 0) ? line.timestamp() : latest;
			}
		}
		if (deadline.isExpired()) {
			throw new IOException("Docker has not sent it in time");
		}
		return (first == null) ? KeptLog.Content.none(now.toEpochMilli(), "")
				: new KeptLog.Content(this.lines, Files.size(file), first.time().toEpochMilli(),
						LogReader.Line.timeOf(latest).toEpochMilli() + 1, (oldest == null || first.equals(oldest)) ? ""
								: "its host has kept only the last " + this.lines + " lines");
	}

	/**
	 * The deadline of a streamed request ends with the head of its response, so a timer
	 * closes the body.
	 */
	private EngineResponse open(DockerPath path, Deadline deadline) {
		CancellableRequest call = new CancellableRequest(this.daemon.engine());
		EngineResponse response = EngineClient
			.of((request) -> Objects.requireNonNull(call.execute(request)), this.daemon.context(), () -> deadline)
			.stream("GET", path, null, StreamOptions.ANSWER);
		CompletableFuture
			.delayedExecutor(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS, Thread::startVirtualThread)
			.execute(call::close);
		return response;
	}

	/** Writes what is read, up to the limit. */
	private final class Tee extends BulkStream {

		private final InputStream in;

		private final OutputStream out;

		private long size;

		Tee(InputStream in, OutputStream out) {
			this.in = in;
			this.out = out;
		}

		@Override
		public int read(byte[] bytes, int offset, int length) throws IOException {
			int read = this.in.read(bytes, offset, length);
			if (read > 0) {
				this.size += read;
				if (this.size > LogCopy.this.mostBytes) {
					throw new IOException("its last lines are too long");
				}
				this.out.write(bytes, offset, read);
			}
			return read;
		}

	}

}
