package com.deblox.dockermod.features.backups.save;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.features.helpers.HelperContainer;

/**
 * What the command {@code origins} of {@code copy.sh} says of a volume or a folder.
 *
 * @param birth when it was created, or an empty string if its file system does not know
 * @param device the number of its file system until the next boot
 * @param fileSystem what identifies that across boots
 */
record MountOrigin(boolean hasFiles, String birth, String device, String fileSystem) {

	/** Returns those of the trees that exist. */
	static Map<String, MountOrigin> readAll(HelperContainer helper, Collection<String> trees) {
		List<String> asked = List.copyOf(trees);
		return asked.isEmpty() ? Map.of() : parse(asked, helper.open(asked, "origins").text());
	}

	static Map<String, MountOrigin> parse(List<String> trees, String output) {
		String[] records = output.split("\0", -1);
		Map<String, MountOrigin> origins = new HashMap<>();
		// the last piece is empty, or cut off
		for (int i = 0; i < Math.min(trees.size(), records.length - 1); i++) {
			String[] words = records[i].split(" ", 4);
			if (words.length == 4) {
				origins.put(trees.get(i), new MountOrigin(words[0].equals("files"),
						words[1].matches("[1-9][0-9.]*") ? words[1] : "", words[2], words[3]));
			}
		}
		return origins;
	}

}
