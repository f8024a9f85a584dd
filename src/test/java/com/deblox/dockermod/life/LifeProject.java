package com.deblox.dockermod.life;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Http;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A compose project that is built out of rows, and the steps that it takes after its
 * start. A failover is always the only step, because it needs another compose file.
 */
record LifeProject(List<LifeRow> rows, List<LifeStep> steps) {

	/** A step costs time for each container, but hardly for an attribute. */
	private static final int ROWS = 18;

	/** Deals all rows out to projects, each row once. */
	static List<List<LifeRow>> deal(Random random) {
		List<LifeRow> rows = new ArrayList<>(LifeRow.usable());
		Collections.shuffle(rows, random);
		// each project gets its share of the further services
		rows.sort(Comparator.comparing((row) -> !row.fields().has("services")));
		List<List<LifeRow>> hands = new ArrayList<>();
		while (hands.size() * ROWS < rows.size()) {
			hands.add(new ArrayList<>());
		}
		for (LifeRow row : rows) {
			hands.stream()
				.filter((hand) -> hand.stream().allMatch(row::fits))
				.min(Comparator.comparingInt(List::size))
				.orElseThrow()
				.add(row);
		}
		return hands;
	}

	/**
	 * Returns the projects that take rows through a failover. A refusal would hide the
	 * other rows, so each local row gets a project of its own.
	 */
	static List<LifeProject> forFailover(List<LifeRow> rows) {
		List<LifeRow> portable = rows.stream().filter((row) -> !row.isLocal()).toList();
		return Stream.concat(Stream.of(portable), rows.stream().filter(LifeRow::isLocal).map(List::of))
			.map((some) -> new LifeProject(some, List.of(LifeStep.FAILOVER)))
			.toList();
	}

	boolean failsOver() {
		return this.steps.contains(LifeStep.FAILOVER);
	}

	/** Returns the compose file, with its placeholders. */
	String compose() {
		ObjectNode file = Http.JSON.createObjectNode();
		file.putObject("services").putObject("app");
		ObjectNode data = file.putObject("volumes").putObject("data");
		this.rows.forEach((row) -> merge(file, row.fragment()));
		file.path("services").properties().forEach((one) -> complete(one.getKey(), (ObjectNode) one.getValue()));
		if (failsOver()) {
			data.putObject("driver_opts").put("type", "none").put("o", "bind").put("device", "${SHARED}");
		}
		DumperOptions options = new DumperOptions();
		options.setWidth(140);
		return new Yaml(options).dump(Http.JSON.treeToValue(file, Object.class));
	}

	private void complete(String name, ObjectNode service) {
		if (!service.has("image")) {
			service.put("image", "${IMAGE}");
		}
		service.withObjectProperty("environment").put("SERVICE", name);
		if (service.path("x-data").asBoolean(true)) {
			service.withArrayProperty("volumes").add("data:/data");
		}
		if (failsOver()) {
			service.withObjectProperty("labels")
				.put("com.docker.swarm.reschedule-policies", "[\"on-node-failure-or-split\"]");
		}
	}

	private static void merge(ObjectNode into, JsonNode from) {
		for (Map.Entry<String, JsonNode> field : from.properties()) {
			JsonNode present = into.path(field.getKey());
			if (present instanceof ObjectNode object && field.getValue().isObject()) {
				merge(object, field.getValue());
			}
			else if (present instanceof ArrayNode array && field.getValue() instanceof ArrayNode more) {
				array.addAll(more);
			}
			else if (present.isMissingNode() || present.equals(field.getValue())) {
				into.set(field.getKey(), field.getValue());
			}
			else {
				throw new IllegalStateException("Two rows set " + field.getKey() + ": let one exclude the other");
			}
		}
	}

	/** Returns the files of its folder by their paths. */
	Map<String, String> files() {
		Map<String, String> files = new TreeMap<>(Map.of("compose.yaml", compose()));
		for (LifeRow row : this.rows) {
			row.fields()
				.path("files")
				.properties()
				.forEach((file) -> files.merge(file.getKey(), file.getValue().asString() + "\n", String::concat));
		}
		return files;
	}

	/** Returns the variables that run only this project. */
	@Override
	public String toString() {
		return "DOCKERMOD_ROWS=" + (this.rows.isEmpty() ? "none" : joined(this.rows)) + " DOCKERMOD_STEPS="
				+ (this.steps.isEmpty() ? LifeStep.UP.toString() : joined(this.steps));
	}

	private static String joined(List<?> items) {
		return items.stream().map(Object::toString).collect(Collectors.joining(","));
	}

}
