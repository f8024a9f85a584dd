package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.RecordsHome;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.ProjectChanges;
import com.deblox.dockermod.features.failover.Failovers;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.problems.Announcements;
import com.deblox.dockermod.features.problems.ContainerFailures;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.json.JsonMapper;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.mock;

/** A project that follows a branch on three nodes, with a helper that only answers. */
abstract class AbstractFollowingTests {

	static final ProjectId SHOP = new ProjectId("shop", "", "a");

	final ProjectScene scene = new ProjectScene();

	final MemoryMap<GitEntry> entries = new MemoryMap<>();

	final Clock clock = mock();

	final GitStore store = new GitStore(this.entries.map, this.clock);

	final ProjectCatalog catalog = mock();

	final ContainerFailures failures = mock();

	final Holds holds = mock();

	final Failovers failovers = mock();

	final LostParts losses = mock();

	final ProjectStates states = new ProjectStates(this.scene.directory,
			new RecordsHome(this.scene.directory, this.scene, this.scene.index, this.losses, this.scene.nodes),
			this.catalog, this.failures, this.holds, this.failovers);

	final Precedence precedence = new Precedence(this.store, this.states, this.losses);

	final GitHelper helper = mock();

	final GitHelpers helpers = mock();

	final Announcements announcements = mock();

	final List<String> deployed = new ArrayList<>();

	final List<String> said = new ArrayList<>();

	Instant now = Instant.parse("2026-01-01T00:00:00Z");

	String head = "c1";

	String digest = "d1";

	boolean isReachable = true;

	List<String> objected = List.of();

	BooleanSupplier build = () -> true;

	@BeforeEach
	void connect() {
		this.entries.clock = this.clock;
		given(this.clock.instant()).will((call) -> this.now);
		given(this.clock.millis()).will((call) -> this.now.toEpochMilli());
		given(this.helpers.shared()).willReturn(this.helper);
		willAnswer((call) -> {
			call.<Consumer<GitHelper>>getArgument(1).accept(this.helper);
			return null;
		}).given(this.helpers).withNew(any(), any());
		given(this.helper.head(any())).will((call) -> {
			if (!this.isReachable) {
				throw DataHost.refusal("Permission denied");
			}
			return this.head;
		});
		given(this.helper.fetch(any())).will((call) -> this.head);
		given(this.helper.examine(any())).will((call) -> this.digest);
		given(this.helper.deploy(any(), any(), any())).will((call) -> deploy(call.getArgument(1), call.getArgument(2)));
		given(this.catalog.homesOf("shop", ""))
			.will((call) -> this.scene.directory.homesOf(SHOP.projectName()).stream().map(NodeName::value).toList());
		this.scene.deployTask(SHOP);
		this.scene.container("web", SHOP, "a");
		setReplica("running");
		this.store.connect(GitSource.read(SHOP,
				JsonMapper.shared().readTree("{\"url\": \"git@host:shop\", \"path\": \"app\", \"announce\": true}"),
				Caller.TOKEN));
		round("a");
	}

	private boolean deploy(List<String> accepted, Consumer<String> output) {
		String commit = this.head;
		if (!accepted.containsAll(this.objected)) {
			this.objected.forEach((kind) -> output.accept(MatchedPhrases.OBJECTION + kind + ": It is " + commit + "."));
			return false;
		}
		if (!this.build.getAsBoolean()) {
			output.accept("no such file");
			return false;
		}
		this.precedence.begins(
				new ProjectChanges.Change(SHOP, ProjectChanges.Kind.DEPLOY, GitSource.callerOf(""), "git", commit),
				output);
		return this.deployed.add(commit);
	}

	void setReplica(String state) {
		given(this.catalog.indexed(any())).willReturn(state.isEmpty() ? List.of()
				: List.of(new ContainerEntry("1", SHOP.home(), List.of("web"), "", state, Map.of(), 1, List.of())));
	}

	void push(String commit) {
		this.head = commit;
		this.digest = "of " + commit;
	}

	void byHand(ProjectChanges.Kind kind) {
		this.precedence.begins(new ProjectChanges.Change(SHOP, kind, Caller.TOKEN, "ann", this.head), this.said::add);
	}

	private Nodes nodesOn(String self) {
		Node node = mock();
		given(node.isTracked()).willReturn(true);
		given(node.since()).willReturn(Instant.EPOCH);
		Nodes nodes = mock();
		given(nodes.self()).willReturn(new NodeName(self));
		given(nodes.find(any())).willReturn(node);
		return nodes;
	}

	/** Each one is new, as after a restart. */
	CheckTrigger on(String self) {
		return new CheckTrigger(this.store, this.states,
				new Checker(this.store, this.states, this.helpers, this.announcements, new NodeName(self), this.clock),
				this.helpers, nodesOn(self), this.clock, Runnable::run);
	}

	void round(String... nodes) {
		this.now = this.now.plusSeconds(60);
		Stream.of(nodes).forEach((node) -> on(node).startDue());
	}

	Branches branches() {
		return new Branches(this.store, this.states, mock(), nodesOn("b"), this.clock);
	}

	List<String> problems() {
		return branches().problems().stream().map((one) -> one.reason() + " | " + one.output()).toList();
	}

	String summary() {
		return this.store.get(SHOP.projectName()).describe();
	}

}
