package com.deblox.dockermod.cluster.rejoin;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineFilter;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.deblox.dockermod.cluster.rejoin.MemberView.Peer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks other nodes for their {@link MemberView}, and answers them, without Hazelcast's
 * connections and without the daemon.
 */
public final class MemberViews implements EngineFilter {

	private static final Logger logger = LoggerFactory.getLogger(MemberViews.class);

	/** A dead host costs only this time. */
	private static final Duration CONNECT = Duration.ofSeconds(1);

	private static final Duration TIMEOUT = Duration.ofSeconds(6);

	private final Supplier<MemberView> own;

	private final PeerStreams streams;

	MemberViews(Supplier<MemberView> own, PeerStreams streams) {
		this.own = own;
		this.streams = streams;
	}

	@Override
	public boolean concerns(Operation operation) {
		return operation.name().equals("GET /host/members");
	}

	@Override
	public EngineResponse execute(EngineRequest request, Engine next) {
		MemberView view = own();
		NodeName self = new NodeName(view.self().name());
		if (!request.caller().isAdmin()) {
			throw new EngineException(ErrorCode.FORBIDDEN, self, "Only nodes ask for the members");
		}
		return EngineResponse.json(self, view);
	}

	MemberView own() {
		return this.own.get();
	}

	/**
	 * Asks some members, and then those that have joined them meanwhile.
	 * @param isEnough ends the wait for further answers
	 * @return the own view, and those of the members with which this one can merge
	 */
	List<MemberView> collect(MemberView own, List<Peer> known, Predicate<List<MemberView>> isEnough)
			throws InterruptedException {
		Map<String, MemberView> views = new ConcurrentHashMap<>(Map.of(own.self().address(), own));
		Set<Peer> asked = new HashSet<>();
		Semaphore ended = new Semaphore(0);
		long end = System.nanoTime() + TIMEOUT.toNanos();
		int running = 0;
		while (true) {
			List<MemberView> answers = List.copyOf(views.values());
			if (isEnough.test(answers)) {
				return answers;
			}
			List<Peer> answered = answers.stream().map(MemberView::self).toList();
			for (Peer peer : Stream.concat(known.stream(), answers.stream().flatMap((view) -> view.members().stream()))
				.toList()) {
				if (!peer.address().equals(own.self().address()) && !answered.contains(peer) && asked.add(peer)) {
					running++;
					// after a pause, Hazelcast's busy threads would starve virtual ones
					Thread.ofPlatform().daemon().name("member-view").start(() -> {
						ask(own, peer, views);
						ended.release();
					});
				}
			}
			if (running-- == 0 || !ended.tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
				return answers;
			}
		}
	}

	private void ask(MemberView own, Peer peer, Map<String, MemberView> views) {
		// a firewall can block the port for members alone
		if (!PortProbe.failure(peer.host() + ":" + peer.port(), CONNECT).isEmpty()) {
			return;
		}
		EngineRequest request = EngineRequest
			.of("GET", DockerPath.of("host", "members"), RequestContext.ofNode(), Deadline.in(TIMEOUT))
			.withStreaming(StreamOptions.ANSWER);
		try (EngineResponse response = this.streams.executeAt(new NodeName(peer.name()),
				new InetSocketAddress(peer.host(), peer.streamPort()), request, TIMEOUT, TIMEOUT)) {
			if (!response.isError()) {
				MemberView view = JsonMapper.shared().readValue(response.readBody(), MemberView.class);
				if (own.compatibility().equals(view.compatibility())) {
					views.put(view.self().address(), view);
				}
			}
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("{} did not tell its members: {}", peer.name(), ex.toString());
		}
	}

}
