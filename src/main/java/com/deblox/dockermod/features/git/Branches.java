package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeCalls;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Capability;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.problems.Problem;
import com.deblox.dockermod.features.problems.ProblemSource;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Serves the followed branches to clients on any node, and finds their problems. */
public final class Branches implements ProblemSource {

	private static final int MOST = 100;

	private final GitStore store;

	private final ProjectStates states;

	private final Cluster cluster;

	private final Nodes nodes;

	private final Clock clock;

	Branches(GitStore store, ProjectStates states, Cluster cluster, Nodes nodes, Clock clock) {
		this.store = store;
		this.states = states;
		this.cluster = cluster;
		this.nodes = nodes;
		this.clock = clock;
	}

	/** Returns the project that a client would deploy. */
	ProjectName chooseNew(String name, @Nullable String typed, Caller caller) {
		ProjectId.of(name, caller, "");
		return new ProjectName(
				(typed != null) ? ProjectId.readOwner(typed, caller) : this.states.directory().ownerFor(name, caller),
				name);
	}

	/** Prefers the client's own project to the followed one of another owner. */
	ProjectName choose(String name, @Nullable String typed, Caller caller) {
		ProjectName own = chooseNew(name, typed, caller);
		List<String> owners = this.store.all()
			.stream()
			.map((one) -> one.source().project())
			.filter((project) -> project.name().equals(name) && caller.owns(project.owner()))
			.map(ProjectId::owner)
			.toList();
		if (typed != null || owners.isEmpty() || owners.contains(own.owner())
				|| !this.states.directory().withRecords(own).isEmpty()) {
			return own;
		}
		if (owners.size() > 1) {
			throw DataHost.refusal("Several owners have a project " + name + ": " + ProjectName.askForOwner(owners));
		}
		return new ProjectName(owners.getFirst(), name);
	}

	List<Shown> list(Caller caller) {
		return this.store.all()
			.stream()
			.filter((one) -> caller.owns(one.source().project().owner()))
			.map(this::show)
			.toList();
	}

	/**
	 * Connects a project, or changes its connection. The deploy key stays, and so do the
	 * keys of the same server.
	 * @param node the home of a new project
	 */
	Shown connect(ProjectName name, @Nullable String node, JsonNode body, boolean isPreview, RequestContext context) {
		GitSource source = GitSource.read(
				ProjectId.at(name, (node != null) ? this.nodes.get(node).name() : this.nodes.self()), body,
				context.caller());
		GitSource before = this.store.find(name).map(Followed::source).orElse(null);
		if (before == null && this.store.all().size() >= MOST) {
			throw DataHost.refusal(MOST + " projects follow a branch, which is the limit: disconnect one");
		}
		NodeName home = homeOf(source);
		if (node != null && !home.equals(source.project().home())) {
			throw DataHost.refusal("The home of " + name.name() + " is " + home + ": leave out --on, or move it first");
		}
		if (isPreview) {
			return show(new Followed(source, new GitEntry.Mode("", 0, ""), GitCheck.none("")));
		}
		GitAddress server = GitAddress.parse(source.url());
		GitSource.Access fresh = JsonMapper.shared()
			.readValue(
					send(home, DockerPath.of("host", "git", "prepare").with("url", source.url()), context).takeBody(),
					GitSource.Access.class);
		boolean isSameServer = before != null && GitAddress.parse(before.url()).equals(server);
		GitSource.Access old = (before != null && isSameServer) ? before.access() : fresh;
		GitSource.Access trusted = body.path("newHostKey").asBoolean(false) ? fresh : old;
		GitSource.Access given = source.access();
		this.store.connect(source.with(new GitSource.Access(old.key(), old.publicKey(), trusted.hostKeys(),
				trusted.fingerprints(), given.token().isEmpty() ? old.token() : given.token(),
				given.authority().isEmpty() ? old.authority() : given.authority())));
		return show(this.store.get(name));
	}

	/** Returns the output of a check, as lines of JSON. */
	EngineResponse check(ProjectName name, CheckOptions options, RequestContext context) {
		NodeName home = homeOf(this.store.get(name).source());
		if (!options.accept().isEmpty()) {
			this.nodes.get(home.value()).require(Capability.GIT_ACCEPT);
		}
		return send(home, options.addTo(DockerPath.of("host", "git", "check").with("project", name.key())),
				context.privileged());
	}

	private NodeName homeOf(GitSource source) {
		NodeName home = this.states.findHome(source)
			.orElseThrow(() -> DataHost.refusal("The project " + source.project().name()
					+ " has no single home now: if 'dockermod projects' shows it on several hosts, remove it from all but one"));
		if (this.nodes.find(home) == null) {
			throw DataHost.refusal("The home of " + source.project().name() + " is " + home
					+ ", which the cluster does not have: recover that host, or connect again if no commit has ever run");
		}
		return home;
	}

	private EngineResponse send(NodeName home, DockerPath path, RequestContext context) {
		return NodeCalls.send(this.cluster, home,
				EngineRequest.of("POST", path, context, Deadline.whileActive(Duration.ofMinutes(2)))
					.withStreaming(StreamOptions.ANSWER));
	}

	Shown pause(ProjectName name, Caller caller) {
		this.store.pause(this.store.get(name).source(), caller.name());
		return show(this.store.get(name));
	}

	Shown resume(ProjectName name) {
		Followed followed = this.store.get(name);
		if (followed.isPaused()) {
			this.store.pause(followed.source(), "");
		}
		return show(this.store.get(name));
	}

	Shown disconnect(ProjectName name) {
		Shown last = show(this.store.get(name));
		this.store.forget(name);
		return last;
	}

	private Shown show(Followed followed) {
		GitSource source = followed.source();
		GitCheck check = followed.check();
		GitCheck.Attempt last = check.attempt();
		return new Shown(source.project().name(), source.project().owner(), source.by(), source.url(), source.branch(),
				source.path(), source.options(), followed.isPaused(), followed.describe(),
				(check.time() > 0) ? Instant.ofEpochSecond(check.time() / 1000).toString() : null,
				(last != null) ? last.commit() : null,
				(last != null) ? last.state().name().toLowerCase(Locale.ROOT) : null,
				(last != null) ? last.objections() : Map.of(), source.access().publicKey(),
				source.access().fingerprints().lines().toList());
	}

	@Override
	public List<Problem> problems() {
		List<Followed> all = this.store.all();
		Node self = all.isEmpty() ? null : this.nodes.find(this.nodes.self());
		return (self == null) ? List.of()
				: all.stream()
					.flatMap((one) -> one
						.findProblem(this.states.shownHome(one.source()), this.clock.instant(), self.since(),
								(node) -> this.nodes.up().contains(new NodeName(node)))
						.stream())
					.toList();
	}

	/**
	 * A followed branch, as clients read it.
	 *
	 * @param options further options of its deploys
	 * @param summary what has happened last, for people
	 * @param commit the last commit whose deploy has begun
	 * @param state how far that has come
	 * @param objections the lines of each kind, if objections have stopped it
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Shown(String project, String owner, String by, String url, String branch, String path, List<String> options,
			boolean paused, String summary, @Nullable String checked, @Nullable String commit, @Nullable String state,
			Map<String, String> objections, String deployKey, List<String> hostKeys) {
	}

}
