package com.deblox.dockermod.features.logs;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

import com.deblox.dockermod.base.docker.LogPosition;
import com.deblox.dockermod.base.docker.LogReader;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.core.streams.JsonLine;
import com.deblox.dockermod.core.streams.StreamedContainer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads what the node of a container found in its log.
 *
 * @param position how far the log was searched
 */
record FoundLines(StreamedContainer container, LogPosition position, LogFeed feed) {

	void copy(InputStream body, boolean isWanted) throws IOException, InterruptedException {
		BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8));
		boolean hasGap = false;
		for (String next = lines.readLine(); next != null; next = lines.readLine()) {
			JsonNode found = parse(next);
			if (found.has("searched")) {
				String time = found.path("time").asString("");
				if (!time.isEmpty()) {
					this.position.set(time, found.path("lines").asInt(0));
				}
				this.feed.searched(found.path("searched").asLong(0), found.path("hits").asLong(0),
						time.isEmpty() ? Instant.MIN : this.position.time());
			}
			else if (found.has("notice")) {
				throw new EngineException(ErrorCode.BAD_REQUEST, this.container.node(),
						found.path("notice").asString(""));
			}
			else if (isWanted && found.has("line")) {
				this.feed.put(LogReader.Line.timeOf(found.path("time").asString("")),
						(hasGap ? new JsonLine().with("gap", true).with(this.container).line() : "") + describe(found));
			}
			hasGap = found.has("gap");
		}
	}

	static JsonNode parse(String line) throws IOException {
		try {
			return JsonMapper.shared().readTree(line);
		}
		catch (JacksonException ex) {
			throw new IOException("The search broke off inside a line", ex);
		}
	}

	private String describe(JsonNode found) {
		return new JsonLine().with("time", found.path("time").asString(""))
			.with(this.container)
			.with("stream", found.path("stream").asString(""))
			.with("line", found.path("line").asString(""))
			.flag("cut", found.path("cut").asBoolean(false))
			.flag("hit", found.path("hit").asBoolean(false))
			.line();
	}

}
