package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.fuzz.FuzzTarget;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A failover label is ignored, or is read again as it is written, and gives a record that
 * each node can store and list.
 */
class FailoverFuzzTarget extends FuzzTarget {

	private static final CopyRecord.Summary SUMMARY = new CopyRecord.Summary("web", "nginx", "", Map.of(), List.of(),
			false);

	@Override
	protected boolean check(byte[] input) {
		ObjectNode spec = JsonMapper.shared().createObjectNode();
		ObjectNode labels = spec.putObject("Labels").put(Labels.LINEAGE, "cafe").put(RequestId.LABEL, "r1");
		FailoverLabel label = FailoverLabel.of(labels.put(Labels.FAILOVER, text(input)));
		if (label == null) {
			return false;
		}
		label.write(spec);
		assertThat(FailoverLabel.of(labels)).isEqualTo(label);
		CopyRecord copy = new CopyRecord("node1", label, 1, 1, CopyRecord.State.RUNNING, "", SUMMARY, List.of(), "",
				"");
		assertThat(JsonMapper.shared().readValue(JsonMapper.shared().writeValueAsString(copy), CopyRecord.class))
			.isEqualTo(copy);
		assertThat(copy.toStatus().policy()).isNotNull();
		return true;
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("""
				{"lineage":"cafe","generation":0,"policy":"on-node-failure-or-split","witnesses":[],"engine":"e",\
				"request":"r1","minority":false}""", """
				{"lineage":"cafe","generation":2,"policy":"on-node-failure","witnesses":["node2","node3"],"engine":"e",\
				"request":"r1","previous":"beef","relocation":{"from":"node2","to":"node1","time":5,"reason":"lost",\
				"planned":false},"minority":true}""");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("null", "null,", "{}", "[]", "\"", "x", " ", "/", "9", "e9", "-", "\\u0000", ",\"policy\":null");
	}

}
