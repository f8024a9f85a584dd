package com.deblox.dockermod.life;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

import com.deblox.dockermod.lab.Http;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One use of an attribute of a service. The head of {@code rows.yaml} explains its
 * fields.
 */
record LifeRow(String name, JsonNode fields) {

	static final Path FOLDER = Path.of("src/test/resources/life");

	/** Also returns the rows that have only a reason. */
	static List<LifeRow> all() {
		LoaderOptions options = new LoaderOptions();
		options.setAllowDuplicateKeys(false);
		try {
			Object rows = new Yaml(options).load(Files.readString(FOLDER.resolve("rows.yaml")));
			JsonNode tree = Http.JSON.valueToTree(rows);
			return tree.properties().stream().map((row) -> new LifeRow(row.getKey(), row.getValue())).toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	static List<LifeRow> usable() {
		return all().stream().filter((row) -> !row.fields.has("why-not")).toList();
	}

	static LifeRow named(String name) {
		return usable().stream()
			.filter((row) -> row.name.equals(name))
			.findFirst()
			.orElseThrow(() -> new IllegalArgumentException("There is no row '" + name + "': name one of rows.yaml"));
	}

	String attribute() {
		return this.name.split("/", 2)[0];
	}

	/** Returns its part of a compose file. */
	ObjectNode fragment() {
		ObjectNode file = Http.JSON.createObjectNode();
		this.fields.path("top").properties().forEach((part) -> file.set(part.getKey(), part.getValue().deepCopy()));
		ObjectNode services = file.putObject("services");
		this.fields.path("services")
			.properties()
			.forEach((one) -> services.set(one.getKey(), one.getValue().deepCopy()));
		if (this.fields.has("app")) {
			services.set("app", this.fields.get("app").deepCopy());
		}
		return file;
	}

	List<String> list(String field) {
		return this.fields.path(field).valueStream().map(JsonNode::asString).toList();
	}

	boolean isLocal() {
		return this.fields.path("local").asBoolean(false);
	}

	boolean fits(LifeRow other) {
		return !list("excludes").contains(other.name) && !other.list("excludes").contains(this.name);
	}

	/** Whether the manual announces a difference. */
	boolean expects(LifeStep step, String difference) {
		JsonNode differs = this.fields.path("differs");
		return differs.path("steps").valueStream().anyMatch((name) -> LifeStep.of(name.asString()) == step)
				&& Pattern.compile(differs.path("lines").asString()).matcher(difference).find();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
