package com.deblox.dockermod.cluster.replication;

import com.deblox.dockermod.cluster.replication.DurableMap.Value;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Gives the values of a {@link DurableMap} their times, and orders them by these. */
final class ValueTimes {

	private ValueTimes() {
	}

	/** Returns the JSON of a value with a time. */
	static String stamp(Value value, long time) {
		ObjectNode json = JsonMapper.shared().valueToTree(value);
		return JsonMapper.shared().writeValueAsString(json.put("changed", time));
	}

	/**
	 * Orders all values of a key, and must stay the same in later versions. It compares
	 * the texts of the writers, which are equal on all nodes. At equal times the longer
	 * one wins, so that a deletion loses against content.
	 */
	static boolean isNewer(Value value, String json, Value other, String otherJson) {
		if (value.changed() != other.changed()) {
			return value.changed() > other.changed();
		}
		return (json.length() != otherJson.length()) ? json.length() > otherJson.length()
				: json.compareTo(otherJson) > 0;
	}

}
