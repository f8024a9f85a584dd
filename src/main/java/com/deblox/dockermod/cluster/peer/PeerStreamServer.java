package com.deblox.dockermod.cluster.peer;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import com.deblox.dockermod.base.bytes.UploadStream;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.HijackedConnection;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.shutdown.ShutdownParticipant;
import com.deblox.dockermod.cluster.transport.SecureConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves streams of this host's engine to other nodes. Each connection carries one
 * request and its response. Two virtual threads copy a stream, one in each direction;
 * either ends the other by closing the connection that it reads.
 */
public final class PeerStreamServer implements ShutdownParticipant {

	private static final Logger logger = LoggerFactory.getLogger(PeerStreamServer.class);

	/** The time in which the other node must read the end of a response. */
	private static final Duration LAST_READ = Duration.ofSeconds(5);

	private static final int SMALL = 4 * 1024;

	private static final int LARGE = 32 * 1024;

	/** Headers of the connection with the daemon. */
	private static final Set<String> OF_THE_CONNECTION = Set.of("connection", "transfer-encoding", "keep-alive");

	private final PeerRequestHandler handler;

	private final Set<EngineResponse> endless = ConcurrentHashMap.newKeySet();

	private final Set<EngineResponse> others = ConcurrentHashMap.newKeySet();

	private volatile boolean stopping;

	public PeerStreamServer(PeerRequestHandler handler) {
		this.handler = handler;
	}

	/** Serves one connection until its response has ended. */
	public void serve(SecureConnection connection) {
		try {
			PeerStreamRequest streamRequest = PeerStreamRequest.read(connection.in());
			if (streamRequest != null) {
				CompletableFuture<EngineResponse> answer = new CompletableFuture<>();
				Thread back = startToAwaitEnd(connection, streamRequest.request(), answer);
				answer.complete(execute(streamRequest));
				serve(connection, streamRequest.request(), answer.join(), back);
			}
		}
		catch (IOException | EngineException ex) {
			// the other node sees the broken connection
			logger.debug("A stream for another node broke off: {}", ex.toString());
		}
	}

	/**
	 * Watches for the other node to disconnect, which it may do before the daemon
	 * answers. Returns {@code null} for an upload or an upgrade, where the end is noticed
	 * later.
	 */
	private static @Nullable Thread startToAwaitEnd(SecureConnection connection, EngineRequest request,
			CompletableFuture<EngineResponse> answer) {
		StreamOptions streaming = request.streaming();
		if (streaming == null || streaming.upload() != null || streaming.upgrade() != null) {
			return null;
		}
		return Thread.ofVirtual().name("stream-in").start(() -> {
			try {
				connection.awaitClose();
			}
			catch (IOException ex) {
				logger.debug("Another node left its stream: {}", ex.toString());
			}
			request.deadline().callerLeft();
			answer.thenAccept(EngineResponse::close);
		});
	}

	private EngineResponse execute(PeerStreamRequest streamRequest) {
		try {
			return this.handler.executeOnDaemon(streamRequest.target(), streamRequest.request());
		}
		catch (EngineException ex) {
			return answer(streamRequest, ex);
		}
		catch (RuntimeException ex) {
			return answer(streamRequest, this.handler.unexpected(streamRequest.request().path().withoutQuery(),
					streamRequest.request().id(), ex));
		}
	}

	private static EngineResponse answer(PeerStreamRequest streamRequest, EngineException ex) {
		return EngineResponse.of(streamRequest.target(), ex.errorCode().status(),
				Map.of(PeerStreamRequest.ERROR_CODE, List.of(ex.errorCode().name())),
				String.valueOf(ex.getMessage()).getBytes(StandardCharsets.UTF_8));
	}

	private void serve(SecureConnection connection, EngineRequest request, EngineResponse answer,
			@Nullable Thread awaitsEnd) throws IOException {
		boolean endless = answer.hijacked() != null || request.isEndless();
		Set<EngineResponse> open = endless ? this.endless : this.others;
		open.add(answer);
		try (answer) {
			if (this.stopping && endless) {
				answer.close();
			}
			connection.out().write(head(answer));
			UploadStream upload = unfinishedUpload(request);
			Thread back = (upload != null || awaitsEnd != null) ? awaitsEnd
					: Thread.ofVirtual().name("stream-in").start(() -> copyIn(connection, answer));
			copyOut(answer.body(), connection.out());
			connection.shutdownOutput();
			// an early close would discard bytes that the other node has not read
			if (back != null) {
				join(back);
			}
			else if (upload != null) {
				upload.awaitEnd(LAST_READ);
			}
		}
		finally {
			open.remove(answer);
		}
	}

	private static byte[] head(EngineResponse answer) {
		StringBuilder head = new StringBuilder(512).append("HTTP/1.1 ").append(answer.status()).append(" \r\n");
		answer.headers().forEach((name, values) -> {
			if (!OF_THE_CONNECTION.contains(name.toLowerCase(Locale.ROOT))) {
				values.forEach((value) -> head.append(name).append(": ").append(value).append("\r\n"));
			}
		});
		return head.append("\r\n").toString().getBytes(StandardCharsets.ISO_8859_1);
	}

	/** An engine may answer before it has read all of an upload. */
	private static @Nullable UploadStream unfinishedUpload(EngineRequest request) {
		StreamOptions streaming = request.streaming();
		return (streaming != null && streaming.upload() instanceof UploadStream upload && !upload.isEnded()) ? upload
				: null;
	}

	private void copyOut(InputStream in, OutputStream out) throws IOException {
		byte[] bytes = new byte[SMALL];
		for (int read = read(in, bytes); read >= 0; read = read(in, bytes)) {
			out.write(bytes, 0, read);
			if (read == SMALL) {
				// most streams are idle, so only busy ones get a large buffer
				bytes = new byte[LARGE];
			}
		}
	}

	/** When this node stops, an endless stream ends as if the engine had ended it. */
	private int read(InputStream in, byte[] bytes) throws IOException {
		try {
			return in.read(bytes);
		}
		catch (IOException ex) {
			if (this.stopping) {
				return -1;
			}
			throw ex;
		}
	}

	/** Copies the other node's bytes to the daemon, and notices when that node leaves. */
	private static void copyIn(SecureConnection connection, EngineResponse answer) {
		try {
			HijackedConnection duplex = answer.hijacked();
			if (duplex != null) {
				copyIn(connection.in(), duplex);
			}
			connection.awaitClose();
		}
		catch (IOException ex) {
			logger.debug("Another node left its stream: {}", ex.toString());
		}
		answer.close();
	}

	private static void copyIn(InputStream in, HijackedConnection duplex) throws IOException {
		byte[] bytes = new byte[SMALL];
		boolean taken = true;
		for (int read = in.read(bytes); read >= 0; read = in.read(bytes)) {
			taken = taken && write(duplex, bytes, read);
			if (read == SMALL) {
				bytes = new byte[LARGE];
			}
		}
		if (taken) {
			duplex.shutdownOutput();
		}
	}

	/** A container that has exited takes no input; its output still has to be read. */
	private static boolean write(HijackedConnection duplex, byte[] bytes, int length) {
		try {
			duplex.output().write(bytes, 0, length);
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static void join(Thread thread) {
		try {
			thread.join(LAST_READ);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Override
	public int runningRequests() {
		return this.others.size();
	}

	@Override
	public void endStreams() {
		this.stopping = true;
		this.endless.forEach((answer) -> Thread.ofVirtual().name("end-stream").start(answer::close));
	}

	@Override
	public int openStreams() {
		return this.endless.size();
	}

}
