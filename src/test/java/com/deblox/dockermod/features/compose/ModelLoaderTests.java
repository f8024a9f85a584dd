package com.deblox.dockermod.features.compose;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import com.deblox.dockermod.lab.Lab;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.mockito.Mockito.mock;

/** Lets the lab's compose read the files. */
class ModelLoaderTests {

	private static final String COMPOSE = "/var/cache/dockermod-docker/sid/usr/bin/docker-compose";

	@ParameterizedTest
	@CsvSource({ "../data, true", "..,  true", "../blog/data, true", "${UP}/data, true", "${PWD}/../data, true",
			"../../../../../../data, true", "./data, false", "../shop/data, false", "/srv/compose/data, false" })
	void leadsOutsideOnlyForARelativePathAboveTheFolder(String source, boolean isOutside) throws Exception {
		assumeTrue(Files.isExecutable(Path.of(COMPOSE)) && Lab.hasLandlock());
		try (Workspace workspace = new Workspace()) {
			ModelLoader loader = new ModelLoader(new ComposeProgram(new NodeName("a"), COMPOSE), workspace,
					new ProjectId("shop", "", "a"), ProjectLayout.of("/srv/compose/shop"), mock(), Map.of(),
					Caller.NODE);
			JsonNode model = loader.parse(Map.of(".env", "UP=..", "compose.yaml",
					"services: {web: {image: x, volumes: ['" + source + ":/data']}}"));
			assertThat(loader.leadsOutside(UnixPaths.clean(model.at("/services/web/volumes/0/source").asString())))
				.isEqualTo(isOutside);
		}
	}

}
