package com.deblox.dockermod.core.events;

import java.util.List;

import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;

/**
 * Several events of one node in one message.
 *
 * @param messages the events, in order
 */
record EventBatch(List<EventMessage> messages) {

	/** The wire format: nodes of other versions read these field names. */
	static final class Serializer implements CompactSerializer<EventBatch> {

		@Override
		public EventBatch read(CompactReader reader) {
			EventMessage[] messages = reader.readArrayOfCompact("messages", EventMessage.class);
			return new EventBatch((messages != null) ? List.of(messages) : List.of());
		}

		@Override
		public void write(CompactWriter writer, EventBatch batch) {
			writer.writeArrayOfCompact("messages", batch.messages().toArray(EventMessage[]::new));
		}

		@Override
		public String getTypeName() {
			return "dockermod.events";
		}

		@Override
		public Class<EventBatch> getCompactClass() {
			return EventBatch.class;
		}

	}

}
