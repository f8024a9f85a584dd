package com.deblox.dockermod.features.backups.restore;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.plan.HostPart;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.save.ExpectedData;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.projectfiles.SavedProject;

/**
 * Describes a project as it is before a restore, so that a restore of the former data
 * brings it back.
 */
public record FormerManifest(DataHosts hosts, ProjectCatalog catalog, ExpectedData expected, BackupImages images) {

	/** Returns the manifest, which is empty if the plan sets nothing aside. */
	BackupManifest describe(RestoreRun run, SavedProject project, RestorePlan plan, List<ContainerSummary> current) {
		if (plan.parts().stream().allMatch((part) -> part.replaced().isEmpty())) {
			return BackupManifest.empty();
		}
		BackupManifest manifest = run.manifest().forFormerData();
		SavedProject files = Objects.requireNonNullElse(this.catalog.filesOf(project.name(), project.owner()), project);
		List<ContainerDetails> inspected = current.stream()
			.map((row) -> this.hosts.open(ProjectCatalog.nodeOf(row), RequestContext.ofNode())
				.client()
				.inspect(row.id()))
			.toList();
		manifest.setProject(files);
		manifest.addDrift(this.expected.findDrift(new ProjectId(project.name(), project.owner(), run.home().value()),
				files, inspected.stream(), run.context()));
		manifest.addContainers(this.images.describe(inspected));
		manifest.addContainers(run.request()
			.containers()
			.stream()
			.filter((one) -> current.stream().noneMatch(one::hasPlaceOf))
			.map(SavedContainer::absent)
			.toList());
		for (HostPart part : plan.parts()) {
			part.replaced()
				.stream()
				.flatMap((name) -> Stream.ofNullable(plan.specs().get(name)))
				.forEach(manifest::addVolume);
			manifest.addFolders(part.replacedPaths());
			part.left().forEach(manifest::addLeftOut);
		}
		return manifest;
	}

}
