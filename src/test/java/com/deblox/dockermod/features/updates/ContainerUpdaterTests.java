package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.images.ImageFixtures;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.placement.CreateOrder;
import com.deblox.dockermod.core.placement.PullPolicy;
import com.deblox.dockermod.core.projects.ProjectFixtures;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import com.deblox.dockermod.core.traffic.NoTraffic;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(SharedCluster.class)
class ContainerUpdaterTests {

	private static final String IMAGE = "shop:1";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	@TempDir
	Path folder;

	ContainerUpdaterTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@BeforeEach
	void createOnB() {
		this.cluster.dockerB.images.add(IMAGE);
		this.creator.create(new CreateOrder(RoutingCluster.spec(IMAGE), "web", null, PullPolicy.NEVER, RoutingCluster.B,
				null, Requests.ORIGIN));
	}

	@Test
	void updateWhenTheHostLacksTheNewestImageCopiesIt() {
		this.cluster.dockerB.images.clear();
		this.cluster.dockerC.images.add(IMAGE);
		this.cluster.dockerB.engine().answers(this::recreate);
		assertThat(update().status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked()).contains("POST /images/load?quiet=0")
			.noneMatch((asked) -> asked.startsWith("POST /images/create"));
	}

	@ParameterizedTest
	@CsvSource({ "token, secret:1, true", "user/alice/, docker.io/library/shop:1, true", "user/alice/, shop:2, false",
			"user/alice/, secret:1, false", "user/alice/, shop:1@sha256:12, false" })
	void updateLendsTheCredentialsToUsersOnlyForTheTagOfTheContainer(String caller, String image, boolean isLent)
			throws IOException {
		Path file = Files.writeString(this.folder.resolve("config.json"),
				"{\"auths\": {\"docker.io\": {\"auth\": \"YTpi\"}}}");
		this.cluster.dockerB.engine().answers(this::recreate);
		updater(Map.of(), file).update(DockerPath.of("containers", "b/web"),
				JsonNodeFactory.instance.objectNode().put("image", image), null,
				new RequestContext(Caller.parse(caller), RequestId.random()));
		assertThat(this.cluster.dockerB.engine().asked)
			.filteredOn((request) -> request.operation().name().equals("POST /images/create"))
			.extracting((pull) -> pull.header(EngineRequest.REGISTRY_AUTH) != null)
			.containsExactly(isLent);
	}

	@ParameterizedTest
	@CsvSource({ "FULL_DISK, no room, true", "OTHER, no space left on device, false", ", no space left on device, true",
			", it ended. Its last lines: no space left on device, false" })
	void updateExplainsAFullDiskByItsCauseOrItsSentence(@Nullable ErrorCause cause, String message,
			boolean isExplained) {
		EngineResponse error = EngineResponse.error(RoutingCluster.B, 409, message);
		this.cluster.dockerB.engine()
			.answers((request) -> !request.path().segments().getLast().equals("recreate") ? recreate(request)
					: (cause != null) ? cause.addTo(error) : error);
		assertThat(update().errorMessage()).contains(message).matches((text) -> text.equals(message) != isExplained);
	}

	@Test
	void updateToImageOfUserAsksNoRegistry() {
		this.cluster.dockerC.images.add("user.localhost/alice/own:latest");
		this.cluster.dockerB.engine().answers(this::recreate);
		NodeResponse response = updater(Map.of(), null).update(DockerPath.of("containers", "b/web"),
				JsonNodeFactory.instance.objectNode().put("image", "own"), null, Requests.ORIGIN);
		assertThat(response.status()).isEqualTo(201);
		assertThat(this.cluster.dockerB.asked())
			.noneMatch((asked) -> asked.matches(".*/(images/create|distribution).*"));
	}

	private NodeResponse update() {
		return updater(Map.of(IMAGE, RoutingCluster.C), null).update(DockerPath.of("containers", "web"),
				JsonNodeFactory.instance.objectNode(), null, Requests.ORIGIN);
	}

	private ContainerUpdater updater(Map<String, NodeName> built, @Nullable Path credentials) {
		ImageIndex index = ImageFixtures.index(built);
		return new ContainerUpdater(new UpdateTargets(this.cluster.engine, ProjectFixtures.empty()),
				new ImageSupply.Sources(index, this.cluster.nodeA.nodes, this.cluster.fanOut, this.cluster.deadlines,
						this.cluster.copies),
				new Registries(this.cluster.engine, index, new RegistryLogins(credentials, RoutingCluster.A)),
				new RoleRights(), (name, caller) -> name.equals("own") ? "user.localhost/alice/own:latest" : name,
				List::of, NoTraffic.LIFECYCLE, UpdateBeans.holds());
	}

	private EngineResponse recreate(EngineRequest request) {
		if (isRecreation(request)) {
			return this.cluster.dockerB.images.isEmpty()
					? this.cluster.nodeB.engine.answer(404, "{\"message\":\"No such image: " + IMAGE + "\"}")
					: this.cluster.nodeB.engine.answer(201, "{\"Id\":\"new\"}");
		}
		if (request.path().segments().getLast().equals("platform")) {
			return this.cluster.nodeB.engine.answer(404, "{\"message\":\"page not found\"}");
		}
		boolean isInspect = request.operation().name().equals("GET /containers/{id}/json");
		return isInspect
				? this.cluster.nodeB.engine.answer(200,
						"{\"Id\":\"old\",\"Name\":\"/web\",\"Config\":{\"Image\":\"" + IMAGE + "\"}}")
				: this.cluster.dockerB.execute(request);
	}

	private static boolean isRecreation(EngineRequest request) {
		return request.path().segments().getLast().equals("recreate");
	}

}
