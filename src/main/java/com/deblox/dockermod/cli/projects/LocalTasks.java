package com.deblox.dockermod.cli.projects;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.base.formats.InactiveServices;
import com.deblox.dockermod.cli.CommandException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The services of a local project whose profiles are off. A deploy brings their images
 * and files for {@code dockermod run}, but none of their faults fails it.
 */
record LocalTasks(LocalProject project, InactiveServices services) {

	/** Also adds the scheduled services to the model of the project. */
	static LocalTasks read(LocalProject project) {
		Set<String> names = new ComposeSources(project).services();
		if (names.stream().allMatch(project.model().path("services")::has)) {
			return new LocalTasks(project, InactiveServices.NONE);
		}
		return new LocalTasks(project,
				InactiveServices.read(project.model(), new Profiles(project, names)).moveScheduledTo(project.model()));
	}

	/** Returns a project for each one, which has no other service. */
	Map<String, LocalProject> each() {
		Map<String, LocalProject> parts = new TreeMap<>();
		this.services.models()
			.forEach((name, model) -> parts.put(name,
					this.project.withModel(model.deepCopy().put("name", this.project.name()))));
		return parts;
	}

	/**
	 * A variant for development must not take the image's name from a service that runs.
	 */
	List<String> withBuild() {
		Set<String> taken = ComposeService.allOf(this.project.model())
			.map(this::imageOf)
			.collect(Collectors.toCollection(HashSet::new));
		return all().filter((service) -> service.has("build") && taken.add(imageOf(service)))
			.map(ComposeService::name)
			.toList();
	}

	/**
	 * Returns the model of the project with one of them, which can depend on the others.
	 */
	JsonNode withAll(String task) {
		ObjectNode model = this.project.model().deepCopy().asObject();
		Optional.ofNullable(this.services.models().get(task))
			.ifPresent((own) -> own
				.forEachEntry((section, entries) -> model.withObjectProperty(section).setAll(entries.asObject())));
		return model;
	}

	Stream<String> pulledImages() {
		return all().filter((service) -> !service.has("build")).map(ComposeService::image);
	}

	private Stream<ComposeService> all() {
		return this.services.models().values().stream().flatMap(ComposeService::allOf);
	}

	private String imageOf(ComposeService service) {
		return ImageReference
			.asListed(service.has("image") ? service.image() : this.project.name() + "-" + service.name());
	}

	private record Profiles(LocalProject project, Collection<String> services) implements InactiveServices.Compose {

		@Override
		public @Nullable JsonNode config(@Nullable String service, Consumer<String> error) {
			try {
				return (service != null) ? this.project.compose().config(this.project.flags(), "--", service)
						: this.project.compose()
							.config(Stream.concat(this.project.flags().stream(), Stream.of("--profile=*")).toList());
			}
			catch (CommandException ex) {
				error.accept(String.valueOf(ex.getMessage()));
				return null;
			}
		}

	}

}
