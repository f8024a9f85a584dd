package com.deblox.dockermod.features.logs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.streams.ContainerFinder;
import com.deblox.dockermod.core.streams.ContainerSelection;
import com.deblox.dockermod.core.streams.StreamedContainer;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Finds the logs that a client selects: those of present containers, and the kept ones.
 */
record LogFinder(ContainerFinder finder, ContainerIndex index, KeptLogs keptLogs) {

	/** The most kept logs that one request reads at the same time. */
	private static final int MOST_SERIES = 50;

	/**
	 * Finds logs.
	 * @param withReplaced whether to add kept logs: all for a query that looks back, and
	 * else those of the names that no container has now
	 */
	Result find(LogSelector selector, LogQuery query, boolean withReplaced, RequestContext context) {
		ContainerSelection named = this.finder.find(selector.references(), context);
		ContainerSelection matched = (selector.projects().isEmpty() && selector.terms().isBlank())
				? new ContainerSelection(List.of(), List.of())
				: this.finder.select(selector.withReferences(List.of()).matcher(context.caller()), context);
		List<StreamedContainer> containers = Stream.concat(named.containers().stream(), matched.containers().stream())
			.distinct()
			.toList();
		List<ContainerEntry> present = containers.stream()
			.flatMap((one) -> Stream.ofNullable(this.index.on(one.node(), one.id())))
			.toList();
		LogSelector past = query.looksBack() ? selector.withoutIdsOf(present) : selector.withoutMatchesOf(present);
		List<String> gaps = new ArrayList<>();
		List<KeptLogs.Found> kept = (withReplaced && !past.isEmpty()) ? findKept(past, present, context, gaps)
				: List.of();
		List<ContainerEntry> removed = kept.stream().map(KeptLogs.Found::entry).toList();
		LogSelector unknown = selector.withoutMatchesOf(present).withoutMatchesOf(removed);
		if (!unknown.terms().isBlank() && containers.isEmpty()) {
			throw ContainerFinder.noMatch(unknown.terms());
		}
		List<EngineException> failures = new ArrayList<>(matched.failures());
		failures.addAll((kept.isEmpty() || named.failures().isEmpty()) ? named.failures()
				: this.finder.find(unknown.references(), context).failures());
		if (matched.failures().isEmpty()) {
			unknown.projects()
				.forEach((project) -> failures.add(new EngineException(ErrorCode.NOT_FOUND, null,
						"No such " + (project.contains("/") ? "service: " : "project: ") + BadRequests.shown(project)
								+ ". 'dockermod ps --all' lists the containers")));
		}
		return new Result(new ContainerSelection(containers, failures), present, !kept.isEmpty(),
				arrange(kept, query, gaps), gaps);
	}

	private List<KeptLogs.Found> findKept(LogSelector selector, List<ContainerEntry> present, RequestContext context,
			List<String> gaps) {
		KeptLogs.Listing listing = this.keptLogs.list(selector, context);
		listing.failures()
			.forEach(
					(failure) -> gaps.add("The logs of replaced containers can be missing: " + failure.errorMessage()));
		// a container stays if its removal fails after the copy
		return listing.logs()
			.stream()
			.filter((found) -> present.stream().noneMatch((one) -> one.id().equals(found.log().id())))
			.filter((found) -> hasOwnerOf(present, found.entry()))
			.toList();
	}

	/** A name that is in use does not mean what another owner has once called so. */
	static boolean hasOwnerOf(List<ContainerEntry> present, ContainerEntry other) {
		List<ContainerEntry> namesakes = present.stream().filter((one) -> titleOf(one).equals(titleOf(other))).toList();
		return namesakes.isEmpty() || namesakes.stream().anyMatch((one) -> Objects.equals(one.owner(), other.owner()));
	}

	private static String titleOf(ContainerEntry container) {
		String project = container.labels().get(Labels.PROJECT);
		return (project != null) ? project : "/" + TemporaryName.lasting(container.name());
	}

	/**
	 * Puts logs that follow each other in time into one series, which needs only one
	 * reader.
	 */
	private static List<List<KeptLogs.Found>> arrange(List<KeptLogs.Found> logs, LogQuery query, List<String> gaps) {
		List<List<KeptLogs.Found>> series = new ArrayList<>();
		int leftOut = 0;
		for (KeptLogs.Found found : logs.stream()
			.sorted(Comparator.comparingLong((one) -> one.log().content().first()))
			.toList()) {
			KeptLog.Content content = found.log().content();
			if (query.wantsLossOf(content)) {
				gaps.add(found.log().describeLoss(found.node()));
			}
			if (query.wantsLinesOf(content)) {
				Optional<List<KeptLogs.Found>> ended = series.stream()
					.filter((one) -> one.getLast().log().content().last() <= content.first())
					.findFirst();
				if (ended.isPresent()) {
					ended.get().add(found);
				}
				else if (series.size() < MOST_SERIES) {
					series.add(new ArrayList<>(List.of(found)));
				}
				else {
					leftOut++;
				}
			}
		}
		if (leftOut > 0) {
			gaps.add("The logs of " + leftOut + " replaced containers are left out, because more than " + MOST_SERIES
					+ " ran at the same time: select fewer");
		}
		return series;
	}

	/**
	 * The logs for one request.
	 *
	 * @param entries the present containers as the index has them
	 * @param hasKept whether a kept log matches, even one without lines in the wanted
	 * time
	 * @param series the kept logs to read
	 * @param gaps what is missing of the kept logs, in sentences
	 */
	record Result(ContainerSelection present, List<ContainerEntry> entries, boolean hasKept,
			List<List<KeptLogs.Found>> series, List<String> gaps) {

		Stream<StreamedContainer> kept() {
			return this.series.stream().flatMap(List::stream).map(KeptLogs.Found::container);
		}

	}

}
