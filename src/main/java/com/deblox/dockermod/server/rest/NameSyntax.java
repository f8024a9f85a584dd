package com.deblox.dockermod.server.rest;

import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Checks the names of containers and images in messages, so that no name changes the path
 * of a request to the daemon.
 */
public final class NameSyntax {

	private static final int MAX_LENGTH = 256;

	private static final Pattern CONTAINER = Pattern.compile("/?[a-zA-Z0-9][a-zA-Z0-9_.-]+");

	private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9\\[][A-Za-z0-9._/:@\\[\\]-]*");

	private NameSyntax() {
	}

	/** Returns the path of an operation on a container. */
	public static DockerPath container(String reference, String... operation) {
		String name = DockerFormat.withoutSlash(reference);
		if (name.length() > MAX_LENGTH || hasControlCharacters(name) || hasInvalidSegments(name)) {
			throw BadRequests.badRequest("The field \"id\" is \"" + BadRequests.shown(reference)
					+ "\": it must be a container's id, the beginning of one, its name, or node/name, of at most "
					+ MAX_LENGTH + " characters");
		}
		String[] segments = new String[2 + operation.length];
		segments[0] = "containers";
		segments[1] = reference;
		System.arraycopy(operation, 0, segments, 2, operation.length);
		return DockerPath.of(segments);
	}

	/** Returns the name for a new container, without a leading slash. */
	public static String newContainer(String name) {
		if (name.length() > MAX_LENGTH || !CONTAINER.matcher(name).matches()) {
			throw BadRequests.badRequest("The field \"name\" is \"" + BadRequests.shown(name)
					+ "\": it must be two or more letters, digits, '_', '.' and '-', beginning with a letter or digit, "
					+ "at most " + MAX_LENGTH);
		}
		return DockerFormat.withoutSlash(name);
	}

	public static String image(String image) {
		if (image.length() > 2 * MAX_LENGTH || !IMAGE.matcher(image).matches() || hasInvalidSegments(image)) {
			throw BadRequests.badRequest("The field \"image\" is \"" + BadRequests.shown(image)
					+ "\": it must be an image, as in ubuntu, registry:5000/team/app:1.2 or app@sha256:…");
		}
		return image;
	}

	private static boolean hasControlCharacters(String text) {
		for (int i = 0; i < text.length(); i++) {
			char c = text.charAt(i);
			if (Character.isISOControl(c) || Character.isSurrogate(c) || c == '\u2028' || c == '\u2029') {
				return true;
			}
		}
		return false;
	}

	private static boolean hasInvalidSegments(String text) {
		for (String segment : text.split("/", -1)) {
			if (segment.isEmpty() || segment.equals(".") || segment.equals("..")) {
				return true;
			}
		}
		return false;
	}

}
