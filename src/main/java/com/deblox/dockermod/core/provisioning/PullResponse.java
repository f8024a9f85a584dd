package com.deblox.dockermod.core.provisioning;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds the error in a daemon's response to a pull or a load. The daemon sends status 200
 * before the work begins, and later errors as part of the progress.
 */
public final class PullResponse {

	private static final List<String> NOT_FOUND = List.of("not found", "manifest unknown", "does not exist",
			"access denied", "name unknown");

	private static final int MAX_TEXT = 64 * 1024;

	private static final Pattern LOADED = Pattern.compile("Loaded image ID: (sha256:[0-9a-f]{64})");

	/**
	 * The containerd store reports this failure of a load, as on a full disk, only as a
	 * message.
	 */
	private static final String NOT_UNPACKED = "Error unpacking image ";

	private PullResponse() {
	}

	/**
	 * Finds the error in the progress stream.
	 * @param progress the body of a response with status 200
	 * @return the message of the daemon, or {@code null} if there is no error
	 */
	public static @Nullable String errorIn(byte[] progress) {
		return read(new ByteArrayInputStream(progress)).error();
	}

	/** Reads the progress stream to its end, as it arrives. */
	public static Progress read(InputStream progress) {
		String error = null;
		StringBuilder text = new StringBuilder();
		try (MappingIterator<JsonNode> objects = JsonMapper.shared().readerFor(JsonNode.class).readValues(progress)) {
			while (objects.hasNext()) {
				JsonNode object = objects.next();
				if (object.has("errorDetail") || object.has("error")) {
					error = object.path("errorDetail").path("message").asString(object.path("error").asString(""));
				}
				String message = object.path("stream").asString("");
				if (message.startsWith(NOT_UNPACKED)) {
					error = message.strip();
				}
				if (text.length() < MAX_TEXT) {
					text.append(message);
				}
			}
		}
		catch (JacksonException ex) {
			error = "the progress broke off: it is not JSON";
		}
		return new Progress(error, text.toString());
	}

	/**
	 * Returns the HTTP status for an error in the progress.
	 * @param error the message of the daemon
	 * @return 404 if the registry has no such image, or denies it to this client; else
	 * 500
	 */
	public static int statusOf(String error) {
		String text = error.toLowerCase(Locale.ROOT);
		return NOT_FOUND.stream().anyMatch(text::contains) ? 404 : 500;
	}

	/**
	 * Returns the response to a failed pull, with the status that fits the error; or
	 * {@code null} if the pull succeeded.
	 */
	public static @Nullable NodeResponse failureOf(NodeResponse response) {
		if (!(response instanceof NodeResponse.Answered answered) || response.isError()) {
			return response.isError() ? response : null;
		}
		String error = errorIn(answered.body());
		if (error == null) {
			return null;
		}
		EngineResponse failure = EngineResponse.error(answered.node(), statusOf(error), error);
		return NodeResponse.Answered.of(failure.withHeaders(answered.headers()));
	}

	/**
	 * The progress as a whole.
	 *
	 * @param error the message of the daemon, or {@code null} if there is no error
	 * @param text the messages for the user
	 */
	public record Progress(@Nullable String error, String text) {

		/** Returns the id that a successful load has given an image without a tag. */
		public @Nullable String loadedId() {
			Matcher loaded = LOADED.matcher(this.text);
			return (this.error == null && loaded.find()) ? loaded.group(1) : null;
		}

		/** Says why there is no {@link #loadedId}. */
		public String loadError() {
			return Objects.requireNonNullElse(this.error, "the daemon did not name the loaded image");
		}

	}

}
