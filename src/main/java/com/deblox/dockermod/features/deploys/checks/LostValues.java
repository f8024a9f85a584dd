package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.deploys.containers.ProjectContainers;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Objects to the variables that had a value in the last deploy or in a container, and
 * would lose it.
 */
record LostValues(ProjectContainers containers, SecretStore secrets, ProjectId project, DeployPlan plan) {

	/**
	 * Adds the objections.
	 * @param unset the variables that the files use, and that have no value
	 */
	void report(@Nullable StoredProject stored, Set<String> unset, RequestContext context) {
		Set<String> lost = new TreeSet<>(unset);
		Map<String, String> given = DeployOptions.of((stored != null) ? stored.files() : Map.of()).variables();
		lost.retainAll(
				(stored != null) ? new EnvReferences(stored.files()).assignedVariables(stored.layout()) : Set.of());
		for (String service : this.plan.replaced()) {
			this.plan.containers()
				.getOrDefault(service, List.of())
				.stream()
				// the placeholder of a restore has no image, and no values to lose
				.filter((row) -> !row.imageId().isEmpty())
				.findFirst()
				.ifPresent((row) -> lost.addAll(compare(service, row, unset, given, context)));
		}
		if (!lost.isEmpty()) {
			this.plan.findings()
				.report(FindingKind.LOST_VARIABLE, "The project would lose the value of " + MissingVariables.named(lost)
						+ ": store each value with 'dockermod secret set -p " + this.project.projectName().asArguments()
						+ " NAME', or set it in your shell or in .env.");
		}
	}

	/**
	 * Returns the variables that a service still names, and objects to those that have
	 * moved from its env file into a secret.
	 * @param given the variables of the last deploy
	 */
	private List<String> compare(String service, ContainerSummary row, Set<String> unset, Map<String, String> given,
			RequestContext context) {
		JsonNode settings = this.plan.model().entry("services", service);
		// a value that the file itself spells as empty is meant so
		boolean mayBeEmptied = this.plan.model().service(service).environment().containsValue("")
				&& (!unset.isEmpty() || settings.path("environment").valueStream().anyMatch(JsonNode::isNull));
		Set<String> moved = new TreeSet<>();
		this.secrets.of(this.project.owner(), this.project.name()).forEach((name, secret) -> {
			// no label names the variables that a container has from the cluster
			if (secret.shown() == null || !given.containsKey(name)) {
				moved.add(name);
			}
		});
		moved.removeAll(this.plan.model().secrets().versions(service).keySet());
		this.secrets.of(row).forEach((had) -> moved.remove(had.name().name()));
		if (!mayBeEmptied && moved.isEmpty()) {
			return List.of();
		}
		ProjectContainers.Inspected found = this.containers.inspect(row, context);
		MissingVariables variables = new MissingVariables(service, settings, found.container(), found.image());
		moved.retainAll(variables.missing());
		if (!moved.isEmpty()) {
			this.plan.findings()
				.report(FindingKind.LOST_VARIABLE, "The service " + service + " would lose "
						+ MissingVariables.named(moved)
						+ ", because a secret reaches only the services that name it: add each name under \"environment:\".");
		}
		return mayBeEmptied ? variables.emptied() : List.of();
	}

}
