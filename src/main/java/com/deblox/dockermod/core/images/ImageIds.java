package com.deblox.dockermod.core.images;

import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ImageReference;

/**
 * A snapshot of the ids that clients see for the images of this host's daemon. One image
 * has several if its tags first appeared in different image stores.
 *
 * @param changes the number of changes of the tags until then
 * @param ids the ids in the cluster by those of the daemon, where they differ
 * @param tags the tags that have another id than their image
 */
record ImageIds(long changes, Map<String, String> ids, Map<String, Tag> tags) {

	static final String ALGORITHM = "sha256:";

	private static final Pattern REFERENCE = Pattern.compile("(?:sha256:)?[0-9a-f]{4,64}");

	boolean isEmpty() {
		return this.ids.isEmpty() && this.tags.isEmpty();
	}

	/** Returns the id in the cluster for an id of the daemon, both as digits. */
	String inCluster(String digits) {
		String id = this.ids.get(ALGORITHM + digits);
		return (id != null) ? id.substring(ALGORITHM.length()) : digits;
	}

	/** Returns the digits that an image has under a name, if the name still means it. */
	String inCluster(String digits, String name) {
		Tag tag = this.tags.isEmpty() ? null : this.tags.get(ImageReference.asListed(name));
		return (tag != null && tag.own().endsWith(digits)) ? tag.id().substring(ALGORITHM.length()) : inCluster(digits);
	}

	/**
	 * Returns the daemon's id or tag for an id in the cluster, or for a prefix of one;
	 * any other reference stays.
	 */
	String ofDaemon(String reference) {
		return ofDaemon(reference, Map.Entry::getKey);
	}

	/** Like {@link #ofDaemon(String)}, but never turns an id into a tag. */
	String idOfDaemon(String reference) {
		return ofDaemon(reference, (tag) -> tag.getValue().own());
	}

	private String ofDaemon(String reference, Function<Map.Entry<String, Tag>, String> ofTag) {
		if (!REFERENCE.matcher(reference).matches()) {
			return reference;
		}
		String beginning = reference.startsWith(ALGORITHM) ? reference : ALGORITHM + reference;
		return Stream.concat(
				this.ids.entrySet().stream().filter((id) -> id.getValue().startsWith(beginning)).map(Map.Entry::getKey),
				this.tags.entrySet().stream().filter((tag) -> tag.getValue().id().startsWith(beginning)).map(ofTag))
			.findFirst()
			.orElse(reference);
	}

	/**
	 * The image of a tag.
	 *
	 * @param own its id at the daemon
	 * @param id its id in the cluster
	 */
	record Tag(String own, String id) {
	}

}
