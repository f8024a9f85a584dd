package com.deblox.dockermod.features.deploys.checks;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.deploys.extensions.FollowedBranches;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the files of developers out of a project that follows a branch. Compose finds an
 * override file and {@code .env} without any option.
 *
 * @param files those of the deploy
 */
record BranchFiles(FollowedBranches.Branch branch, Map<String, String> files, Findings findings) {

	/** Stands for the folder of the connection. */
	private static final String ROOT = "/checkout/folder";

	/** Objects to an override file that nobody has chosen. */
	void reportPush() {
		List<String> all = composeFilesOf(this.files);
		List<String> overrides = all.stream().skip(1).filter(ProjectLayout.OVERRIDES::contains).toList();
		if (this.branch.composeFiles().isEmpty() && !overrides.isEmpty()) {
			this.findings.report(FindingKind.OVERRIDE_FILE, "The repository has " + String.join(", ", overrides)
					+ ", which compose adds by itself, and which often opens ports for developers. An administrator must choose: '"
					+ this.branch.connect() + asOptions(all.stream().filter((name) -> !overrides.contains(name)))
					+ "' leaves it out, and with a further" + asOptions(overrides.stream()) + ", all pushes use it.");
		}
	}

	/**
	 * Objects to a deploy by hand that has other files than the pushes.
	 * @param last the files of the last deploy, which show what the repository has
	 */
	void reportByHand(@Nullable Map<String, String> last) {
		List<String> own = composeFilesOf(this.files);
		List<String> named = inProject(this.branch.composeFiles());
		List<String> pushed = !named.isEmpty() ? named
				: (last != null) ? composeFilesOf(last) : own.stream().limit(1).toList();
		List<String> ownEnv = envFilesOf(this.files);
		List<String> namedEnv = inProject(this.branch.envFiles());
		List<String> pushedEnv = !namedEnv.isEmpty() ? namedEnv : (last != null) ? envFilesOf(last) : List.of();
		boolean isSame = (own.equals(pushed) || (named.isEmpty() && pushed.isEmpty()))
				&& (namedEnv.isEmpty() ? pushedEnv.containsAll(ownEnv) : ownEnv.equals(namedEnv));
		if (!isSame) {
			String options = (asOptions(pushed.stream().filter((name) -> named.isEmpty())) + " "
					+ this.branch.options())
				.strip();
			this.findings.report(FindingKind.OTHER_FILES,
					"This deploy reads " + listed(own, ownEnv) + ", and the pushes to " + this.branch.name() + " read "
							+ (pushed.isEmpty() ? "other files" : listed(pushed, pushedEnv))
							+ ": push your change, or deploy from a clean checkout"
							+ (options.isEmpty() ? "" : " with " + options) + ".");
		}
	}

	/** A connection starts at its folder, and a deploy at that of its first file. */
	private List<String> inProject(List<String> names) {
		String folder = this.branch.composeFiles()
			.stream()
			.findFirst()
			.map((first) -> UnixPaths.parent(UnixPaths.resolve(ROOT, first)))
			.orElse(ROOT);
		return names.stream()
			.map((name) -> UnixPaths.resolve(ROOT, name))
			.filter((path) -> path.startsWith(folder + "/"))
			.map((path) -> UnixPaths.relativize(folder, path))
			.toList();
	}

	/** Leaves out the files of the host's folder, which count for each deploy. */
	private static List<String> composeFilesOf(Map<String, String> files) {
		DeployOptions options = DeployOptions.of(files);
		return options.composeFiles().stream().filter((name) -> !options.ofHost().contains(name)).toList();
	}

	private static List<String> envFilesOf(Map<String, String> files) {
		DeployOptions options = DeployOptions.of(files);
		boolean hasDotEnv = files.containsKey(".env") && !options.ofHost().contains(".env");
		return (options.envFiles().isEmpty() && hasDotEnv) ? List.of(".env") : options.envFiles();
	}

	private static String listed(List<String> composeFiles, List<String> envFiles) {
		return Stream.concat(composeFiles.stream(), envFiles.stream()).collect(Collectors.joining(", "));
	}

	private static String asOptions(Stream<String> composeFiles) {
		return composeFiles.map((name) -> " -f " + name).collect(Collectors.joining());
	}

	/** Leaves out the texts, which can hold secrets. */
	@Override
	public String toString() {
		return this.files.keySet().toString();
	}

}
