package com.deblox.dockermod.features.helpers;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.ProgramRun;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The image of the helpers on this host. The node builds it from its own installed
 * programs and their libraries, so it needs no registry, and fits the CPU architecture.
 * It has no tag, because nodes would copy a tagged image to other hosts. Thread-safe.
 */
final class ToolImage {

	static final String PATH = "/usr/bin:/bin:/usr/local/bin";

	private static final List<String> PROGRAMS = List.of("bash", "tar", "find", "xargs", "cat", "chown", "chroot",
			"comm", "cp", "cut", "dirname", "head", "ln", "mkdir", "mv", "rm", "rmdir", "sed", "sha256sum", "sleep",
			"sort", "stat", "sync", "timeout", "tr", "wc");

	private static final String PACK = """
			set -euo pipefail
			[[ $(tar --version) == *GNU* && $(find --version) == *GNU* ]] || { echo "tar or find is not GNU's" >&2; exit 1; }
			for name; do programs+=("$(type -P "$name")") || { echo "$name is missing" >&2; exit 1; }; done
			for name in zstd sqlite3; do ! type -P $name >/dev/null || programs+=("$(type -P $name)"); done
			for word in $(ldd "${programs[@]}" || true); do [[ $word != /*[!:] ]] || libraries+=("$word"); done
			printf '%s\\n' "${programs[@]}" "${libraries[@]}" | sort -u | cut -c 2- | tar -C / -ch --owner=0 --group=0 -T -
			""";

	private static final Duration TIME = Duration.ofSeconds(60);

	private static final Pattern ID = Pattern.compile("sha256:[0-9a-f]{64}");

	/**
	 * The id of the image that this process has imported. The node trusts no other one,
	 * because anybody can pull an image with the same label.
	 */
	private @Nullable String id;

	/** Returns the id of the image, and imports the image if the daemon lacks it. */
	synchronized String ensure(DataHost self) {
		String known = this.id;
		if (known == null || self.client().findImage(known).isMissing()) {
			known = load(self);
			this.id = known;
		}
		return known;
	}

	private static String load(DataHost self) {
		DockerPath path = DockerPath.of("images", "create")
			.with("fromSrc", "-")
			.with("changes", "LABEL " + Labels.HELPER + "=tools");
		try (EngineResponse response = self.stream(path, null,
				StreamOptions.of(new ByteArrayInputStream(pack(self))))) {
			String progress = new String(response.readBody(), StandardCharsets.UTF_8);
			Matcher id = ID.matcher(progress);
			if (progress.contains("errorDetail") || !id.find()) {
				throw DataHost.refusal(self.name() + " cannot import the image of its helpers: " + progress.strip());
			}
			return id.group();
		}
	}

	private static byte[] pack(DataHost self) {
		ProcessBuilder builder = new ProcessBuilder(
				Stream.concat(Stream.of("bash", "-c", PACK, "pack"), PROGRAMS.stream()).toList());
		builder.environment().clear();
		// Debian has chroot there
		builder.environment().put("PATH", PATH + ":/usr/sbin");
		try {
			ProgramRun run = ProgramRun.of(builder, "", TIME);
			if (!run.succeeded()) {
				throw new IOException(
						run.timedOut() ? "no result within " + TIME.toSeconds() + " s" : run.errors().strip());
			}
			return run.output();
		}
		catch (IOException ex) {
			throw DataHost.refusal(self.name() + " lacks the programs that copy data (" + ex.getMessage()
					+ "): install bash, GNU tar, sed, findutils and coreutils there");
		}
	}

	static JsonNode list(DataHost self) {
		return self.list(DockerPath.of("images", "json"), Labels.HELPER + "=tools");
	}

	/**
	 * Removes the tool images that no container uses, also those of an earlier process.
	 * @return whether none is left
	 */
	synchronized boolean removeUnused(DataHost self) {
		for (JsonNode image : list(self)) {
			String id = image.path("Id").asString("");
			if (self.listContainers("ancestor", id).isEmpty()) {
				self.delete("images", id);
			}
		}
		return list(self).isEmpty();
	}

}
