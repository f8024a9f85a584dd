package com.deblox.dockermod.base.formats;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The parameter {@code filters} of a request. Clients write the values of a filter as a
 * list, or as an object whose values are {@code true}. A daemon refuses a mix of both in
 * one parameter, so this class writes objects only. Not thread-safe.
 */
public final class DockerFilters {

	private static final String NAME = "filters";

	private final EngineRequest request;

	private final ObjectNode filters = JsonNodeFactory.instance.objectNode();

	private DockerFilters(EngineRequest request, ObjectNode sent) {
		this.request = request;
		sent.propertyNames().forEach((name) -> set(name, read(sent.path(name))));
	}

	/**
	 * Reads the filters of a request.
	 * @return the filters, empty if the request has none
	 * @throws EngineException if they are not a JSON object
	 */
	public static DockerFilters of(EngineRequest request) {
		String text = request.path().parameter(NAME);
		try {
			JsonNode sent = (text != null && !text.isEmpty() && !text.equals("null"))
					? JsonMapper.shared().readTree(text) : JsonNodeFactory.instance.objectNode();
			if (sent instanceof ObjectNode filters) {
				return new DockerFilters(request, filters);
			}
		}
		catch (JacksonException ex) {
			// reported below, like JSON that is not an object
		}
		throw new EngineException(ErrorCode.BAD_REQUEST, null,
				"The parameter filters is not a JSON object, as in {\"label\": [\"app=web\"]}");
	}

	private static List<String> read(JsonNode values) {
		return values.isObject() ? List.copyOf(values.propertyNames())
				: values.valueStream().map((value) -> value.asString("")).toList();
	}

	public DockerFilters add(String name, String value) {
		List<String> values = new ArrayList<>(read(this.filters.path(name)));
		values.add(value);
		return set(name, values);
	}

	/**
	 * Replaces each value of a filter, if the request has this filter.
	 * @param change returns the new values for a value
	 */
	public DockerFilters replace(String name, Function<String, List<String>> change) {
		return this.filters.has(name)
				? set(name, read(this.filters.path(name)).stream().map(change).flatMap(List::stream).toList()) : this;
	}

	/**
	 * Removes a filter, and returns its values: none if the request does not have it.
	 */
	public List<String> remove(String name) {
		JsonNode values = this.filters.remove(name);
		return (values != null) ? read(values) : List.of();
	}

	public boolean has(String name) {
		return this.filters.has(name);
	}

	public List<String> names() {
		return List.copyOf(this.filters.propertyNames());
	}

	private DockerFilters set(String name, List<String> values) {
		ObjectNode written = this.filters.putObject(name);
		values.forEach((value) -> written.put(value, true));
		return this;
	}

	/** Returns the request with these filters. */
	public EngineRequest write() {
		return this.request.withPath(this.request.path().without(NAME).with(NAME, this.filters));
	}

}
