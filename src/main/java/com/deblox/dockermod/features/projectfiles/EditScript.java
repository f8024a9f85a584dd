package com.deblox.dockermod.features.projectfiles;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.features.files.HostFolders;
import org.springframework.core.io.ClassPathResource;

/**
 * The shell script that brings back the edits which the rollback of one deploy has set
 * aside. It lies beside their copies until it has run, so it is also the record of them.
 *
 * @param folder the absolute path of the project's folder
 * @param deploy tells the deploy from the others of this folder
 */
public record EditScript(String folder, String deploy) {

	private static final int MOST_BYTES = 16_000_000;

	/**
	 * Other versions read these lines. The group is a path in the quotes of the shell.
	 */
	private static final Pattern STEP = Pattern.compile("^(?:restore|remove) '(.*)'[ \\d:]*$",
			Pattern.MULTILINE | Pattern.UNIX_LINES);

	static String restore(String path) {
		return "restore " + quote(path);
	}

	static String restoreText(String path, DeployOptions.Mode mode) {
		return restore(path) + " " + Long.toOctalString(mode.mode() & DeployOptions.PERMISSIONS) + " "
				+ Objects.requireNonNullElse(mode.user(), 0L) + ":" + Objects.requireNonNullElse(mode.group(), 0L);
	}

	static String remove(String path) {
		return "remove " + quote(path);
	}

	private static String quote(String text) {
		return "'" + text.replace("'", "'\\''").replace("\n", "'\"$newline\"'") + "'";
	}

	/**
	 * Adds steps, before the rollback changes their paths. A repeated attempt finds a
	 * path half changed, so the first step for it counts.
	 * @param copies the name of the deploy among the kept copies
	 * @return a line for the client if the folder refuses the script, which must not keep
	 * the old version from running
	 */
	List<String> add(List<String> steps, String copies, HostFolders folders, RequestContext context) {
		try (HostFolders.Folder open = steps.isEmpty() ? null : folders.open(this.folder, context)) {
			if (open != null) {
				String text = Objects.requireNonNullElseGet(open.read(name(), MOST_BYTES), () -> head(copies));
				Set<String> known = Set.copyOf(paths(text));
				open.write(Map.of(name(),
						text + steps.stream()
							.filter((step) -> !known.containsAll(paths(step)))
							.map((step) -> step + "\n")
							.collect(Collectors.joining())),
						(name) -> FolderWriter.PRIVATE);
			}
			return List.of();
		}
		catch (EngineException ex) {
			if (ex.errorCode().isHostUnavailable() || ex.errorCode().mayHaveHappened()) {
				throw ex;
			}
			return List.of("Copy your edits back from " + FolderWriter.KEPT
					+ " by hand, because the node cannot write a script for that: " + ex.getMessage());
		}
	}

	/** Returns the paths of the edits, or none if the script is gone. */
	List<String> read(HostFolders folders, RequestContext context) {
		try (HostFolders.Folder open = folders.open(this.folder, context)) {
			return (open != null) ? paths(Objects.toString(open.read(name(), MOST_BYTES), "")) : List.of();
		}
	}

	String command() {
		String path = this.folder + "/" + name();
		return "sh " + (path.matches("[\\w./-]+") ? path : quote(path));
	}

	private String name() {
		return FolderWriter.KEPT + "/" + this.deploy + "-edits.sh";
	}

	private static List<String> paths(String text) {
		return STEP.matcher(text)
			.results()
			.map((step) -> step.group(1).replace("'\\''", "'"))
			.filter((path) -> path.startsWith("./"))
			.toList();
	}

	private static String head(String copies) {
		try {
			return new ClassPathResource("/restore-edits.sh", EditScript.class)
				.getContentAsString(StandardCharsets.UTF_8)
				.replace("COPIES", copies);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
