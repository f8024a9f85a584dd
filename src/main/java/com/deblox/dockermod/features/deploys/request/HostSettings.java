package com.deblox.dockermod.features.deploys.request;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.EnvReferences;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectDraft;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.features.projectfiles.ProjectTree;
import com.deblox.dockermod.features.projectfiles.StoredProject;
import org.jspecify.annotations.Nullable;

/**
 * Completes the files of a deploy from another folder with those that compose would read
 * in the project's own: its {@code .env}, its override file, and optional env files.
 *
 * @param place the folder and its host, for messages
 * @param reader reads those of some files that the folder has
 */
record HostSettings(String place, Function<Collection<String>, Map<String, String>> reader, Findings findings) {

	/**
	 * Adds the files that only the host has, and returns their names.
	 * @param composeFiles gets the override file
	 * @param wantsOverride whether compose would look for one
	 * @param wantsDotEnv whether it would look for {@code .env}
	 */
	List<String> addTo(Map<String, String> texts, List<String> composeFiles, boolean wantsOverride,
			boolean wantsDotEnv) {
		List<String> added = new ArrayList<>();
		if (wantsOverride && composeFiles.size() == 1) {
			Map<String, String> found = this.reader.apply(ProjectLayout.OVERRIDES);
			added.addAll(take(ProjectLayout.OVERRIDES.stream()
				.filter(found::containsKey)
				.limit(1)
				.filter((name) -> !texts.containsKey(name))
				.toList(), texts));
			composeFiles.addAll(added);
		}
		Set<String> envFiles = new TreeSet<>(new EnvReferences(texts).envFiles());
		if (wantsDotEnv) {
			envFiles.add(".env");
		}
		envFiles.removeIf((name) -> texts.containsKey(name) || !ProjectDraft.isName(name));
		added.addAll(take(envFiles, texts));
		if (wantsOverride && added.contains(".env")
				&& texts.getOrDefault(".env", "")
					.lines()
					.anyMatch((line) -> line.matches("\\s*(export +)?COMPOSE_FILE *=.*"))) {
			this.findings.report(FindingKind.HOST_SETTINGS, "The file .env in " + this.place
					+ " sets COMPOSE_FILE, which would not count: name the compose files with --file.");
		}
		return added;
	}

	/**
	 * Objects to settings of the host that the project has not used so far. An earlier
	 * deploy can have left them in the folder.
	 */
	void checkNew(List<String> added, @Nullable StoredProject stored, ProjectLayout known) {
		Map<String, String> last = (stored != null) ? stored.files() : Map.of();
		DeployOptions options = DeployOptions.of(last);
		for (String name : added.stream()
			.filter((one) -> one.equals(".env") || ProjectLayout.OVERRIDES.contains(one))
			.toList()) {
			if (name.equals(".env") ? (stored != null && !last.containsKey(name))
					: !known.composeFiles().contains(name)) {
				this.findings.report(FindingKind.HOST_SETTINGS, "The file " + name + " in " + this.place
						+ " would count from now on, and the project has run without it: check it, or delete it there.");
			}
			else if (last.containsKey(DeployOptions.FILE) && last.containsKey(name) && !options.cameFromOwnFolder()
					&& !options.ofHost().contains(name)) {
				this.findings.report(FindingKind.HOST_SETTINGS,
						"The last deploy has sent " + name + ", and this one lacks it, but its copy in " + this.place
								+ " would still count: check it, or delete it there.");
			}
		}
	}

	/** Puts the host's texts among the files, and returns the names that it has. */
	List<String> take(Collection<String> names, Map<String, String> texts) {
		List<String> taken = new ArrayList<>();
		new TreeMap<>(this.reader.apply(names)).forEach((name, text) -> {
			if (text.contains(ProjectTree.UNREADABLE)) {
				this.findings.report(FindingKind.HOST_SETTINGS, "The file " + name + " in " + this.place
						+ " would not count, because it is too large, no text, or a link out of that folder: replace it with a text file.");
			}
			else {
				texts.put(name, text);
				taken.add(name);
				this.findings.report(FindingKind.HOST_FILE,
						"The project also uses the file " + name + " in " + this.place + ".");
			}
		});
		return taken;
	}

}
