package com.deblox.dockermod.server.rest;

import com.deblox.dockermod.base.settings.ParserError;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.core.ErrorReportConfiguration;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads messages: one JSON object without duplicate fields. Keeps numbers exactly, and
 * describes each mistake in a sentence.
 */
public final class StrictJson {

	static final int MAX_DEPTH = 100;

	private static final String EXAMPLE = "a JSON object is expected, as in {\"action\": \"list-nodes\"}";

	private static final JsonMapper MAPPER = JsonMapper
		.builder(JsonFactory.builder()
			.enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
			.streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
			.errorReportConfiguration(
					ErrorReportConfiguration.builder().maxErrorTokenLength(40).maxRawContentLength(0).build())
			.build())
		.enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
		.build();

	private StrictJson() {
	}

	public static ObjectNode readObject(byte[] body) {
		JsonNode node = read(body);
		if (node instanceof ObjectNode object) {
			return object;
		}
		String what = node.isMissingNode() ? "The body is empty" : "The body is " + MessageField.describe(node);
		throw BadRequests.badRequest(what + ": " + EXAMPLE);
	}

	public static byte[] write(Object value) {
		return MAPPER.writeValueAsBytes(value);
	}

	private static JsonNode read(byte[] body) {
		try {
			return MAPPER.readTree(body);
		}
		catch (StreamConstraintsException ex) {
			throw BadRequests.badRequest("The JSON is too large: use at most " + MAX_DEPTH
					+ " levels, names of at most 50000 characters, and numbers of at most 1000 digits");
		}
		catch (UnexpectedEndOfInputException ex) {
			throw BadRequests.badRequest("The body is not JSON: it ends too early" + position(ex) + "; " + EXAMPLE);
		}
		catch (MismatchedInputException ex) {
			throw BadRequests.badRequest("The body is not JSON: something follows the object. Send one object");
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest(describe(ex));
		}
	}

	private static String describe(JacksonException ex) {
		if (ex.getCause() instanceof NumberFormatException) {
			return "The body holds a number that is too large or too small to be kept exactly";
		}
		String message = ex.getOriginalMessage();
		if (message.startsWith("Duplicate Object property")) {
			String name = message.substring(message.indexOf('"') + 1, message.lastIndexOf('"'));
			return "The field \"" + BadRequests.shown(name) + "\" is there twice" + position(ex) + ": use it once";
		}
		if (message.startsWith("Invalid UTF-8")) {
			return "The body is not JSON: Invalid UTF-8" + position(ex)
					+ "; send it in UTF-8, not in Latin-1 or a code page of Windows";
		}
		return "The body is not JSON: " + ParserError.describe(ex)
				+ "; names and strings need double quotes, as in {\"image\": \"ubuntu\"}";
	}

	private static String position(JacksonException ex) {
		TokenStreamLocation location = ex.getLocation();
		if (location == null || location.getLineNr() < 1) {
			return "";
		}
		return " at line " + location.getLineNr() + " column " + location.getColumnNr();
	}

}
