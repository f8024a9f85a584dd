package com.deblox.dockermod.features.moves;

import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class MoveJournalTests {

	/** Daemons keep such labels, so every later version must read them. */
	static final String STORED = """
			{"request":"0123456789abcdef0123456789abcdef-0000aaaabbbbcccc",\
			"subject":{"kind":"project","name":"shop","project":"shop","by":"local","began":"2026-12-26T03:00:00Z"},\
			"target":"node2","members":[{"id":"1234567890abcdef","name":"shop-db-1","level":0,"runs":true,"well":true,\
			"awaited":false,"policy":{"Name":"always"}}],"volumes":["shop_data"],"folders":[{"path":"/srv/shop","isNew":true}],\
			"places":{"newNetworks":["shop_default"],"oldNetworks":["shop_default"],"oldVolumes":[]}}""";

	private static ObjectNode row(String name, String label) {
		ObjectNode row = JsonNodeFactory.instance.objectNode();
		row.putArray("Names").add("/" + name);
		row.putObject("Labels").put(Labels.MOVE, label);
		return row;
	}

	@Test
	void storedJournalOpensWhole() {
		MoveJournal.Entry entry = Objects.requireNonNull(
				MoveJournal.read(new ContainerSummary(row("dockermod-move-aaaabbbbcccc.starting", STORED))));
		assertThat(entry.phase()).isEqualTo(MoveJournal.Phase.STARTING);
		assertThat(entry.journal().trees()).containsExactly("volumes/shop_data", "folders/srv/shop");
		assertThat(JsonMapper.shared().<JsonNode>valueToTree(entry.journal()))
			.isEqualTo(JsonMapper.shared().readTree(STORED));
	}

	@Test
	void containerOfAUserIsNoJournal() {
		ObjectNode row = row("dockermod-move-aaaabbbbcccc.undoing", STORED);
		row.withObjectProperty("Labels").put(Caller.OWNER, "mallory");
		assertThat(MoveJournal.read(new ContainerSummary(row))).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "web", "dockermod-move-aaaabbbbcccc.other", "dockermod-move-000000000000.copying" })
	void containerWithAnotherNameIsNoJournal(String name) {
		assertThat(MoveJournal.read(new ContainerSummary(row(name, STORED)))).isNull();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "null", "{}", "[1]", "{\"request\":\"a\"}" })
	void containerWithAnotherLabelIsNoJournal(String label) {
		assertThat(MoveJournal.read(new ContainerSummary(row("dockermod-move-aaaabbbbcccc.copying", label)))).isNull();
	}

}
