package com.deblox.dockermod.features.backups.restore;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import com.deblox.dockermod.features.backups.plan.RestoreRefusals;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;

/**
 * Compares the secrets that the project of a backup has used with those of the cluster.
 */
public record RestoreSecrets(SecretStore store) {

	private static final String OLD_VALUE = "For a nightly backup, 'dockermod backups secret' prints the old value";

	/**
	 * Names the secrets that the project has used, and that the cluster lacks. A backup
	 * has no value of one.
	 */
	void check(RestoreRequest request, Consumer<String> warn) {
		SavedProject project = request.project();
		if (project == null) {
			return;
		}
		Set<String> names = new TreeSet<>(request.manifest().secrets());
		names.removeAll(this.store.of(project.owner(), project.name()).keySet());
		warnOfNewSecrets(request, warn);
		String lack = lackOfSecrets(names, project.name());
		if (!names.isEmpty() && request.options().starts()) {
			throw RestoreRefusals.because(lack);
		}
		if (!names.isEmpty()) {
			warn.accept("The project cannot start yet, because " + lack + ".");
		}
	}

	void warnOfNewSecrets(RestoreRequest request, Consumer<String> warn) {
		SavedProject saved = Objects.requireNonNull(request.project());
		List<String> names = request.manifest().secrets();
		Map<String, Secret> current = this.store.of(saved.owner(), saved.name());
		List<String> versions = request.manifest().secretVersions();
		current.forEach((name, secret) -> {
			if (names.contains(name) && !versions.isEmpty() && !versions.contains(secret.id())) {
				warn.accept("The secret " + name
						+ " was set after the backup. If it is a password that the restored data has, too, that still has the old one: change it there, or set the old value again. "
						+ OLD_VALUE + ".");
			}
		});
	}

	static String lackOfSecrets(Collection<String> names, String project) {
		return "the cluster has no secret " + String.join(", ", names) + " for " + project
				+ ": set each with 'dockermod secret set -p " + project + " NAME'. " + OLD_VALUE;
	}

}
