package com.deblox.dockermod.frontends.doctor;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.linux.PortProbe;
import com.deblox.dockermod.cluster.discovery.MemberList;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.images.ImageIndex;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.config.TcpIpConfig;
import com.hazelcast.core.HazelcastException;
import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Examines the cluster: every member examines itself at the same time, and this node
 * compares the reports and the clocks. Thread-safe.
 */
public final class ClusterCheck {

	private static final Duration TIMEOUT = Duration.ofSeconds(8);

	static final String EXECUTOR = "dockermod.doctor";

	private static final String DEFAULT_PORT = "5701";

	private static final String NODE_NAME = "dockermod.node";

	/** An examination makes every node connect to every other one. */
	private final Semaphore permits = new Semaphore(2);

	private final NodeName self;

	private final Supplier<List<Node>> nodes;

	private final Supplier<Map<String, List<NodeName>>> outdated;

	/** The findings that need no report of a node. */
	private final Supplier<List<Finding>> otherFindings;

	private final HazelcastInstance hazelcast;

	private final Clock clock;

	ClusterCheck(Nodes nodes, ImageIndex images, Supplier<List<Finding>> otherFindings, HazelcastInstance hazelcast,
			Clock clock) {
		this(nodes.self(), nodes::allKnown, images::outdated, otherFindings, hazelcast, clock);
	}

	ClusterCheck(NodeName self, Supplier<List<Node>> nodes, Supplier<Map<String, List<NodeName>>> outdated,
			Supplier<List<Finding>> otherFindings, HazelcastInstance hazelcast, Clock clock) {
		this.self = self;
		this.nodes = nodes;
		this.outdated = outdated;
		this.otherFindings = otherFindings;
		this.hazelcast = hazelcast;
		this.clock = clock;
	}

	static ExecutorConfig executor() {
		return new ExecutorConfig(EXECUTOR, 2).setQueueCapacity(16).setStatisticsEnabled(false);
	}

	/**
	 * Examines the cluster. Takes up to eight seconds if a member does not answer.
	 * @return the nodes that answered, and the findings
	 */
	public Result examine() {
		ClusterReport report = report();
		List<Examined> nodes = report.answers()
			.stream()
			.map((answer) -> new Examined(answer.report().node(), answer.report().member(), answer.report().version(),
					answer.report().engineId(), answer.ahead().toMillis()))
			.toList();
		List<Finding> all = Stream.concat(Diagnosis.of(report).stream(), this.otherFindings.get().stream()).toList();
		Predicate<Finding> isHint = (finding) -> finding.severity() == Finding.Severity.HINT;
		return new Result(nodes, all.stream().filter(isHint.negate()).map(Finding::json).toList(),
				all.stream().filter(isHint).map(Finding::json).toList());
	}

	ClusterReport report() {
		if (!this.permits.tryAcquire()) {
			throw new EngineException(ErrorCode.BUSY, this.self,
					"This node is examined already: ask again in some seconds");
		}
		try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
			Map<Member, Future<ClusterReport.Answer>> pending = new LinkedHashMap<>();
			for (Member member : this.hazelcast.getCluster().getMembers()) {
				pending.put(member, threads.submit(() -> ask(member)));
			}
			Future<Map<String, String>> missing = threads.submit(() -> missingMembers(this.hazelcast));
			List<ClusterReport.Answer> answers = new ArrayList<>();
			Map<String, String> silent = new TreeMap<>();
			pending.forEach((member, future) -> {
				try {
					answers.add(future.get());
				}
				catch (ExecutionException ex) {
					Throwable cause = (ex.getCause() != null) ? ex.getCause() : ex;
					silent.put(name(member), String.valueOf(cause.getMessage()));
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
			});
			return new ClusterReport(this.self.value(), this.nodes.get(), answers, silent, missing.get(),
					this.outdated.get());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw EngineException.callerLeft(this.self, ex);
		}
		catch (ExecutionException ex) {
			throw new EngineException(ErrorCode.INTERNAL, this.self, "The members cannot be compared", ex);
		}
		finally {
			this.permits.release();
		}
	}

	private ClusterReport.Answer ask(Member member) throws IllegalStateException, InterruptedException {
		Instant before = this.clock.instant();
		long start = System.nanoTime();
		try {
			@Nullable NodeReport nodeReport = this.hazelcast.getExecutorService(EXECUTOR)
				.submitToMember(new NodeReport.Task(), member)
				.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
			if (nodeReport == null) {
				throw new IllegalStateException("it is starting");
			}
			Duration took = Duration.ofNanos(System.nanoTime() - start);
			// the one-way network delay; the two directions may differ
			Duration way = took.minus(nodeReport.busy()).dividedBy(2);
			Instant read = before.plus(nodeReport.busy()).plus(way);
			return new ClusterReport.Answer(nodeReport, Duration.between(read, nodeReport.clock()), way);
		}
		catch (TimeoutException ex) {
			throw new IllegalStateException("no answer within " + TIMEOUT.toSeconds() + " s", ex);
		}
		catch (ExecutionException | RejectedExecutionException | HazelcastException ex) {
			throw new IllegalStateException("it could not be asked: " + ex.getMessage(), ex);
		}
	}

	private static String name(Member member) {
		String name = member.getAttribute(NODE_NAME);
		return (name != null) ? name : member.getAddress().getHost();
	}

	/**
	 * Finds the configured addresses without a member, each with the reason why this node
	 * cannot connect to it. The reason is empty if something listens there.
	 */
	static Map<String, String> missingMembers(HazelcastInstance hazelcast) {
		TcpIpConfig join = hazelcast.getConfig().getAdvancedNetworkConfig().getJoin().getTcpIpConfig();
		Set<String> hosts = hazelcast.getCluster()
			.getMembers()
			.stream()
			.map(Member::getAddress)
			.map((address) -> address.getHost())
			.collect(Collectors.toSet());
		Map<String, String> missing = new TreeMap<>();
		if (join.isEnabled()) {
			for (String member : MemberList.written(join)) {
				String host = member.contains(":") ? member.substring(0, member.lastIndexOf(':')) : member;
				// a range or a name can mean any member
				if (host.matches("[0-9.]+") && !hosts.contains(host)) {
					missing.put(member, member.contains(":") ? member : member + ":" + DEFAULT_PORT);
				}
			}
		}
		return PortProbe.outcomes(missing, PortProbe::failure);
	}

	/**
	 * The result of an examination.
	 *
	 * @param hints apart from the findings, which scripts count
	 */
	public record Result(List<Examined> nodes, List<ObjectNode> findings, List<ObjectNode> hints) {
	}

	/** A node that has answered. */
	public record Examined(String dockerInstance, String member, String version, String engineId,
			long clockAheadMillis) {
	}

}
