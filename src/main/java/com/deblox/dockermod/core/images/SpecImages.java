package com.deblox.dockermod.core.images;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.MountRequest;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Reads and replaces the images that a create spec names: the container's own, and those
 * that it mounts.
 */
public final class SpecImages {

	private static final String IMAGE = "Image";

	private static final String SOURCE = "Source";

	private SpecImages() {
	}

	/**
	 * Returns the names or ids of the images that a create spec mounts.
	 */
	public static List<String> mounted(JsonNode spec) {
		return mounts(spec).stream().map((mount) -> mount.path(SOURCE).asString("")).distinct().toList();
	}

	/** Returns the container's own image, and then those that it mounts. */
	static List<String> all(JsonNode spec) {
		List<String> all = new ArrayList<>();
		all.add(spec.path(IMAGE).asString(""));
		all.addAll(mounted(spec));
		return all;
	}

	/**
	 * Replaces the names of the images.
	 * @param spec the create spec, which is changed
	 * @param name returns the new name for a name
	 * @return whether a name has changed
	 */
	public static boolean replace(JsonNode spec, UnaryOperator<String> name) {
		boolean isChanged = spec instanceof ObjectNode object && replace(object, IMAGE, name);
		for (ObjectNode mount : mounts(spec)) {
			isChanged = replace(mount, SOURCE, name) || isChanged;
		}
		return isChanged;
	}

	private static boolean replace(ObjectNode object, String field, UnaryOperator<String> name) {
		String before = object.path(field).asString("");
		String after = name.apply(before);
		if (after.equals(before)) {
			return false;
		}
		object.put(field, after);
		return true;
	}

	private static List<ObjectNode> mounts(JsonNode spec) {
		List<ObjectNode> mounts = new ArrayList<>();
		for (MountRequest mount : new CreateRequest(spec).settings().mounts()) {
			if (mount.json() instanceof ObjectNode object && mount.type().equals("image")) {
				mounts.add(object);
			}
		}
		return mounts;
	}

}
