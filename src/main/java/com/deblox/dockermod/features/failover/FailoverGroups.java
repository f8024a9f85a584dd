package com.deblox.dockermod.features.failover;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.core.projects.Project;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Finds the containers that must fail over to the same host, because they reach each
 * other through a network that does not span hosts, or belong to one compose project and
 * have no network that spans hosts.
 */
final class FailoverGroups {

	private FailoverGroups() {
	}

	/**
	 * Splits the containers of a host into groups. In each group, the oldest one comes
	 * first.
	 */
	static List<List<CopyRecord>> of(Collection<CopyRecord> copies) {
		List<List<CopyRecord>> groups = new ArrayList<>();
		for (CopyRecord copy : copies) {
			List<CopyRecord> joined = new ArrayList<>(List.of(copy));
			groups
				.removeIf((group) -> group.stream().anyMatch((other) -> areTied(copy, other)) && joined.addAll(group));
			joined.sort(Comparator.comparingLong(CopyRecord::born));
			groups.add(joined);
		}
		return groups;
	}

	/** Sorts copies so that each comes after those that it depends on. */
	static List<CopyRecord> inStartOrder(List<CopyRecord> copies) {
		IdentityHashMap<CopyRecord, ContainerDetails> views = new IdentityHashMap<>();
		copies.forEach((copy) -> views.put(copy,
				new ContainerDetails(JsonNodeFactory.instance.objectNode()
					.put("Name", copy.name())
					.set("Config", PortableSpec.of(copy).spec()))));
		return Project
			.inLevels(copies,
					(one, other) -> Project.follows(Objects.requireNonNull(views.get(one)),
							Objects.requireNonNull(views.get(other))))
			.stream()
			.flatMap(List::stream)
			.toList();
	}

	static boolean areTied(CopyRecord one, CopyRecord other) {
		CopyRecord.Summary first = one.summary();
		CopyRecord.Summary second = other.summary();
		return !Collections.disjoint(first.bridges(), second.bridges()) || (!first.spansHosts() && !second.spansHosts()
				&& !first.project().isEmpty() && first.project().equals(second.project()));
	}

}
