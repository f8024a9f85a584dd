package com.deblox.dockermod.features.backups.restore;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.backups.plan.RestoreRefusals;
import com.deblox.dockermod.features.backups.save.SavedProjectReader;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Makes this host the home of a project that a restore brings back, and starts it. Only
 * administrators reach it.
 */
public record ProjectAdoption(NodeName self, ProjectCatalog catalog, ProjectDirectory directory, ProjectStarts starter,
		ProjectFiles files, ProjectStore store, SavedProjectReader reader) {

	/**
	 * Finds the home that a project has now.
	 * @param replaces whether its stored files count, too, beside which its folders can
	 * be
	 */
	Optional<NodeName> findHome(SavedProject saved, boolean replaces) {
		List<String> homes = this.catalog.homesOf(saved.name(), saved.owner());
		return homes.isEmpty() ? this.catalog.findAll(new ProjectName(saved.owner(), saved.name()))
			.filter((stored) -> replaces)
			.map((stored) -> stored.project().home())
			.findFirst() : Optional.of(new NodeName(homes.getFirst())).filter((home) -> homes.size() == 1);
	}

	/** Refuses to give a project a second home, or to replace its containers unasked. */
	void checkHome(SavedProject saved, boolean replaces) {
		List<String> homes = this.catalog.homesOf(this.reader.idOf(saved).name(), saved.owner());
		if (!homes.isEmpty() && !homes.contains(this.self.value())) {
			throw RestoreRefusals.because(saved.name() + " still has containers, volumes or networks on "
					+ String.join(", ", homes)
					+ ": name that node after the file. If its host is gone for good, run 'dockermod nodes unregister "
					+ homes.getFirst() + "'");
		}
		if (!replaces && !containersOf(saved).isEmpty()) {
			throw RestoreRefusals.because("the project " + saved.name()
					+ " has containers: add --replace, which sets their data aside, or try the backup beside them with --as NAME");
		}
	}

	/**
	 * Returns the files to deploy. Where the restore does not write the project's folder,
	 * the host's texts count.
	 */
	SavedProject toDeploy(SavedProject saved, RestoreRun run) {
		ProjectLayout layout = saved.layout();
		Map<String, String> texts = run.options().replaces() ? new LinkedHashMap<>(saved.files())
				: merge(saved, findStored(saved), run.report()::warn);
		if (!layout.hasFilesOnHost() || !saved.owner().isEmpty()) {
			return new SavedProject(saved.name(), saved.owner(), layout.withoutFiles(), texts);
		}
		this.files
			.readOnHost(layout.folder(),
					saved.files()
						.keySet()
						.stream()
						.filter((name) -> UnixPaths.isIn(saved.pathOf(name), run.options().leave()))
						.toList(),
					run.context())
			.forEach((name, text) -> texts.compute(name,
					(same, old) -> text.equals(ProjectTree.UNREADABLE) ? null : text));
		boolean hasFolder = this.files.findMissing(layout.folder(), layout.composeFiles(), run.context())
			.stream()
			.allMatch((name) -> UnixPaths.isIn(saved.pathOf(name), run.request().folders()));
		return new SavedProject(saved.name(), "", hasFolder ? layout : layout.withoutFiles(), texts);
	}

	ProjectStarts.Preview preview(SavedProject saved, @Nullable String original, RequestContext context) {
		this.store.checkRoom(this.reader.idOf(saved), saved.layout(), saved.files(), List.of());
		return this.starter.preview(this.reader.idOf(saved), saved, original, context);
	}

	ProjectStarts.Outcome restore(SavedProject saved, Map<String, String> images, DeployData data,
			Consumer<JsonNode> progress, RequestContext context) {
		return this.starter.restore(this.reader.idOf(saved), saved, images, data, progress, context);
	}

	private @Nullable StoredProject findStored(SavedProject saved) {
		Set<String> others = new HashSet<>(this.catalog.homesOf(saved.name(), saved.owner()));
		others.remove(this.self.value());
		return this.catalog.find(this.reader.idOf(saved), others);
	}

	/**
	 * Takes over the stored files and the history of a former home, and returns whether
	 * there was one.
	 */
	boolean moveHere(SavedProject saved) {
		StoredProject stored = findStored(saved);
		if (stored == null || stored.project().equals(this.reader.idOf(saved))) {
			return false;
		}
		this.catalog.moveHere(stored.project());
		return true;
	}

	/**
	 * Makes this host the home of the files of a project that does not start, unless it
	 * has one elsewhere. The files of the backup replace those of the cluster only if the
	 * project has them in its folder.
	 */
	void adopt(SavedProject saved, Consumer<String> warn) {
		if (!Set.of(this.self).containsAll(this.directory.homesOfData(this.reader.idOf(saved).projectName()))
				|| (!moveHere(saved) && saved.layout().hasFilesOnHost())) {
			return;
		}
		StoredProject stored = findStored(saved);
		if (stored != null && !saved.layout().hasFilesOnHost()) {
			reportChanges(saved, stored, "It keeps them. Those of the backup are in its manifest.json.", warn);
		}
		else {
			this.store.put(this.reader.idOf(saved), saved.layout(), merge(saved, stored, warn),
					RequestContext.ofNode().caller());
			this.store.findFailure("The compose files can be lost when all nodes stop, so keep the backup.")
				.ifPresent(warn);
		}
	}

	private static void reportChanges(SavedProject saved, StoredProject stored, String result, Consumer<String> warn) {
		List<String> changed = changed(saved, stored);
		if (!changed.isEmpty()) {
			warn.accept("The last applied files of the project differ from the backup in " + String.join(", ", changed)
					+ ". " + result);
		}
	}

	/** Returns the saved files, and beside them those of the cluster that differ. */
	private static Map<String, String> merge(SavedProject saved, @Nullable StoredProject stored,
			Consumer<String> warn) {
		Map<String, String> files = new LinkedHashMap<>(saved.files());
		if (stored != null) {
			reportChanges(saved, stored,
					"It gets those of the backup, and keeps the others as *" + ProjectFiles.REPLACED + ".", warn);
			changed(saved, stored)
				.forEach((name) -> files.put(name.endsWith(ProjectFiles.REPLACED) ? name : name + ProjectFiles.REPLACED,
						stored.files().get(name)));
		}
		return files;
	}

	private static List<String> changed(SavedProject saved, @Nullable StoredProject stored) {
		return (stored == null) ? List.of()
				: stored.files()
					.entrySet()
					.stream()
					.filter((file) -> !file.getValue().equals(saved.files().get(file.getKey())))
					.map(Map.Entry::getKey)
					.sorted()
					.toList();
	}

	/**
	 * Returns the location for a copy of a project.
	 * @param marker the file by which the files of an earlier copy are known
	 * @throws EngineException if a project of that name has other files
	 */
	ProjectLayout layoutOfCopy(String name, String owner, String marker) {
		ProjectId project = new ProjectId(name, owner, this.self.value());
		if (this.catalog.findAll(project.projectName()).anyMatch((stored) -> !stored.files().containsKey(marker))) {
			throw RestoreRefusals
				.because("the cluster has the files of a project " + name + ": choose another name for the copy");
		}
		return this.files.layout(project, Map.of()).withoutFiles();
	}

	/** Asks the daemons for the containers of an adopted project. */
	List<ContainerSummary> containersOf(SavedProject saved) {
		return this.catalog.containersOf(this.reader.idOf(saved));
	}

}
