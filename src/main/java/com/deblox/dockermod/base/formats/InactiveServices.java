package com.deblox.dockermod.base.formats;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The services whose profiles are off. No deploy starts them, but they can be run. One
 * that compose cannot read, as for a missing env file, does not affect the others.
 *
 * @param models a model for each one, which has no other service
 * @param errors why compose cannot read each of the others
 */
public record InactiveServices(Map<String, ObjectNode> models, Map<String, String> errors) {

	public static final InactiveServices NONE = new InactiveServices(Map.of(), Map.of());

	/** Each one costs a call of compose. */
	private static final int MOST_READ_ALONE = 20;

	/**
	 * Lets compose read them.
	 * @param active the model of the active profiles
	 */
	public static InactiveServices read(JsonNode active, Compose compose) {
		InactiveServices found = new InactiveServices(new TreeMap<>(), new TreeMap<>());
		Predicate<String> isInactive = (name) -> !active.path("services").has(name);
		JsonNode all = compose.config(null, (error) -> {
		});
		if (all != null) {
			all.path("services")
				.propertyNames()
				.stream()
				.filter(isInactive)
				.forEach((name) -> found.models.put(name, only(name, all)));
			return found;
		}
		for (String name : compose.services().stream().filter(isInactive).sorted().toList()) {
			if (found.models.size() + found.errors.size() >= MOST_READ_ALONE) {
				found.errors.put(name, "'docker compose --profile \"*\" config' fails");
				continue;
			}
			JsonNode model = compose.config(name, (error) -> found.errors.put(name, error));
			if (model != null) {
				found.models.put(name, only(name, model));
			}
		}
		return found;
	}

	/**
	 * Adds those with a schedule to the model of the active profiles, and returns the
	 * rest. Their profile only keeps a plain {@code docker compose up} from starting
	 * them.
	 */
	public InactiveServices moveScheduledTo(JsonNode active) {
		Map<String, ObjectNode> rest = new TreeMap<>(this.models);
		this.models.forEach((name, model) -> {
			if (ComposeService.allOf(model).anyMatch(ComposeService::isScheduled)) {
				model.forEachEntry((section, entries) -> active.withObjectProperty(section).setAll(entries.asObject()));
				rest.remove(name);
			}
		});
		return new InactiveServices(rest, this.errors);
	}

	/** Returns a copy of a model with one service, and with what that uses. */
	public static ObjectNode only(String name, JsonNode model) {
		ObjectNode part = JsonNodeFactory.instance.objectNode();
		JsonNode service = model.path("services").path(name);
		part.putObject("services").set(name, service.deepCopy());
		for (String section : List.of("networks", "volumes", "configs", "secrets")) {
			Stream.of(service.path(section), service.path("build").path(section))
				.flatMap((uses) -> uses.isObject() ? uses.propertyNames().stream()
						: uses.findValuesAsString("source").stream())
				.filter(model.path(section)::has)
				.forEach((key) -> part.withObjectProperty(section).set(key, model.path(section).path(key).deepCopy()));
		}
		return part;
	}

	/** Leaves out the models, which can hold secrets. */
	@Override
	public String toString() {
		return "InactiveServices" + this.models.keySet();
	}

	/** The compose of the command or of a node, with the files of one project. */
	public interface Compose {

		/**
		 * Returns the model with the profiles of one service, or else with all profiles.
		 * @param error gets the reason if the result is {@code null}
		 */
		@Nullable JsonNode config(@Nullable String service, Consumer<String> error);

		/** Returns the services of all profiles. */
		Collection<String> services();

	}

}
