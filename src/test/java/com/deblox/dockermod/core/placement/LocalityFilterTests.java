package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

@ExtendWith(SharedCluster.class)
class LocalityFilterTests {

	private static final String FOLDER = "{\"HostConfig\":{\"Binds\":[\"/srv/conf:/conf:ro\"]}}";

	private static final String SHOP = """
			{"Labels":{"com.docker.compose.project":"shop"},"HostConfig":{"NetworkMode":"shop_default"}}""";

	private final RoutingCluster cluster;

	private final ContainerCreator creator;

	LocalityFilterTests(RoutingCluster cluster, ContainerCreator creator) {
		this.cluster = cluster;
		this.creator = creator;
	}

	@Test
	void candidatesWhenFolderIsMountedAreTheAskedNode() {
		assertThat(candidates(FOLDER)).containsExactly(RoutingCluster.A);
		assertThat(candidates("""
				{"HostConfig":{"Mounts":[{"Type":"bind","Source":"/var/run/docker.sock"}]}}"""))
			.containsExactly(RoutingCluster.A);
		assertThat(candidates("{\"HostConfig\":{\"Devices\":[{\"PathOnHost\":\"/dev/ttyUSB0\"}]}}"))
			.containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenFolderIsTheSameOnAllHostsAreAllNodes() {
		assertThat(candidates("""
				{"HostConfig":{"Binds":["/etc/localtime:/etc/localtime:ro","/mnt/shared/a:/a"]}}""")).hasSize(3);
		assertThat(candidates("{\"HostConfig\":{\"Binds\":[\"/mnt/shared2:/a\"]}}")).hasSize(1);
	}

	@Test
	void candidatesWhenAnActionMountsFolderAreAllNodes() {
		assertThat(this.cluster.placement.candidates(order(FOLDER, null, null)).all()).hasSize(3);
	}

	@Test
	void candidatesWhenConstraintExcludesTheAskedNodeAreItsNodes() {
		assertThat(candidates("{\"Env\":[\"constraint:node==b\"],\"HostConfig\":{\"Binds\":[\"/srv/conf:/conf\"]}}"))
			.containsExactly(RoutingCluster.B);
	}

	@Test
	void candidatesWhenFolderAndNetworkAreOnSeveralNodesNeedConstraint() {
		container("1", "b", "db", Map.of(), "back");
		String both = "\"HostConfig\":{\"NetworkMode\":\"back\",\"Binds\":[\"/srv/conf:/conf\"]}}";
		assertThat(catchThrowableOfType(EngineException.class, () -> candidates("{" + both))).hasMessageContaining(
				"a: its network back is in use on b (to reach its containers from other hosts, create it with --label "
						+ "dockermod.placement=spread); b: it uses /srv/conf of a, the node that you are connected to "
						+ "(to use the path on another node, add constraint:node==NAME)");
		assertThat(candidates("{\"Env\":[\"constraint:node==b\"]," + both)).containsExactly(RoutingCluster.B);
		assertThat(candidates("{\"Env\":[\"constraint:node==a\"]," + both)).containsExactly(RoutingCluster.A);
		container("2", "a", "web", Map.of(), "back");
		assertThat(candidates("{" + both)).as("the network is on both").containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenFolderAndVolumeAreOnSeveralNodesNeedConstraint() {
		IndexFixtures.put(this.cluster.resources, IndexFixtures.volume("data", "b", ""));
		String both = "\"HostConfig\":{\"Binds\":[\"data:/data\",\"/srv/backup:/backup\"]}}";
		assertThat(catchThrowableOfType(EngineException.class, () -> candidates("{" + both)))
			.hasMessageContaining("a: its volume data is on b; b: it uses /srv/backup of a");
		assertThat(catchThrowableOfType(EngineException.class,
				() -> candidates("{\"Env\":[\"affinity:image==~alpine\"]," + both)))
			.as("a preference chooses no folder")
			.isNotNull();
		assertThat(candidates("{\"Env\":[\"constraint:node==b\"]," + both)).containsExactly(RoutingCluster.B);
	}

	@Test
	void candidatesWhenTheAskedNodeIsNotAvailableAreNoOtherNodes() {
		this.cluster.nodeA.pool.unregister("a");
		try {
			for (String affinity : List.of("", "affinity:image==~alpine")) {
				String spec = "{\"Env\":[\"" + affinity + "\"],\"HostConfig\":{\"Binds\":[\"/srv/conf:/conf\"]}}";
				await().untilAsserted(
						() -> assertThatExceptionOfType(EngineException.class).isThrownBy(() -> candidates(spec))
							.withMessageContaining("b: it uses /srv/conf of a"));
			}
		}
		finally {
			this.cluster.nodeA.pool.register("a");
		}
	}

	@Test
	void candidatesWhenNetworkIsInUseAreItsNode() {
		container("1", "b", "db", Map.of(), "back");
		assertThat(candidates("{\"HostConfig\":{\"NetworkMode\":\"back\"}}")).containsExactly(RoutingCluster.B);
		assertThat(candidates("{\"HostConfig\":{\"NetworkMode\":\"bridge\"}}")).hasSize(3);
		assertThat(this.cluster.asked()).as("the index answers").isEmpty();
	}

	@Test
	void assignWhenNetworkIsUnusedKeepsAllItsContainersTogether() {
		CreateOrder order = order("{\"NetworkingConfig\":{\"EndpointsConfig\":{\"net\":{}}}}", null, null);
		try (Assignments first = this.cluster.placement.assign(order);
				Assignments second = this.cluster.placement.assign(order)) {
			assertThat(first.nodes()).hasSize(1).isEqualTo(second.nodes());
		}
	}

	@Test
	void candidatesWhenProjectIsNewAreTheAskedNodeForAllItsContainers() {
		assertThat(candidates(SHOP)).containsExactly(RoutingCluster.A);
		assertThat(this.cluster.placement.candidates(order(SHOP, null, RoutingCluster.C)).all())
			.as("the first request decided")
			.containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenProjectExistsAreItsHome() {
		container("1", "b", "shop-db-1", Map.of("com.docker.compose.project", "shop", "dockermod.home", "c"));
		assertThat(candidates(SHOP)).containsExactly(RoutingCluster.C);
	}

	@Test
	void candidatesWhenOnlyVolumesOfProjectAreLeftAreTheirNode() {
		IndexFixtures.put(this.cluster.resources, IndexFixtures.volume("shop_data", "b", "shop"));
		assertThat(candidates(SHOP)).containsExactly(RoutingCluster.B);
	}

	@Test
	void homeWhenAConstraintNamesTheHostOfARemovedCopyIsTheClientsOwn() {
		for (String node : List.of("a", "b")) {
			this.cluster.containers.put(node, new ContainerEntry(node, new NodeName(node), List.of("wiki-db-1"),
					"alpine", "running", Map.of("com.docker.compose.project", "wiki"), 1, List.of()));
		}
		this.cluster.containers.remove("b");
		await().until(() -> this.cluster.index.formerHomes("wiki").contains(RoutingCluster.B));
		Candidates candidates = this.cluster.placement.candidates(order("""
				{"Labels": {"com.docker.compose.project": "wiki"}, "Env": ["constraint:node==b"]}""", null,
				RoutingCluster.A));
		assertThat(candidates.all()).containsExactly(RoutingCluster.B);
		assertThat(candidates.home()).isEqualTo(RoutingCluster.A);
	}

	@Test
	void candidatesWhenHostsBeganProjectApartAreTheAskedCopy() {
		container("1", "a", "shop-db-1", Map.of("com.docker.compose.project", "shop"));
		container("2", "b", "shop-db-1", Map.of("com.docker.compose.project", "shop"));
		assertThat(candidates(SHOP)).containsExactly(RoutingCluster.A);
		EngineException refused = catchThrowableOfType(EngineException.class,
				() -> this.cluster.placement.candidates(order(SHOP, null, RoutingCluster.C)));
		assertThat(refused.errorCode()).isEqualTo(ErrorCode.CONFLICT);
		assertThat(refused).hasMessageContaining("exists separately on a, b, and not on c");
	}

	@ParameterizedTest
	@CsvSource({ "/srv/conf", "/srv/conf|data", "/srv/conf|/srv/data", "?" })
	void candidatesWhenNameIsThatOfAContainerWithTheSameFilesAreItsNode(String files) {
		mounting(List.of("web"), files);
		this.cluster.containers.remove("1");
		assertThat(replacing("web", FOLDER)).containsExactly(RoutingCluster.C);
		assertThat(replacing("web", "{}")).as("nothing ties it to a host").hasSize(3);
	}

	@Test
	void candidatesWhenAnUpdateChangesAMountAreTheOldNode() {
		mounting(List.of("web"), "/srv/conf|/srv/v1");
		assertThat(replacing("web", "{\"HostConfig\":{\"Binds\":[\"/srv/conf:/conf\",\"/srv/v2:/app\"]}}"))
			.containsExactly(RoutingCluster.C);
	}

	@Test
	void candidatesWhenAnUpdateMountsMoreAreTheOldNode() {
		mounting(List.of("web"), "/srv/conf");
		assertThat(replacing("web", """
				{"HostConfig":{"Binds":["/srv//conf/:/conf"],"Mounts":[{"Type":"bind","Source":"/srv/more"}]}}"""))
			.containsExactly(RoutingCluster.C);
	}

	@ParameterizedTest
	@CsvSource({ "''", "/srv/other", "data", "/etc/localtime", "/srv/other|/etc/localtime" })
	void candidatesWhenOnlyTheNameIsThatOfAnotherContainerAreTheAskedNode(String files) {
		mounting(List.of("web"), files);
		this.cluster.containers.remove("1");
		assertThat(replacing("web", FOLDER)).containsExactly(RoutingCluster.A);
	}

	@Test
	void createWhenAgentsOfSeveralHostsAreReplacedMakesOneOnEach() {
		List<String> nodes = List.of("a", "b", "c");
		nodes.forEach((node) -> container("old-" + node, node, "agent", Map.of()));
		nodes.forEach((node) -> this.cluster.containers.remove("old-" + node));
		await().until(() -> this.cluster.index.byName("agent").isEmpty());
		CreateOrder order = order("{\"Image\":\"alpine\",\"HostConfig\":{\"Binds\":[\"/proc:/host:ro\"]}}", "agent",
				RoutingCluster.A);
		assertThat(nodes).map((node) -> this.creator.create(order).getFirst())
			.noneMatch(NodeResponse::isError)
			.extracting(NodeResponse::node)
			.containsExactlyInAnyOrder(RoutingCluster.A, RoutingCluster.B, RoutingCluster.C);
	}

	@Test
	void candidatesWhenComposeReplacesContainerAreItsNode() {
		String id = "0123456789ab".repeat(5) + "0123";
		Map<String, String> labels = Map.of("com.docker.compose.project", "shop", "dockermod.home", "a");
		container(id, "b", "shop-db-1", labels);
		assertThat(this.cluster.placement.candidates(order(SHOP, "0123456789ab_shop-db-1", RoutingCluster.A)).all())
			.containsExactly(RoutingCluster.B);
	}

	@Test
	void candidatesWhenTheLastContainerOfProjectIsReplacedAreItsNodeUntilItsNetworkIsGone() {
		ResourceEntry network = new ResourceEntry(ResourceEntry.Kind.NETWORK, "shop_default", RoutingCluster.C, "",
				null, VolumeStorage.HOST, null);
		IndexFixtures.put(this.cluster.resources, network);
		container("1", "c", "shop-web-1", Map.of("com.docker.compose.project", "shop"));
		this.cluster.containers.remove("1");
		CreateOrder order = order(SHOP, "shop-web-1", RoutingCluster.A);
		assertThat(this.cluster.placement.candidates(order).all()).containsExactly(RoutingCluster.C);
		IndexFixtures.remove(this.cluster.resources, network);
		await().untilAsserted(() -> {
			this.cluster.claimed.clear();
			assertThat(this.cluster.placement.candidates(order).all()).as("the project was ended, and begins elsewhere")
				.containsExactly(RoutingCluster.A);
		});
	}

	@Test
	void candidatesWhenAProjectNoLongerSpansHostsAreItsHome() {
		ResourceEntry network = new ResourceEntry(ResourceEntry.Kind.NETWORK, "shop_default", RoutingCluster.B, "",
				null, VolumeStorage.HOST, null);
		Map<String, String> labels = Map.of("com.docker.compose.project", "shop", "dockermod.home", "a");
		IndexFixtures.put(this.cluster.resources, network);
		container("1", "a", "shop-cache-1", labels, "shop_default");
		container("2", "b", "shop-cache-2", labels, "shop_default");
		this.cluster.containers.remove("2");
		assertThat(replacing("shop-cache-2", SHOP)).as("an update").containsExactly(RoutingCluster.B);
		IndexFixtures.remove(this.cluster.resources, network);
		assertThat(replacing("shop-cache-2", SHOP)).as("after compose down").containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenTheRemovedContainerHadNoNetworkAreTheHomeForANetworkOrAFolder() {
		Map<String, String> labels = Map.of("com.docker.compose.project", "shop", "dockermod.home", "a");
		container("1", "a", "shop-proxy-1", labels, "shop_default");
		container("2", "c", "shop-batch-1", labels);
		this.cluster.containers.remove("2");
		String alone = SHOP.replace("shop_default", "none");
		assertThat(replacing("shop-batch-1", alone)).containsExactly(RoutingCluster.C);
		assertThat(replacing("shop-batch-1", SHOP)).containsExactly(RoutingCluster.A);
		assertThat(replacing("shop-batch-1", alone.replace("}}", ",\"Binds\":[\"/srv/shop:/conf\"]}}")))
			.containsExactly(RoutingCluster.A);
	}

	/** The index can learn of a deploy's two renames in either order. */
	@Test
	void candidatesWhenAnEndedProjectHadOneNameOnTwoHostsAreItsHome() {
		Map<String, String> labels = Map.of("com.docker.compose.project", "shop", "dockermod.home", "a");
		container("1", "a", "shop-proxy-1", labels, "shop_default");
		container("2", "c", "shop-api-1", labels, "shop_default");
		container("3", "b", "shop-api-1", labels, "shop_default");
		this.cluster.containers.remove("2");
		this.cluster.containers.remove("3");
		assertThat(replacing("shop-api-1", SHOP)).containsExactly(RoutingCluster.A);
	}

	@Test
	void candidatesWhenTheNodeOfTheFilesIsDrainingNameIt() {
		this.cluster.nodeA.pool.drain("a");
		try {
			assertThat(catchThrowableOfType(EngineException.class, () -> candidates(FOLDER)))
				.hasMessageContaining("a: it is draining")
				.hasMessageContaining("b: it uses /srv/conf of a, the node that you are connected to");
		}
		finally {
			this.cluster.nodeA.pool.undrain("a");
		}
	}

	private void container(String id, String node, String name, Map<String, String> labels, String... networks) {
		this.cluster.containers.put(id, new ContainerEntry(id, new NodeName(node), List.of(name), "alpine", "running",
				labels, 1, List.of(networks)));
	}

	/** A container on c. The files of one on an older node are unknown. */
	private void mounting(List<String> names, String files) {
		this.cluster.containers.put("1", new ContainerEntry("1", RoutingCluster.C, names, "alpine", "running", null,
				null, 0, Map.of(), 1, List.of(),
				files.equals("?") ? null : Stream.of(files.split("\\|")).filter((file) -> !file.isEmpty()).toList()));
	}

	private List<NodeName> replacing(String name, String spec) {
		return this.cluster.placement.candidates(order(spec, name, RoutingCluster.A)).all();
	}

	private List<NodeName> candidates(String spec) {
		return this.cluster.placement.candidates(order(spec, null, RoutingCluster.A)).all();
	}

	private static CreateOrder order(String spec, @Nullable String name, @Nullable NodeName asked) {
		ObjectNode tree = (ObjectNode) JsonMapper.shared().readTree(spec);
		return new CreateOrder(tree, name, null, PullPolicy.NEVER, null, asked, null, null, null, Requests.ORIGIN);
	}

}
