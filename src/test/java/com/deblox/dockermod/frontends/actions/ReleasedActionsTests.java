package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.deblox.dockermod.server.rest.MessageField;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Messages that were written for a release are still valid actions. */
class ReleasedActionsTests {

	@Test
	void actionsKeepTheirFieldsAndRequireNoOthers() throws IOException {
		Map<String, Action> actions = new ActionFixtures().table(100).actions();
		for (Sample sample : Released.samples("actions")) {
			List<MessageField> fields = Objects.requireNonNull(actions.get(sample.text("name")), sample.origin())
				.fields();
			JsonNode required = sample.json().required("required");
			assertThat(required.propertyNames()).as(sample.origin())
				.isSubsetOf(fields.stream().map(MessageField::name).toList());
			assertThat(fields).as(sample.origin())
				.allMatch((field) -> !field.required() || required.path(field.name()).asBoolean(false));
		}
		Released.pin("actions.jsonl",
				(file) -> Files.write(file, new TreeMap<>(actions).entrySet().stream().map((action) -> {
					ObjectNode line = JsonMapper.shared().createObjectNode().put("name", action.getKey());
					ObjectNode required = line.putObject("required");
					action.getValue().fields().forEach((field) -> required.put(field.name(), field.required()));
					return line.toString();
				}).toList()));
	}

}
