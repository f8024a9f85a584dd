package com.deblox.dockermod.features.backups.save;

import java.util.stream.Stream;

import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectEntry;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.SourceFinder;

/**
 * Finds the data that a project has lost with a host. An archive without it must not take
 * the place of the last one that has it.
 */
public record LostData(LostParts parts, ProjectDirectory directory) {

	Stream<String> findErrors(SourceFinder.Found found) {
		MoveOrder order = found.order();
		return this.parts.absent()
			.filter((part) -> order.kind().equals(MoveOrder.PROJECT) && part.name().equals(order.name()))
			.map(LostPart::project)
			.distinct()
			.filter((project) -> (order.owner() != null) ? order.owner().equals(project.owner())
					: this.directory.find(project).stream().anyMatch(ProjectEntry::isActive))
			.flatMap((project) -> this.parts.missedBy(project, found.node()))
			.map((part) -> LostParts.explain(part) + ".");
	}

}
