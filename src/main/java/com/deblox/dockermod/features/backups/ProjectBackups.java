package com.deblox.dockermod.features.backups;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectStore;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes this host the home of a project that a restore brings back, and starts it. Only
 * administrators reach it.
 */
final class ProjectBackups {

	private final NodeName self;

	private final ProjectCatalog catalog;

	private final ProjectStarts starter;

	private final ProjectFiles files;

	private final ProjectStore store;

	ProjectBackups(NodeName self, ProjectCatalog catalog, ProjectStarts starter, ProjectFiles files,
			ProjectStore store) {
		this.self = self;
		this.catalog = catalog;
		this.starter = starter;
		this.files = files;
		this.store = store;
	}

	/** Refuses a project that this host could not start after its restore. */
	void checkStart(SavedProject saved) {
		ProjectId project = here(saved);
		if (!saved.owner().isEmpty()) {
			throw refusal(
					saved.name() + " belongs to " + saved.owner() + ", and must start with the rights of its owner: "
							+ "restore it without --start, and ask the owner to run 'dockermod projects apply "
							+ saved.name() + "'");
		}
		List<String> hosts = this.catalog.hostsOf(saved.name());
		if (!hosts.isEmpty()) {
			throw refusal("a project " + saved.name() + " has containers on " + String.join(", ", hosts)
					+ ": remove them, unregister a host that is gone for good, or restore without --start");
		}
		Set<String> others = this.catalog.otherHomes(project);
		if (!others.isEmpty()) {
			throw refusal(saved.name() + " still has volumes on " + String.join(", ", new TreeSet<>(others))
					+ ", and would start without them on " + this.self
					+ ": to restore it beside them, name that node after the file");
		}
		Map<String, String> files = merge(saved, this.catalog.find(project, others));
		ProjectDraft.check(files);
		this.store.checkRoom(project, saved.layout(), files, List.of());
		this.starter.checkInstalled();
	}

	private static EngineException refusal(String reason) {
		return new EngineException(ErrorCode.CONFLICT, null, "Nothing was restored, because " + reason);
	}

	/**
	 * Makes this host the home of a restored project's files, unless the project still
	 * has a home elsewhere. The files of the backup replace those of the cluster if the
	 * restore starts the project, or if the project has them in its folder.
	 */
	void adopt(SavedProject saved, boolean starts, Consumer<String> warn) {
		ProjectId project = here(saved);
		Set<String> others = this.catalog.otherHomes(project);
		StoredProject stored = this.catalog.find(project, others);
		boolean moves = stored != null && !stored.project().equals(project);
		if (!starts && (!others.isEmpty() || (!moves && saved.layout().hasFilesOnHost()))) {
			return;
		}
		boolean prefersSaved = starts || stored == null || saved.layout().hasFilesOnHost();
		List<String> changed = changed(saved, stored);
		if (!changed.isEmpty()) {
			warn.accept("The last applied files of the project differ from the backup in " + String.join(", ", changed)
					+ (prefersSaved
							? ". It gets those of the backup, and keeps the others as *" + ProjectFiles.REPLACED + "."
							: ". It keeps them. Those of the backup are in its manifest.json."));
		}
		if (stored != null && moves) {
			this.catalog.moveHere(stored.project());
		}
		if (prefersSaved
				&& !this.store.put(project, saved.layout(), merge(saved, stored), RequestContext.ofNode().caller())) {
			warn.accept("The compose files can be lost when all nodes stop, so keep the backup. " + this.self + " "
					+ this.store.failure());
		}
	}

	/** Returns the saved files, and beside them those of the cluster that differ. */
	private static Map<String, String> merge(SavedProject saved, @Nullable StoredProject stored) {
		Map<String, String> files = new LinkedHashMap<>(saved.files());
		if (stored != null) {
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
	 * Runs {@code compose up} for an adopted project, and waits until its services run.
	 * @param images the images of the services in this run, whatever the files say
	 * @param warn gets the warnings of the check, such as of a variable without a value
	 * @throws EngineException if they do not
	 */
	void start(SavedProject saved, Map<String, String> images, RequestContext context, Consumer<String> warn) {
		this.starter.start(here(saved), images, context, warn);
	}

	/**
	 * Starts only some services of an adopted project, and lets the caller work on their
	 * containers. After a failure, the project has no containers.
	 */
	void startOnly(SavedProject saved, Set<String> services, Map<String, String> images, RequestContext context,
			Consumer<List<ContainerSummary>> work) {
		this.starter.startOnly(here(saved), services, images, context, work);
	}

	/** Lets compose read a saved project, with placeholders for some secrets. */
	ObjectNode parse(SavedProject saved, Map<String, Secret> secrets, RequestContext context) {
		return this.starter.parse(here(saved), saved, secrets, context);
	}

	/**
	 * Returns the location for a copy of a project.
	 * @param marker the file by which the files of an earlier copy are known
	 * @throws EngineException if a project of that name has other files
	 */
	ProjectLayout layoutOfCopy(String name, String marker) {
		ProjectId project = new ProjectId(name, "", this.self.value());
		if (this.store.of("")
			.stream()
			.anyMatch((stored) -> stored.project().name().equals(name) && !stored.files().containsKey(marker))) {
			throw refusal("the cluster has the files of a project " + name + ": choose another name for the copy");
		}
		return this.files.layout(project, Map.of()).withoutFiles();
	}

	/** Asks the daemons for the containers of an adopted project. */
	List<ContainerSummary> containersOf(SavedProject saved) {
		return this.catalog.containersOf(here(saved));
	}

	/**
	 * Returns the id that a saved project gets on this host. Checks its names and paths
	 * first, because anybody can have written the manifest.
	 */
	private ProjectId here(SavedProject saved) {
		ProjectDraft.check(saved.files());
		String folder = saved.layout().folder();
		if (!folder.startsWith("/") || !UnixPaths.clean(folder).equals(folder)) {
			throw BadRequests.badRequest("The manifest.json names the folder \"" + BadRequests.shown(folder)
					+ "\" for the project: use a clean, absolute path");
		}
		return new ProjectId(ProjectId.of(saved.name(), RequestContext.ofNode().caller(), this.self.value()).name(),
				saved.owner(), this.self.value());
	}

}
