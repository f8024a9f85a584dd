package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Objects to a rollback that would not bring its version back, because the cluster's
 * variables have changed since.
 *
 * @param stored the secrets and the variables of the project, by their names
 */
record ChangedVariables(DeployPlan plan, Map<String, Secret> stored) {

	void report(Deploy target) {
		DeployOptions.of(target.files()).variables().forEach((name, before) -> {
			Secret now = this.stored.get(name);
			if (now != null && now.shown() != null && now.created() > target.began() && !before.equals(now.shown())
					&& !SecretPlaceholder.PATTERN.matcher(before).find() && !onlyNamesImages(name, target)) {
				this.plan.findings()
					.report(FindingKind.CHANGED_VARIABLE, "The deploy " + target.number() + " had " + name + "="
							+ BadRequests.shown(before)
							+ ", and a rollback uses today's value: set the earlier one first, with 'dockermod secret set -p "
							+ this.plan.project().projectName().asArguments() + " --plain " + name + "=VALUE'.");
			}
		});
	}

	/** A rollback takes the earlier images, whatever their names are today. */
	private static boolean onlyNamesImages(String variable, Deploy target) {
		Pattern use = Pattern.compile("\\$\\{?" + Pattern.quote(variable) + "\\b");
		List<String> lines = target.files().values().stream().flatMap(String::lines).filter(use.asPredicate()).toList();
		return !lines.isEmpty() && lines.stream().allMatch((line) -> line.strip().startsWith("image:"));
	}

}
