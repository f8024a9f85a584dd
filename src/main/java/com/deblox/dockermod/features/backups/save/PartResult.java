package com.deblox.dockermod.features.backups.save;

import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a host finds after it has packed its part, and appends to it as a line. Its JSON
 * is the format between nodes.
 *
 * @param errors the data of which the part has no sound copy
 * @param notes the files that changed
 * @param problems the containers that do not run as before
 */
record PartResult(List<String> errors, List<String> notes, List<String> problems) {

	PartResult {
		// they quote the names of files, and the output of containers
		errors = errors.stream().map(DockerFormat::oneLine).toList();
		notes = notes.stream().map(DockerFormat::oneLine).toList();
		problems = problems.stream().map(DockerFormat::oneLine).toList();
	}

	/**
	 * A host that fails after its manifest sends a sentence, which can mean missing data.
	 */
	static PartResult parse(String line) {
		JsonNode json = DockerFormat.readLeniently(line.getBytes(StandardCharsets.UTF_8));
		return !json.has("errors") ? new PartResult(List.of(line), List.of(), List.of())
				: new PartResult(DockerFormat.texts(json.path("errors")), DockerFormat.texts(json.path("notes")),
						DockerFormat.texts(json.path("problems")));
	}

	PartResult withProblems(List<String> found) {
		return new PartResult(this.errors, this.notes, found);
	}

	/** Returns the line, or {@code null} if there is nothing to say. */
	byte @Nullable [] toLine() {
		return (this.errors.isEmpty() && this.notes.isEmpty() && this.problems.isEmpty()) ? null
				: BackupTrailer.note(JsonMapper.shared().writeValueAsString(this));
	}

}
