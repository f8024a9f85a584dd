package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Finds the variables that the docker CLI gave to a container, and that compose does not
 * find here: those of its shell, or of a file that the project lacks. The messages never
 * show a value.
 */
final class MissingVariables {

	private final String service;

	/** The variables of the new container. */
	private final Map<String, String> wanted;

	private final Set<String> missing = new TreeSet<>();

	private final Set<String> different = new TreeSet<>();

	/**
	 * Compares a container with the one that replaces it.
	 * @param settings the service in the model
	 * @param container the inspected container
	 * @param image its inspected image, which is a missing node if Docker does not show
	 * it
	 */
	MissingVariables(String service, JsonNode settings, ContainerDetails container, ImageDetails image) {
		this.service = service;
		this.wanted = new ComposeService(service, settings).environment();
		List<String> ofImage = new CreateRequest(image.config()).env();
		for (String entry : new CreateRequest(container.config()).env()) {
			String[] parts = entry.split("=", 2);
			boolean isOwn = image.isMissing() ? this.wanted.containsKey(parts[0]) : !ofImage.contains(entry);
			String value = this.wanted.getOrDefault(parts[0], "");
			if (isOwn && parts.length > 1 && !parts[1].isEmpty() && !parts[1].equals(value)) {
				(value.isEmpty() ? this.missing : this.different).add(parts[0]);
			}
		}
	}

	/** Returns the variables that the service still names, and that lose their value. */
	List<String> emptied() {
		return this.missing.stream().filter(this.wanted::containsKey).toList();
	}

	/** Returns the variables that the new container would lack. */
	Set<String> missing() {
		return this.missing;
	}

	boolean isEmpty() {
		return this.missing.isEmpty() && this.different.isEmpty();
	}

	/**
	 * Reports the variables, except those that the user has just edited.
	 * @param saved the service in the model of the saved files, if they have it
	 * @param unset the variables that the files use and do not set, if the saved files
	 * would create another container than the existing one
	 */
	void report(@Nullable JsonNode saved, Set<String> unset, Findings findings) {
		if (saved != null) {
			Map<String, String> before = new ComposeService(this.service, saved).environment();
			List.of(this.missing, this.different)
				.forEach((names) -> names.removeIf((name) -> !Objects.equals(before.get(name), this.wanted.get(name))));
		}
		if (!this.missing.isEmpty()) {
			findings.report(FindingKind.LOST_VARIABLE,
					"The service " + this.service + " would lose " + named(this.missing)
							+ ", which its container got from a shell or from a file that the project does not have: "
							+ "set each value in .env or under \"environment:\", or add that file.");
		}
		else if (!unset.isEmpty()) {
			findings.report(FindingKind.LOST_VARIABLE,
					"The docker command started " + this.service
							+ " with other settings, which may have come from its shell. The files use " + named(unset)
							+ " without a value: set each value in .env.");
		}
		if (saved != null && !this.different.isEmpty()) {
			findings.report(FindingKind.LOST_VARIABLE,
					"The service " + this.service + " gets another value for " + named(this.different)
							+ " than its container has. If a shell set that value, write it into the files.");
		}
	}

	static String named(Set<String> names) {
		return ((names.size() > 1) ? "the variables " : "the variable ") + String.join(", ", names);
	}

}
