package com.deblox.dockermod.core.networks;

import java.util.function.BiFunction;
import java.util.function.Supplier;

import com.deblox.dockermod.base.bytes.BytePattern;
import com.deblox.dockermod.base.client.EventDetails;
import com.deblox.dockermod.base.formats.IdField;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replaces the ids of networks in a daemon's events. Each event is one line.
 */
final class NetworkEvents {

	private static final BytePattern TYPE = new BytePattern("\"Type\":\"network\"");

	private static final IdField ID = new IdField("ID");

	private final BiFunction<String, Supplier<String>, String> ids;

	/**
	 * Takes a function that gives the new id for an id and the name of its network.
	 */
	NetworkEvents(BiFunction<String, Supplier<String>, String> ids) {
		this.ids = ids;
	}

	/**
	 * Replaces the ids in some lines.
	 * @param bytes the lines, which change
	 * @param from the index of the first byte of a line
	 * @param to the index after the last byte of a line
	 */
	void replace(byte[] bytes, int from, int to) {
		for (int type = TYPE.find(bytes, from, to); type >= 0; type = TYPE.find(bytes, type + 1, to)) {
			int start = type;
			while (start > from && bytes[start - 1] != '\n') {
				start--;
			}
			int end = type;
			while (end < to && bytes[end] != '\n') {
				end++;
			}
			int first = start;
			int length = end - start;
			ID.replace(bytes, start, end, (id) -> this.ids.apply(id, () -> name(bytes, first, length)));
		}
	}

	private static String name(byte[] bytes, int start, int length) {
		try {
			return new EventDetails(JsonMapper.shared().readTree(bytes, start, length)).attribute("name");
		}
		catch (JacksonException ex) {
			return "";
		}
	}

}
