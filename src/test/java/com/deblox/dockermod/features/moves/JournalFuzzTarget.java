package com.deblox.dockermod.features.moves;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The label of a move or of a replacement is ignored, or is complete, and is read again
 * as it is written. That of a replacement leads to no container but the old one.
 */
class JournalFuzzTarget extends FuzzTarget {

	private static final String OLD = "a".repeat(64);

	private final EngineClient client = new EngineClient(JournalFuzzTarget::inspect, Requests.ORIGIN);

	@Override
	protected boolean check(byte[] input) {
		String label = text(input);
		return checkMove(label) || checkReplacement(label);
	}

	private static boolean checkMove(String label) {
		MoveJournal.Entry entry = readMove(label);
		if (entry == null) {
			return false;
		}
		MoveJournal journal = entry.journal();
		assertThat(journal.name(entry.phase())).isEqualTo("dockermod-move-aaaabbbbcccc.starting");
		assertThat(journal.trees()).hasSize(journal.volumes().size() + journal.folders().size());
		assertThat(journal.hasMember("f".repeat(65))).isFalse();

		assertThat(journal).hasNoNullFieldsOrProperties();
		assertThat(journal.places()).hasNoNullFieldsOrProperties();
		MoveJournal.Entry again = readMove(JsonMapper.shared().writeValueAsString(journal));
		assertThat(again).isNotNull().extracting((read) -> read.journal().trees()).isEqualTo(journal.trees());
		return true;
	}

	private static MoveJournal.@Nullable Entry readMove(String label) {
		ObjectNode row = JsonMapper.shared().createObjectNode();
		row.putArray("Names").add("/dockermod-move-aaaabbbbcccc.starting");
		row.putObject("Labels").put(Labels.MOVE, label);
		return MoveJournal.read(new ContainerSummary(row));
	}

	private boolean checkReplacement(String label) {
		ObjectNode container = JsonMapper.shared().createObjectNode().put("Name", "/web");
		ObjectNode config = container.putObject("Config");
		config.putObject("Labels").put(Labels.REPLACES, label);
		ReplacesLabel read = ReplacesLabel.of(new ContainerDetails(container), this.client);
		if (read == null) {
			return false;
		}
		assertThat(read).extracting(ReplacesLabel::id, ReplacesLabel::name).containsExactly(OLD, "web");
		read.write(config);
		assertThat(ReplacesLabel.of(new ContainerDetails(container), this.client)).isNotNull()
			.extracting(ReplacesLabel::runs)
			.isEqualTo(read.runs());
		return true;
	}

	/**
	 * Finds the old container by any reference, as a daemon does by a name or a prefix.
	 */
	private static EngineResponse inspect(EngineRequest request) {
		ObjectNode old = JsonMapper.shared()
			.createObjectNode()
			.put("Id", OLD)
			.put("Name", "/" + TemporaryName.OLD.of("web"));
		return EngineResponse.of(new NodeName("node1"), 200, Map.of(), Requests.bytes(old.toString()));
	}

	@Override
	protected List<byte[]> samples() {
		return utf8(
				"""
						{"request":"0000aaaabbbbcccc","subject":{"kind":"project","name":"a","project":"a","by":"ada","began":""},\
						"target":"node2","members":[{"id":"12","name":"db","level":0,"runs":true,"well":true,"awaited":false,\
						"policy":{"Name":"always"}}],"volumes":["data"],"folders":[{"path":"/srv","isNew":true}],\
						"places":{"newNetworks":["a"],"oldNetworks":[],"oldVolumes":[]}}""",
				"{\"id\":\"" + OLD + "\",\"name\":\"web\",\"runs\":true,\"old\":{\"Name\":\"always\"},\"new\":{}}");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("null", "null,", "{},", "[]", "\"", "x", "/..", "9", "e9", "-", "\\u0000", ",\"id\":\"..\"",
				",\"runs\":[]");
	}

}
