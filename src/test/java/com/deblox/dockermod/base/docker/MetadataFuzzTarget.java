package com.deblox.dockermod.base.docker;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.fuzz.FuzzTarget;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * {@link ImageMetadataLimit} and {@link EventLines} leave large labels out of a daemon's
 * JSON. What remains is JSON, and small answers stay as they are.
 */
class MetadataFuzzTarget extends FuzzTarget {

	/** Takes the place of the first tilde, and ends just before the limit of a text. */
	private static final String LONG = "x".repeat(64 * 1024 - 3);

	private static final int LONGEST_EVENT = 1000;

	@Override
	protected boolean check(byte[] input) throws IOException {
		String text = text(input).replace('\n', ' ');
		byte[] json = text.replaceFirst("~", LONG).getBytes(StandardCharsets.UTF_8);
		byte[] image = new ImageMetadataLimit(new ByteArrayInputStream(json)).readAllBytes();
		JsonNode whole = read(json);
		if (whole == null || !whole.isObject() || json[0] != '{') {
			return false;
		}
		assertThat(read(image)).isNotNull();
		byte[] event = new EventLines(new ByteArrayInputStream(json), LONGEST_EVENT).next();
		if (json.length <= LONGEST_EVENT) {
			assertThat(image).isEqualTo(json);
			assertThat(event).isEqualTo(json);
		}
		else if (event != null) {
			JsonNode shortened = JsonMapper.shared().readTree(event);
			assertThat(shortened.propertyNames()).containsExactlyElementsOf(whole.propertyNames());
			assertThat(shortened.at("/Actor/Attributes").has(Labels.OMITTED))
				.isEqualTo(whole.at("/Actor/Attributes").isObject());
		}
		return true;
	}

	private static @Nullable JsonNode read(byte[] json) {
		try {
			// as text, because Jackson would also detect UTF-16
			return JsonMapper.shared().readTree(text(json));
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	@Override
	protected List<byte[]> samples() {
		return utf8("{\"Id\":\"a\",\"Labels\":{\"a\":\"~}\\\"\",\"b\":\"\"},\"Config\": {\"Env\":[\"{\"]}}",
				"{\"CreatedBy\":\"~a\\u0041\\\\ü€\\\"\",\"Size\":1}",
				"{\"Action\":\"start\",\"Actor\":{\"ID\":\"1\",\"Attributes\":{\"a\":\"~\",\"name\":\"web\"}}}");
	}

	@Override
	protected List<byte[]> tokens() {
		return utf8("~", "\\", "\\\"", "\\u0041", "\\ud83d\\ude00", "😀", "{", "}", "\"Labels\":{},", "\"a\":[{}],");
	}

	@Override
	protected int mutations() {
		return 150;
	}

}
