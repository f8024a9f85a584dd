package com.deblox.dockermod.base.docker;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpException;

/**
 * Sends streamed requests, each on a connection of its own, which ends with the answer.
 * The request's deadline applies until the headers of the answer have arrived. After
 * that, the caller ends the answer by closing it.
 */
public final class StreamTransport {

	private final ScheduledExecutorService watch;

	/**
	 * Creates a transport whose scheduler closes the connections whose deadline has
	 * passed.
	 */
	public StreamTransport(ScheduledExecutorService watch) {
		this.watch = watch;
	}

	/**
	 * Sends a request.
	 * @param node the engine's node, for error messages
	 * @param target the request's target, encoded
	 * @param request the request, of which the method, the body and
	 * {@link EngineRequest#streaming()} are sent
	 * @param release runs when the answer is closed, or if there is none
	 * @return the answer; the caller closes it
	 * @throws UnsentException if the connection could not be opened
	 * @throws IOException if the connection broke before the headers of the answer
	 * @throws EngineException if the headers did not arrive in time
	 */
	public EngineResponse send(NodeName node, Dialer dialer, String target, Map<String, List<String>> headers,
			EngineRequest request, Runnable release) throws IOException {
		boolean answered = false;
		StreamedExchange exchange = null;
		try {
			exchange = new StreamedExchange(dial(dialer));
			StreamedExchange sent = exchange;
			ClassicHttpResponse head = head(node, sent, target, headers, request);
			EngineResponse response = new EngineResponse(node, head.getCode(), headersOf(head),
					sent.body(head, request.method()), () -> {
						sent.close();
						release.run();
					}, sent.hijacked(head));
			answered = true;
			return response;
		}
		finally {
			if (!answered) {
				if (exchange != null) {
					exchange.close();
				}
				release.run();
			}
		}
	}

	private static Connection dial(Dialer dialer) throws UnsentException {
		try {
			return dialer.dial();
		}
		catch (IOException ex) {
			throw new UnsentException(ex);
		}
	}

	private ClassicHttpResponse head(NodeName node, StreamedExchange exchange, String target,
			Map<String, List<String>> headers, EngineRequest request) throws IOException {
		Deadline deadline = request.deadline();
		Duration time = deadline.remaining();
		long checks = DeadlineStream.millisBetweenChecks(deadline);
		ScheduledFuture<?> end = this.watch.scheduleWithFixedDelay(() -> {
			if (deadline.isExpired()) {
				exchange.close();
			}
		}, checks, checks, TimeUnit.MILLISECONDS);
		try {
			exchange.send(target, headers, request);
			return exchange.head();
		}
		catch (HttpException ex) {
			throw new IOException("The answer is not HTTP: " + ex.getMessage(), ex);
		}
		catch (IOException ex) {
			if (deadline.isExpired()) {
				throw EngineException.timeout(node, time, request.id());
			}
			throw ex;
		}
		finally {
			end.cancel(false);
		}
	}

	private static Map<String, List<String>> headersOf(ClassicHttpResponse head) {
		Map<String, List<String>> headers = new LinkedHashMap<>();
		for (Header header : head.getHeaders()) {
			headers.computeIfAbsent(header.getName(), (name) -> new ArrayList<>(1)).add(header.getValue());
		}
		return headers;
	}

	/**
	 * The connection could not be opened, so the request was not sent.
	 */
	public static final class UnsentException extends IOException {

		UnsentException(IOException cause) {
			super(cause.getMessage(), cause);
		}

	}

}
