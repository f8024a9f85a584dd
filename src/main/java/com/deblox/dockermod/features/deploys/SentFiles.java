package com.deblox.dockermod.features.deploys;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ModelDigest;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Compares the files of a deploy with those in the folder on the host. The client has not
 * seen the host's files, so a deploy may replace only the texts that the cluster has put
 * there.
 *
 * @param files the files of the deploy
 * @param onHost the texts that the folder on the host has under their names, and under
 * the stored ones
 * @param stored the files that the cluster has last saved
 * @param isSameFolder whether the client works in that very folder
 * @param ofFolder what the search for the folder and its settings has found
 * @param request the options of the request, also those that are not stored, or
 * {@code null} for a rollback
 */
record SentFiles(Map<String, String> files, Map<String, String> onHost, Map<String, String> stored,
		boolean isSameFolder, Findings ofFolder, @Nullable JsonNode request) {

	/**
	 * Returns the files whose new text the host does not get, because a service keeps its
	 * data in them, or because the client has read them there, through a link that the
	 * node does not follow.
	 */
	Set<String> left(ComposeModel model) {
		Set<String> left = new HashSet<>(inMounts(model));
		newer(model).forEach(left::add);
		this.files.keySet()
			.stream()
			.filter((name) -> this.onHost.containsKey(name)
					&& (model.mayWrite(name)
							|| (this.isSameFolder && ProjectFiles.UNREADABLE.equals(this.onHost.get(name))))
					&& (this.isSameFolder || Objects.equals(this.files.get(name), this.stored.get(name))))
			.forEach(left::add);
		return left;
	}

	/**
	 * Returns the texts that {@link FolderMounts} writes: the new mounted ones, and those
	 * that replace a snapshot's file or one that is no text.
	 */
	Set<String> inMounts(ComposeModel model) {
		DeployOptions before = DeployOptions.of(this.stored);
		return mounted(model)
			.filter((name) -> !this.isSameFolder
					&& (!this.onHost.containsKey(name) || this.onHost.get(name).contains(ProjectFiles.UNREADABLE)
							|| (before.isInSnapshot(name) && !this.stored.containsKey(name))))
			.collect(Collectors.toSet());
	}

	/**
	 * Returns the mounted files that a rollback need not change, and that somebody has
	 * changed, such as a renewed certificate.
	 */
	private Stream<String> newer(ComposeModel model) {
		return mounted(model).filter((name) -> this.request == null && !model.mayWrite(name)
				&& this.onHost.containsKey(name) && !this.onHost.get(name).contains(ProjectFiles.UNREADABLE)
				&& Objects.equals(this.files.get(name), this.stored.get(name))
				&& !this.onHost.get(name).equals(this.files.get(name)));
	}

	private Stream<String> mounted(ComposeModel model) {
		return model.services()
			.keySet()
			.stream()
			.flatMap((service) -> model.versions(service, this.files).keySet().stream())
			.filter(this.files::containsKey)
			.distinct();
	}

	/**
	 * Objects if compose reads the files in another way than the client's compose has.
	 * The settings that only the host has explain that.
	 * @param settings those of the node's model
	 */
	void compare(Map<String, String> settings, String folder, Findings findings) {
		if (this.request != null && this.request.has("model") && DeployOptions.of(this.files).ofHost().isEmpty()) {
			List<String> names = ModelDigest.differences(settings, folder, this.request.path("model"));
			if (!names.isEmpty()) {
				findings.object("The node's compose reads " + String.join(", ", names)
						+ " otherwise than 'docker compose config' in your folder: "
						+ "use the same version of compose on both, or write these values into the compose file.");
			}
		}
	}

	/** Returns the current texts of the host's files that the deploy replaces. */
	Map<String, String> replaced(ComposeModel model) {
		Map<String, String> replaced = new TreeMap<>(this.onHost);
		replaced.keySet().retainAll(this.files.keySet());
		replaced.keySet().removeAll(left(model));
		replaced.entrySet().removeAll(this.files.entrySet());
		return replaced;
	}

	/**
	 * Objects if the deploy would overwrite a text that only the host has.
	 */
	void check(ProjectId project, ComposeModel model, Findings findings) {
		findings.objections().addAll(this.ofFolder.objections());
		findings.warnings().addAll(this.ofFolder.warnings());
		List<String> ofHost = new ArrayList<>(DeployOptions.of(this.stored).ofHost());
		if (DeployOptions.of(this.stored).cameFromOwnFolder() && !DeployOptions.of(this.files).cameFromOwnFolder()) {
			// such settings are often not in git, so a checkout has its own
			this.stored.keySet()
				.stream()
				.filter((name) -> model.isSecret(name) || HostSettings.OVERRIDES.contains(name))
				.forEach(ofHost::add);
		}
		ofHost.removeAll(DeployOptions.of(this.files).ofHost());
		replaced(model).forEach((name, text) -> {
			if (!text.equals(this.stored.get(name)) || ofHost.contains(name)) {
				findings.object("The file " + Path.of(model.folder(), name) + " on " + project.node()
						+ " has a text that no deploy has put there, and would be replaced: copy it from there first.");
			}
		});
		newer(model).forEach((name) -> findings.warn("Somebody has changed " + Path.of(model.folder(), name) + " on "
				+ project.node() + " since the last deploy, and the rollback leaves that as it is."));
		checkData(model, findings);
	}

	/**
	 * Objects to a new mode or owner of a file that a service writes to. The service
	 * would get a fresh copy, and lose what it has written.
	 */
	private void checkData(ComposeModel model, Findings findings) {
		for (MountedFile file : model.files()) {
			if (!file.isPortable() && file.snapshot() == null && file.text().equals(this.stored.get(file.name()))
					&& !DeployOptions.of(this.files)
						.modeOf(file.name(), file.text())
						.equals(DeployOptions.of(this.stored).modeOf(file.name(), file.text()))) {
				findings.object("The file " + file.name() + " has another mode or owner, so its service would start "
						+ "again with your copy, and lose what it has written there.");
			}
		}
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return "SentFiles" + this.files.keySet();
	}

}
