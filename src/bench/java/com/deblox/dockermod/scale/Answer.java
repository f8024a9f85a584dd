package com.deblox.dockermod.scale;

import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The answer of a node or a stand-in.
 *
 * @param status the HTTP status, or 0 if no answer came
 * @param body the body, or the reason why no answer came
 */
record Answer(int status, String body) {

	boolean isOk() {
		return this.status / 100 == 2;
	}

	JsonNode json() {
		return JsonMapper.shared().readTree(this.body);
	}

	@Override
	public String toString() {
		return this.status + " " + this.body.substring(0, Math.min(200, this.body.length())).strip();
	}

}
