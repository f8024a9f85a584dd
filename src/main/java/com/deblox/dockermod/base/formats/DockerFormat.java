package com.deblox.dockermod.base.formats;

import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

import com.deblox.dockermod.base.engine.EngineResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and converts bodies, ids, names, times and errors of Docker's API.
 */
public final class DockerFormat {

	/** Stands for the address of the host in {@code --add-host}. */
	public static final String HOST_GATEWAY = "host-gateway";

	/** The length of the ids that clients show. */
	public static final int SHORT_ID = 12;

	private static final int WHOLE_ID = 64;

	private DockerFormat() {
	}

	/**
	 * Reads a body whose errors the daemon reports.
	 * @return the missing node if there is no body, and an empty object if it is not JSON
	 */
	public static JsonNode readLeniently(byte @Nullable [] body) {
		try {
			return JsonMapper.shared().readTree((body != null) ? body : new byte[0]);
		}
		catch (JacksonException ex) {
			return JsonMapper.shared().createObjectNode();
		}
	}

	/**
	 * Reads only the id of an inspected object. It need not come first: Docker 29 sorts
	 * the keys.
	 */
	public static @Nullable String readId(byte[] inspected) {
		try (JsonParser parser = JsonMapper.shared().createParser(inspected)) {
			parser.nextToken();
			for (String name = parser.nextName(); name != null; name = parser.nextName()) {
				if (name.equals("Id")) {
					return parser.nextStringValue();
				}
				parser.nextToken();
				parser.skipChildren();
			}
			return null;
		}
	}

	/** Reads a list of texts. A missing list is empty. */
	public static List<String> texts(JsonNode list) {
		return list.valueStream().map((one) -> one.asString("")).toList();
	}

	/** Adds warnings to a response, unless it is an error. */
	public static EngineResponse withWarnings(EngineResponse response, List<String> warnings) {
		return (warnings.isEmpty() || response.isError()) ? response
				: response.withBody(withWarnings(response.readBody(), warnings));
	}

	/**
	 * Adds warnings to the response to a create or an update. Clients print them.
	 * @param answer the JSON of the daemon
	 * @return the new JSON, or the same bytes if they are no JSON object
	 */
	public static byte[] withWarnings(byte[] answer, List<String> warnings) {
		try {
			if (JsonMapper.shared().readTree(answer) instanceof ObjectNode object) {
				warnings.forEach(object.withArrayProperty("Warnings")::add);
				return JsonMapper.shared().writeValueAsBytes(object);
			}
		}
		catch (JacksonException ex) {
			// the client reports what it cannot read
		}
		return answer;
	}

	/**
	 * Whether a text is a full id. Docker also uses one as the name of an anonymous
	 * volume.
	 */
	public static boolean isId(String text) {
		return text.length() == WHOLE_ID && isIdOrBeginning(text);
	}

	/**
	 * Whether a reference can be an id, or an id prefix. It can also be a name.
	 */
	public static boolean isIdOrBeginning(String reference) {
		// faster than a pattern, which matters for whole shards of the index
		for (int i = 0; i < reference.length(); i++) {
			char digit = reference.charAt(i);
			if (!HexFormat.isHexDigit(digit) || Character.isUpperCase(digit)) {
				return false;
			}
		}
		return !reference.isEmpty() && reference.length() <= WHOLE_ID;
	}

	/**
	 * Returns a container's name without the leading slash, if it has one.
	 */
	public static String withoutSlash(String name) {
		return name.startsWith("/") ? name.substring(1) : name;
	}

	/** Makes one line of an error, which can have lines that a container wrote. */
	public static String oneLine(String error) {
		return error.replaceAll("\\p{Cc}+", " ");
	}

	/**
	 * Writes a time as the parameters {@code since} and {@code until} take it.
	 * @return the seconds since 1970, with nine decimals
	 */
	public static String unixTime(Instant time) {
		return String.format(Locale.ROOT, "%d.%09d", time.getEpochSecond(), time.getNano());
	}

	/**
	 * Whether an entry of {@code --add-host} gives a name to the container's own host.
	 */
	public static boolean isHostGateway(String entry) {
		return entry.endsWith(":" + HOST_GATEWAY) || entry.endsWith("=" + HOST_GATEWAY);
	}

}
