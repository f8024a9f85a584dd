package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayInputStream;
import java.io.SequenceInputStream;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.routing.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * {@code GET /events}: merges the events of all nodes. If the client asks for the past,
 * it first gets the events that the daemons remember, sorted by time. New events follow
 * as they come, from a stream that all clients with the same filters share.
 */
final class MergedEvents implements Engine {

	/** The most clients that may follow the events through one node. */
	static final int MAX_SUBSCRIBERS = 2000;

	/** The most different filters: each costs a stream from every node. */
	static final int MAX_STREAMS = 100;

	private static final Duration RETRY_DELAY = Duration.ofMillis(500);

	private static final String SINCE = "since";

	private static final String UNTIL = "until";

	private final Cluster cluster;

	private final Locations locations;

	private final ResponseMerger merger;

	private final Clock clock;

	private final Duration retryDelay;

	private final ProjectFilter projects;

	/** Guards the streams. */
	private final ReentrantLock lock = new ReentrantLock();

	private final Map<StreamKey, CountedStream> streams = new HashMap<>();

	private final PermitPool subscribers;

	private final PermitPool filters;

	MergedEvents(Cluster cluster, Locations locations) {
		this(cluster, locations, Clock.systemUTC(), RETRY_DELAY);
	}

	MergedEvents(Cluster cluster, Locations locations, Clock clock, Duration retryDelay) {
		this.cluster = cluster;
		this.locations = locations;
		this.projects = new ProjectFilter(locations, cluster.self());
		this.merger = new ResponseMerger(cluster);
		this.clock = clock;
		this.retryDelay = retryDelay;
		NodeName self = cluster.self();
		this.subscribers = new PermitPool(self, "Too many clients follow the events through " + self, MAX_SUBSCRIBERS,
				200);
		this.filters = new PermitPool(self, "Too many different sets of filters are followed through " + self,
				MAX_STREAMS, 20);
	}

	@Override
	public EngineResponse execute(EngineRequest request) {
		if (request.method().equals("HEAD")) {
			return this.cluster.execute(request);
		}
		Long since;
		Long until;
		try {
			since = DockerEvent.parseTime(request.path().parameter(SINCE));
			until = DockerEvent.parseTime(request.path().parameter(UNTIL));
		}
		catch (NumberFormatException ex) {
			// the daemon reports the error
			return this.cluster.execute(request);
		}
		long now = DockerEvent.now(this.clock);
		boolean hasEnded = until != null && until <= now;
		if ((since == null && until == null) || (since != null && since > now && !hasEnded)) {
			return follow(request, until, Past.NONE);
		}
		Past past = readPast(request, since, until, now);
		List<NodeResponse> errors = past.errors();
		NodeResponse refusal = findRefusal(errors);
		if (refusal != null) {
			return this.merger.failure(List.of(refusal));
		}
		if (!hasEnded) {
			return follow(request, until, past);
		}
		return (!errors.isEmpty() && errors.size() == past.responses().size()) ? this.merger.failure(errors)
				: EngineResponse.of(this.cluster.self(), 200, headers(errors),
						DockerEvent.merge(past.responses(), this.projects.of(request)));
	}

	/** Adds an event about some containers, and returns the callers who got it. */
	Set<Caller> announce(List<String> ids, String action) {
		this.lock.lock();
		try {
			return this.streams.entrySet()
				.stream()
				.filter((open) -> open.getValue().stream().announce(ids, action))
				.map((open) -> open.getKey().caller())
				.collect(Collectors.toSet());
		}
		finally {
			this.lock.unlock();
		}
	}

	private Past readPast(EngineRequest request, @Nullable Long since, @Nullable Long until, long now) {
		// with "until" alone, a daemon sends everything that it remembers
		long begin = (since != null) ? since : 0;
		long end = (until != null) ? Math.min(until, now) : now;
		DockerPath path = withoutTimes(request).with(SINCE, DockerEvent.formatTime(begin))
			.with(UNTIL, DockerEvent.formatTime(end));
		// a client that follows the events gets the past events of a slow daemon later
		boolean hasEnded = until != null && until <= now;
		Deadline deadline = hasEnded ? request.deadline() : Deadline.in(NodeEventStream.START_TIMEOUT);
		return new Past(this.cluster.executeOnAll(EngineRequest.of("GET", path, request.context(), deadline)), begin,
				end);
	}

	private static DockerPath withoutTimes(EngineRequest request) {
		return request.path().without(SINCE).without(UNTIL);
	}

	/** Finds a daemon that rejects the request itself, as all daemons then do. */
	private static @Nullable NodeResponse findRefusal(List<NodeResponse> errors) {
		return errors.stream()
			.filter((error) -> error instanceof NodeResponse.Answered && error.status() < 500)
			.findFirst()
			.orElse(null);
	}

	private static Map<String, List<String>> headers(List<NodeResponse> errors) {
		Map<String, List<String>> headers = new LinkedHashMap<>();
		headers.put("Content-Type", List.of("application/json"));
		ResponseMerger.addIncomplete(headers, ResponseMerger.describe(errors));
		return headers;
	}

	private EngineResponse follow(EngineRequest request, @Nullable Long until, Past past) {
		StreamKey key = new StreamKey(withoutTimes(request), request.caller(), past.missing());
		Locations.ProjectCopy copy = this.projects.of(request);
		EventSubscriber subscriber = new EventSubscriber(this.clock, this.retryDelay, until, past.next(), copy);
		SharedEventStream stream = subscribe(key, past.next(), subscriber);
		boolean follows = false;
		try {
			List<NodeResponse> failures = stream.awaitFailures();
			NodeResponse refusal = findRefusal(failures);
			if (refusal != null) {
				return this.merger.failure(List.of(refusal));
			}
			// the stream keeps waiting for slow daemons
			if (failures.size() >= stream.nodeCount() && !failures.stream().allMatch(NodeResponse::isSlow)) {
				return this.merger.failure(failures);
			}
			EngineResponse response = new EngineResponse(this.cluster.self(), 200, headers(failures),
					new SequenceInputStream(new ByteArrayInputStream(DockerEvent.merge(past.responses(), copy)),
							subscriber),
					subscriber::leave);
			subscriber.whenOver(response::close);
			follows = true;
			return response;
		}
		finally {
			if (!follows) {
				subscriber.leave();
			}
		}
	}

	private SharedEventStream subscribe(StreamKey key, Map<NodeName, Long> since, EventSubscriber subscriber) {
		PermitPool.Permit permit = this.subscribers.acquire(key.caller());
		SharedEventStream stream;
		this.lock.lock();
		try {
			CountedStream known = this.streams.get(key);
			stream = (known != null) ? known.stream() : open(key, since);
			stream.add(subscriber);
		}
		catch (RuntimeException ex) {
			permit.close();
			throw ex;
		}
		finally {
			this.lock.unlock();
		}
		subscriber.whenOver(() -> {
			permit.close();
			unsubscribe(key, stream, subscriber);
		});
		return stream;
	}

	private SharedEventStream open(StreamKey key, Map<NodeName, Long> since) {
		PermitPool.Permit permit = this.filters.acquire(key.caller());
		EngineRequest request = EngineRequest
			.of("GET", key.path(), new RequestContext(key.caller(), RequestId.random()),
					Deadline.in(NodeEventStream.START_TIMEOUT))
			.withStreaming(StreamOptions.ANSWER);
		SharedEventStream stream = new SharedEventStream(this.cluster, this.locations, request, this.clock,
				this.retryDelay);
		stream.start(since);
		this.streams.put(key, new CountedStream(stream, permit));
		return stream;
	}

	private void unsubscribe(StreamKey key, SharedEventStream stream, EventSubscriber subscriber) {
		boolean isLast;
		this.lock.lock();
		try {
			isLast = stream.remove(subscriber);
			if (isLast) {
				Objects.requireNonNull(this.streams.remove(key)).permit().close();
			}
		}
		finally {
			this.lock.unlock();
		}
		if (isLast) {
			stream.close();
		}
	}

	/**
	 * The properties that must be equal for clients to share a stream.
	 *
	 * @param path the path with the filters, without times
	 * @param caller the caller: another one may have other rights
	 * @param missing the nodes that still have to send their past events, each with the
	 * start time
	 */
	private record StreamKey(DockerPath path, Caller caller, Map<NodeName, Long> missing) {
	}

	/** A stream, and its place among the sets of filters. */
	private record CountedStream(SharedEventStream stream, PermitPool.Permit permit) {
	}

	/**
	 * The past events that the daemons remember, from {@code begin} to {@code end}.
	 */
	private record Past(List<NodeResponse> responses, long begin, long end) {

		static final Past NONE = new Past(List.of(), 0, 0);

		List<NodeResponse> errors() {
			return this.responses.stream().filter(NodeResponse::isError).toList();
		}

		/** The nodes that did not send their past events. */
		Map<NodeName, Long> missing() {
			return startOf(errors(), this.begin);
		}

		/** The time at which the new events of each node begin. */
		Map<NodeName, Long> next() {
			Map<NodeName, Long> next = startOf(this.responses, this.end + 1);
			next.putAll(missing());
			return next;
		}

		private static Map<NodeName, Long> startOf(List<NodeResponse> responses, long time) {
			Map<NodeName, Long> start = new HashMap<>();
			for (NodeResponse response : responses) {
				if (response.node() != null) {
					start.put(response.node(), time);
				}
			}
			return start;
		}

	}

}
