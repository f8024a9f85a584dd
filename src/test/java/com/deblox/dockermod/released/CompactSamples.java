package com.deblox.dockermod.released;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import com.hazelcast.config.CompactSerializationConfigAccessor;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.HeapData;
import com.hazelcast.internal.serialization.impl.compact.FieldDescriptor;
import com.hazelcast.internal.serialization.impl.compact.Schema;
import com.hazelcast.nio.serialization.FieldKind;
import com.hazelcast.nio.serialization.genericrecord.GenericRecord;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/** Compares the Compact types of a member with those of the releases. */
record CompactSamples(HazelcastInstanceProxy member) {

	void assertKept() throws IOException {
		addReleasedSchemas();
		InternalSerializationService service = this.member.getSerializationService();
		Map<String, String> types = new TreeMap<>();
		for (Sample sample : Released.samples("compact")) {
			sample.pin("written", () -> service.<Data>toData(input(sample)).toByteArray());
			Data bytes = new HeapData(sample.bytes("written"));
			Data again = service.toData(sample.<Object>read((text) -> service.<Object>toObject(bytes)));
			GenericRecord released = service.readAsInternalGenericRecord(bytes);
			GenericRecord today = service.readAsInternalGenericRecord(again);
			sample.assertKept("fields", today.toString());
			for (String field : today.getFieldNames()) {
				assertThat(released.getFieldKind(field)).as("%s, %s", sample.origin(), field)
					.isIn(today.getFieldKind(field), FieldKind.NOT_AVAILABLE);
			}
			Schema schema = service.extractSchemaFromData(again);
			types.put(schema.getTypeName(), line(schema));
		}
		assertThat(types.keySet()).as("Each Compact type needs a sample: add one to released/next/compact.jsonl")
			.containsAll(CompactSerializationConfigAccessor
				.getRegistrations(this.member.getConfig().getSerializationConfig().getCompactSerializationConfig())
				.keySet());
		Released.pin("compact-types.jsonl", (file) -> Files.write(file, types.values()));
	}

	/** A released member sends its schemas before its first values. */
	private void addReleasedSchemas() throws IOException {
		for (Sample type : Released.samples("compact-types")) {
			List<FieldDescriptor> fields = new ArrayList<>();
			type.json()
				.required("fields")
				.forEachEntry(
						(name, kind) -> fields.add(new FieldDescriptor(name, FieldKind.valueOf(kind.asString()))));
			this.member.getOriginal().node.getSchemaService().putLocal(new Schema(type.text("name"), fields));
		}
	}

	/** Nobody writes bytes by hand, so a new input names its class, and has values. */
	private Object input(Sample sample) throws ClassNotFoundException {
		if (sample.json().has("written")) {
			return this.member.getSerializationService().toObject(new HeapData(sample.bytes("written")));
		}
		Class<?> type = Class.forName(sample.json().remove("class").asString());
		return JsonMapper.shared().readValue(sample.text("values"), type);
	}

	private static String line(Schema schema) {
		ObjectNode line = JsonMapper.shared().createObjectNode().put("name", schema.getTypeName());
		ObjectNode fields = line.putObject("fields");
		schema.getFieldNames()
			.stream()
			.sorted()
			.forEach((name) -> fields.put(name, schema.getField(name).getKind().name()));
		return line.toString();
	}

}
