package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.rights.RightsFilter;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.plan.AdminSettings;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;

/**
 * Keeps whoever can push from becoming root. A push to a project of the administrators
 * may keep what a user would be refused, but not add it.
 */
record PushedSettings(RightsFilter rights, ProjectId project, Findings findings) {

	/**
	 * Reports what a version adds.
	 * @param last loads the version that runs, which takes as long as a preview
	 */
	void report(Version pushed, Supplier<Optional<Version>> last) {
		List<Use> uses = usesOf(pushed);
		List<Use> before = uses.isEmpty() ? List.of() : last.get().map(this::usesOf).orElse(List.of());
		for (Use use : uses) {
			// the last deploy may have been unable to read a service whose profile was
			// off
			Set<String> had = before.stream()
				.filter((one) -> one.service().equals(use.service()) && (one.isActive() || !use.isActive()))
				.map(Use::setting)
				.collect(Collectors.toSet());
			if (!AdminSettings.includes(had, use.setting())) {
				this.findings.report(FindingKind.HOST_ACCESS,
						"The service " + use.service() + " would get " + use.setting()
								+ ". A push may not add that: remove it, or let an administrator accept it once.");
			}
		}
	}

	private List<Use> usesOf(Version version) {
		ComposeModel all = version.model();
		AdminSettings settings = new AdminSettings(this.rights, this.project, version::sends);
		Map<String, ComposeModel> models = new TreeMap<>(all.tasks());
		all.services().keySet().forEach((name) -> models.put(name, all));
		return models.entrySet()
			.stream()
			.flatMap((one) -> settings.of(one.getValue(), one.getValue().service(one.getKey()))
				.map((setting) -> new Use(one.getKey(), all.service(one.getKey()).exists(), setting)))
			.toList();
	}

	/** The model of a version, and the files that its deploy sends. */
	record Version(ComposeModel model, Map<String, String> files) {

		boolean sends(String path) {
			return this.files.keySet().stream().anyMatch((name) -> UnixPaths.isIn(name, List.of(path)))
					|| DeployOptions.of(this.files).snapshots().containsKey(path);
		}

		/** Leaves out the texts, which can hold secrets. */
		@Override
		public String toString() {
			return this.files.keySet().toString();
		}

	}

	private record Use(String service, boolean isActive, String setting) {
	}

}
