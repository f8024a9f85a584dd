package com.deblox.dockermod.features.logs;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.SearchTerms;

/**
 * Says whose logs a client wants, in a way that also fits removed and future containers.
 *
 * @param references ids or names, each perhaps after {@code node/}
 * @param projects compose projects, each perhaps followed by {@code /service}
 * @param terms a search as in the list of all containers, or an empty string
 */
record LogSelector(List<String> references, List<String> projects, String terms) {

	static LogSelector of(DockerPath path) {
		return new LogSelector(path.values("container"), path.values("project"),
				Objects.requireNonNullElse(path.parameter("q"), ""));
	}

	DockerPath addTo(DockerPath path) {
		DockerPath selected = path.with("q", this.terms.isBlank() ? null : this.terms);
		for (String reference : this.references) {
			selected = selected.with("container", reference);
		}
		for (String project : this.projects) {
			selected = selected.with("project", project);
		}
		return selected;
	}

	boolean isEmpty() {
		return this.references.isEmpty() && this.projects.isEmpty() && this.terms.isBlank();
	}

	LogSelector withReferences(List<String> references) {
		return new LogSelector(references, this.projects, this.terms);
	}

	/** Leaves out the ids of these containers, which can mean no other one. */
	LogSelector withoutIdsOf(List<ContainerEntry> containers) {
		return withReferences(this.references.stream()
			.filter((reference) -> containers.stream()
				.noneMatch((one) -> one.id().startsWith(nameIn(reference)) && !one.name().equals(nameIn(reference))))
			.toList());
	}

	/** Leaves out the parts by which these containers were found. */
	LogSelector withoutMatchesOf(List<ContainerEntry> containers) {
		return new LogSelector(
				withoutIdsOf(containers).references.stream()
					.filter((reference) -> containers.stream().noneMatch((one) -> means(reference, one)))
					.toList(),
				this.projects.stream()
					.filter((project) -> containers.stream().noneMatch((one) -> isIn(project, one)))
					.toList(),
				containers.isEmpty() ? this.terms : "");
	}

	/** Returns the test for the containers that match, and that the caller may see. */
	Predicate<ContainerEntry> matcher(Caller caller) {
		Predicate<ContainerEntry> matches = this.terms.isBlank() ? this::isNamed : SearchTerms.parse(this.terms);
		return (container) -> container.isVisibleTo(caller) && matches.test(container);
	}

	private boolean isNamed(ContainerEntry container) {
		return this.projects.stream().anyMatch((project) -> isIn(project, container))
				|| this.references.stream().anyMatch((reference) -> means(reference, container));
	}

	private static boolean isIn(String wanted, ContainerEntry container) {
		String project = container.labels().get(Labels.PROJECT);
		return project != null && (wanted.equals(project)
				|| wanted.equals(project + "/" + container.labels().getOrDefault(Labels.SERVICE, "")));
	}

	private static String nameIn(String reference) {
		return reference.substring(reference.indexOf('/') + 1);
	}

	/** A name such as {@code db} must not match an id by chance. */
	private static boolean means(String reference, ContainerEntry container) {
		int slash = reference.indexOf('/');
		String name = nameIn(reference);
		return (slash <= 0 || container.node().value().equals(reference.substring(0, slash)))
				&& (TemporaryName.lasting(container.name()).equals(name)
						|| (name.length() >= DockerFormat.SHORT_ID && container.id().startsWith(name)));
	}

}
