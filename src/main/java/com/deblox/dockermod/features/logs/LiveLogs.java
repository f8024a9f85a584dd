package com.deblox.dockermod.features.logs;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.capacity.PermitPool;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.JsonLines;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;

/**
 * Opens the merged logs of containers on any nodes.
 */
final class LiveLogs {

	/** The most containers that one request may name. */
	static final int MOST_OF_REQUEST = ContainerSelection.MOST;

	/**
	 * A node that returns brings old containers, whose whole logs a client with
	 * {@code tail} does not want. This allows for the hosts' clocks.
	 */
	private static final Duration BEFORE_REQUEST = Duration.ofMinutes(1);

	/** Each open log needs about 90 KB. */
	private final PermitPool logs = new PermitPool(null, "This node reads too many logs", 500, 150);

	private final Cluster cluster;

	private final ContainerIndex index;

	private final LogFinder finder;

	private final Successions successions;

	private final Clock clock;

	private final RoleRights rights;

	LiveLogs(Cluster cluster, ContainerIndex index, LogFinder finder, Successions successions, Clock clock,
			RoleRights rights) {
		this.successions = successions;
		this.clock = clock;
		this.cluster = cluster;
		this.index = index;
		this.finder = finder;
		this.rights = rights;
	}

	/**
	 * Starts reading logs.
	 * @param withReplaced whether to add the logs of replaced containers, and to follow
	 * their replacements
	 * @param toWebUi whether the client is the web UI, which may skip lines when there
	 * are too many, and learns in the lines which containers are missing
	 * @param matches receives the ids of the containers that a search has found
	 * @return the lines; the caller closes them
	 * @throws com.deblox.dockermod.base.engine.EngineException if the client has no right
	 * to read logs, or if there is none of the containers
	 */
	JsonLines open(LogSelector selector, LogQuery query, boolean withReplaced, RequestContext context, boolean toWebUi,
			Consumer<List<String>> matches) {
		this.rights.check(EngineRequest.of("GET", DockerPath.of("containers", "any", "logs"), context,
				Deadline.untilCallerLeaves()));
		int named = selector.references().size() + selector.projects().size();
		if ((named == 0) == selector.terms().isBlank() || named > ContainerSelection.MOST) {
			throw BadRequests
				.badRequest("The parameters \"container\" and \"project\" are there " + named + " times: name 1 to "
						+ ContainerSelection.MOST + " containers or projects, or search for them with \"q\" alone");
		}
		boolean followsNew = withReplaced && query.follow();
		// before the search, so that no container falls between the two
		Successions.Starts starts = this.successions
			.subscribe(followsNew ? selector.matcher(context.caller()) : (any) -> false);
		try {
			LogFinder.Result found = this.finder.find(selector, query, withReplaced, context);
			if (!selector.withReferences(List.of()).isEmpty()) {
				matches.accept(Stream.concat(found.present().containers().stream(), found.kept())
					.limit(MOST_OF_REQUEST)
					.map(StreamedContainer::id)
					.toList());
			}
			if (!toWebUi && !found.hasKept()) {
				found.present().checkFound();
			}
			int count = found.present().containers().size() + found.series().size();
			PermitPool.Permit permit = this.logs.acquire(context.caller(), count, Duration.ZERO);
			MergedLogs lines = new MergedLogs(query,
					new ContainerLog.Source(this.cluster, this::stateOf, context, ContainerLog.Times.USUAL), toWebUi,
					count, () -> {
						permit.close();
						starts.close();
					});
			addFound(lines, found, withReplaced);
			if (followsNew) {
				addNew(lines, starts, found.entries(), query.withoutTail(this.clock.instant().minus(BEFORE_REQUEST)),
						context.caller());
			}
			return lines;
		}
		catch (RuntimeException ex) {
			starts.close();
			throw ex;
		}
	}

	private void addFound(MergedLogs lines, LogFinder.Result found, boolean withReplaced) {
		found.present()
			.failures()
			.forEach((failure) -> lines.tell(new JsonLine().with("notice", failure.getMessage())));
		found.gaps().forEach((gap) -> lines.tell(new JsonLine().with("notice", gap).with("incomplete", true)));
		for (StreamedContainer container : found.present().containers()) {
			ContainerEntry entry = this.index.on(container.node(), container.id());
			if (withReplaced) {
				lines.add((entry != null) ? withLastingName(entry) : container,
						() -> entry != null && this.successions.isChanging(entry));
			}
			else {
				lines.add(container, null);
			}
		}
		found.series().forEach((series) -> lines.addKept(series.stream().map(KeptLogs.Found::container).toList()));
	}

	private void addNew(MergedLogs lines, Successions.Starts starts, List<ContainerEntry> present, LogQuery query,
			Caller caller) {
		lines.watch(() -> {
			while (true) {
				ContainerEntry started = starts.next();
				if (LogFinder.hasOwnerOf(present, started)) {
					lines.addStarted(withLastingName(started), query, () -> this.successions.isChanging(started),
							() -> this.logs.acquire(caller));
				}
			}
		});
	}

	private static StreamedContainer withLastingName(ContainerEntry container) {
		return new StreamedContainer(container.node(), TemporaryName.lasting(container.name()), container.id());
	}

	private @Nullable String stateOf(StreamedContainer container) {
		ContainerEntry entry = this.index.on(container.node(), container.id());
		return (entry != null) ? entry.state() : null;
	}

}
