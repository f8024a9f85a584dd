package com.deblox.dockermod.core.images;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** A node knows the tags that a release has stored. */
class ReleasedTagsTests {

	@Test
	void fileKeepsItsColumns(@TempDir Path folder) throws IOException {
		for (Sample sample : Released.samples("image-tags")) {
			Path file = Files.writeString(folder.resolve("image-tags"), sample.written());
			OwnTags tags = new OwnTags(new NodeName("node1"), mock(), new DurableFile(file));
			ImageTag tag = sample.read((text) -> Objects.requireNonNull(tags.former(sample.text("tag"))));
			Files.delete(file);
			tags.write(List.of(tag));
			sample.pin("written", () -> Files.readString(file));
			// Released readers ignore further columns.
			assertThat(Files.readString(file).strip() + " ").as(sample.origin())
				.startsWith(sample.written().strip() + " ");
		}
	}

	@Test
	void imageKeepsTheDigestOfItsContent() throws IOException {
		Released.assertDerived("image-content", (json) -> ImageContent.of(JsonMapper.shared().readTree(json)));
	}

}
