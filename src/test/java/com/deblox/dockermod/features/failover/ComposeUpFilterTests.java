package com.deblox.dockermod.features.failover;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.NetworkDefinition;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.index.VolumeStorage;
import com.deblox.dockermod.core.networks.Overlay;
import com.deblox.dockermod.core.networks.Subnet;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.projects.DeployInputs;
import com.deblox.dockermod.core.routing.FakeCluster;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

/**
 * The requests of compose for a project whose home is a, while c is unavailable.
 */
class ComposeUpFilterTests {

	private static final String NETWORK = Sha256.hex("network");

	private static final String RECREATED = "0123456789ab_shop-web-1";

	private final FakeCluster cluster = new FakeCluster("a", "b", "c");

	private final ContainerIndex index = IndexFixtures.index(IndexFixtures.containers("a"));

	private final ShardedMap<ResourceEntry> networks = IndexFixtures.resources("a");

	private final ResourceIndex resources = IndexFixtures.resourceIndex(this.networks);

	private final CopyRecords copies = new CopyFixtures("a").copies;

	private final Leftovers leftovers = new Leftovers(new MemoryMap<Leftover>().map, this.copies, this.index,
			this.resources);

	private final List<String> lost = new ArrayList<>();

	private final ComposeUpFilter deploys = new ComposeUpFilter(
			new MissingReplicas(this.cluster, this.index, this.resources, mock(Locations.class), this.copies,
					this.leftovers),
			new ComposeUpRollbacks(this.cluster, this.index, Duration.ZERO, Duration.ofDays(1)),
			new ReplacementCheck(this.cluster, this.index, (old, replacement, context) -> this.lost));

	private String home = "a";

	private String state = "running";

	private int status = 200;

	@BeforeEach
	void loseHost() {
		ObjectNode network = JsonMapper.shared().createObjectNode();
		network.putObject("Labels").put(Labels.PROJECT, "shop");
		Subnet subnet = Objects.requireNonNull(Subnet.parse("10.208.0.0/20"));
		NetworkDefinition definition = new NetworkDefinition(NETWORK, "net", network.toString(), Instant.EPOCH,
				new Overlay(NETWORK, subnet, subnet, "", 0, false, 1400));
		IndexFixtures.put(this.networks, new ResourceEntry(ResourceEntry.Kind.NETWORK, "net", new NodeName("c"), "",
				null, VolumeStorage.HOST, definition));
		add("web", "b", "");
		this.cluster.answers(200, "{}");
		this.cluster.lose("c");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			web | a | ''
			web | c | ''
			job | a | PUBLISHED_PORT
			web | a | CONSTRAINT
			""")
	void createWhenNothingTiesTheMissingContainerReplacesIt(String service, String home, String traits) {
		this.home = home;
		String old = add(service, "c", traits);
		String other = add("other", "b", "");
		assertThat(send(Requests.get("networks", "net"))).isEqualTo(200);
		assertThat(send(create(service, "new"))).isEqualTo(200);
		assertThat(this.index.byId(old)).isEmpty();
		assertThat(this.leftovers.isSuperseded(null, old.substring(0, 12))).isTrue();
		assertThat(this.leftovers.isSuperseded(null, other)).isFalse();
		assertThat(send(Requests.post("containers", old, "stop"))).isEqualTo(204);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			web | a | ANONYMOUS_VOLUME          | anonymous volume
			web | a | OF_A_LATER_VERSION        | may have data
			web | a |                           | may have data
			job | a | FIXED_ADDRESS             | fixed address
			job | a | CONSTRAINT                | no other host
			web | a | CONSTRAINT,PUBLISHED_PORT | no other host
			web | a | AFFINITY                  | no other host
			job | c | ''                        | the project's home
			""")
	void deployWhenTheMissingContainerIsTiedRefusesEachCreateAndNoReadOrStop(String service, String home,
			@Nullable String traits, String reason) {
		this.home = home;
		String old = add(service, "c", traits);
		assertRefused(create("web", "new"), reason);
		assertRefused(create("web", RECREATED), reason);
		assertThat(List.of(list(), Requests.get("networks", "net"),
				Requests.post("containers", Sha256.hex("webb"), "stop")))
			.allMatch((request) -> send(request) == 200);
		assertThat(this.leftovers.isSuperseded(null, old)).isFalse();
	}

	@Test
	void deployWhenTheNodeOnlyRestartsReplacesNothingForTwoMinutes() {
		String old = add("web", "c", "");
		Instant now = Instant.ofEpochMilli(this.copies.now());
		this.cluster.stop("c", now.minusSeconds(119));
		assertRefused(create("web", RECREATED), "Repeat the command when c is back");
		assertRefused(create("web", "new"), "only stopped");
		assertThat(this.leftovers.isSuperseded(null, old)).isFalse();
		this.cluster.stop("c", now.minusSeconds(121));
		assertThat(send(create("web", "new"))).isEqualTo(200);
		assertThat(this.leftovers.isSuperseded(null, old)).isTrue();
	}

	@Test
	void createWhenTheMissingContainerHasMountsNeedsAReplicaThatSharesThem() {
		add("files", "c", "", "/mnt/data");
		assertRefused(create("files", "new"), "mounts /mnt/data");
		add("files", "b", "", "/mnt/data");
		assertThat(send(create("files", "new"))).isEqualTo(200);
	}

	@Test
	void createWhenItFailsOrIsNoDeployOfTheServiceGivesUpNothing() {
		String old = add("web", "c", "");
		add("job", "c", "ONE_OFF,ANONYMOUS_VOLUME");
		send(create("job", RECREATED));
		send(create("web", "new", Requests.ofUser("ann"), Map.of()));
		send(create("web", "new", Requests.ORIGIN, Map.of(Labels.HOME, "a")));
		send(create("web", "new", Requests.ORIGIN, Map.of(Labels.ONE_OFF, "True")));
		this.status = 400;
		send(create("web", "new"));
		assertThat(this.leftovers.isSuperseded(null, old)).isFalse();
	}

	@Test
	void deployWhenTheLossIsNotNoticedYetAsksTheHost() {
		add("db", "c", "ANONYMOUS_VOLUME");
		this.cluster.returns("c");
		assertRefused(create("web", RECREATED), "c, which is lost");
		this.cluster.engine("c").fails(ErrorCode.TIMEOUT);
		assertThat(send(create("web", RECREATED))).isEqualTo(200);
	}

	@Test
	void deployWhenAFailoverIsDueIsRefusedUntilItsEnd() {
		CopyRecord copy = withPolicy(add("job", "c", ""));
		assertRefused(create("web", RECREATED), "waits for its failover");
		this.copies.put(CopyFixtures.next(copy, "b"));
		assertThat(send(create("web", RECREATED))).isEqualTo(200);
	}

	@Test
	void createWhenOnlyTheDaemonIsDownKeepsThePolicies() {
		CopyRecord single = withPolicy(add("single", "c", ""), "a", "b", "c");
		withPolicy(add("web", "c", ""));
		this.cluster.returns("c");
		this.cluster.engine("c").fails(ErrorCode.ENGINE_DOWN);
		assertRefused(create("single", "new"), "forbids a second copy");
		this.copies.put(single.with(CopyRecord.State.STOPPED));
		send(create("web", "new"));
		assertThat(this.copies.living().map(CopyRecord::id)).containsExactly(single.id());
	}

	@Test
	void deployWhenAllContainersAreMissingAndOneIsTiedGivesUpNone() {
		this.index.remove(new NodeName("b"), Sha256.hex("webb"));
		String web = add("web", "c", "");
		add("db", "c", "ANONYMOUS_VOLUME");
		assertRefused(create("web", "new"), "anonymous volume");
		assertThat(this.leftovers.isSuperseded(null, web)).isFalse();
	}

	@Test
	void deployWhenAStoppedContainerHasAConstraintAssumesThatItPublishesPorts() {
		this.state = "exited";
		add("web", "c", "CONSTRAINT");
		assertRefused(create("web", RECREATED), "no other host");
	}

	@ParameterizedTest
	@ValueSource(strings = { "worker-c", "/worker-c", "0123456789ab_worker-c" })
	void createWhenTheNamePassesToAnotherServiceReplacesItsHolder(String name) {
		String old = add("worker", "c", "");
		String other = add("other", "c", "");
		assertThat(send(create("jobs", name))).isEqualTo(200);
		assertThat(this.leftovers.isSuperseded(null, old)).isTrue();
		assertThat(this.leftovers.isSuperseded(null, other)).isFalse();
	}

	@Test
	void deployWhenItIsRefusedStartsOnlyItsOwnStopsAgain() {
		add("db", "c", "ANONYMOUS_VOLUME");
		this.status = 204;
		for (EngineRequest first : List.of(Requests.get("networks", "net"), list())) {
			send(Requests.post("containers", add("earlier", "b", ""), "stop"));
			send(first);
			this.deploys.before((passed) -> this.cluster.engine("b").answer(204, ""))
				.execute(Requests.post("containers", add("manual", "b", ""), "stop"))
				.close();
			send(Requests.post("containers", add("proxy", "b", ""), "stop"));
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send(create("web", RECREATED)))
				.withMessageEndingWith("unregister c'. These containers run again: proxy-b");
		}
	}

	@Test
	void disconnectWhenADeployThatCannotSucceedHasStoppedContainersIsRefused() {
		add("db", "c", "ANONYMOUS_VOLUME");
		this.status = 204;
		assertThat(send(Requests.post("networks", "net", "disconnect"))).isEqualTo(204);
		send(Requests.post("containers", Sha256.hex("webb"), "stop"));
		assertRefused(Requests.post("networks", "net", "disconnect"), "run again: web-b");
	}

	@Test
	void replacementThatLacksAnInputIsRefusedUnlessADeploySendsIt() {
		this.lost.add("the secret KEY");
		this.status = 204;
		EngineRequest replace = create("web", Sha256.hex("webb").substring(0, 12) + "_web-b");
		assertThat(send(replace.withHeader(DeployInputs.HEADER, "1"))).isEqualTo(204);
		assertThat(send(create("other", "new"))).isEqualTo(204);
		send(Requests.post("containers", add("proxy", "b", ""), "stop"));
		assertRefused(replace, "'dockermod deploy'. These containers run again: proxy-b");
		assertRefused(Requests.post("networks", "net", "disconnect"), "the secret KEY");
	}

	@Test
	void stopWhenALivingHostHasTheIdOfALeftoverReachesThatHost() {
		String id = add("web", "c", "");
		ContainerEntry original = this.index.byId(id).getFirst();
		send(create("web", "new"));
		ContainerEntry clone = new ContainerEntry(id, new NodeName("b"), original.names(), "alpine", "running",
				original.labels(), 1, List.of("net"));
		this.index.add(clone);
		assertThat(send(Requests.post("containers", id, "stop"))).isEqualTo(200);
		assertThat(send(Requests.request("DELETE", DockerPath.of("containers", id)))).isEqualTo(200);
		this.cluster.lose("b");
		send(create("web", "new"));
		assertThat(List.of(original, clone)).allMatch(this.leftovers::hasRecord);
		assertThat(send(Requests.post("containers", id, "stop"))).isEqualTo(204);
	}

	@Test
	void downWhenTheNetworkStaysGivesUpNothing() {
		String old = add("web", "c", "");
		EngineRequest removal = Requests.request("DELETE", DockerPath.of("networks", NETWORK));
		this.status = 403;
		send(removal);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send(removal, (passed) -> {
			assertThat(this.index.nodesOfNetwork("net")).containsExactly(new NodeName("b"));
			throw new EngineException(ErrorCode.FORBIDDEN, null, "has active endpoints");
		}));
		assertThat(this.leftovers.isSuperseded(null, old)).isFalse();
		assertThat(this.index.byId(old)).isNotEmpty();
	}

	@Test
	void downWhenAMissingContainerHasDataKeepsIt() {
		String old = add("db", "c", "ANONYMOUS_VOLUME");
		this.status = 403;
		send(Requests.request("DELETE", DockerPath.of("networks", NETWORK)));
		assertThat(this.leftovers.isSuperseded(null, old)).isFalse();
		assertThat(this.resources.networks()).isNotEmpty();
	}

	@Test
	void downLetsTheReturningHostRemoveItsContainersAndThenTheNetwork() {
		String old = add("web", "c", "");
		send(Requests.request("DELETE", DockerPath.of("networks", NETWORK)));
		assertThat(this.resources.networks()).isEmpty();
		FakeEngine daemon = new FakeEngine("c");
		try (LeftoverRemoval removal = new LeftoverRemoval(this.leftovers, new NodeName("c"),
				new EngineClient(daemon, Requests.ORIGIN))) {
			daemon.answers(500, "{}");
			assertThat(removal.run()).isFalse();
			daemon.asked.clear();
			daemon.answers(200, "{}");
			assertThat(removal.run()).isTrue();
		}
		assertThat(daemon.asked.stream()
			.filter((one) -> !one.isRead())
			.map((one) -> one.path().withVersion(null).toString()))
			.containsExactly("/containers/" + old + "?force=1&keeplog=1", "/networks/" + NETWORK);
	}

	private String add(String service, String node, @Nullable String traits, String... files) {
		Map<String, String> labels = new HashMap<>(
				Map.of(Labels.PROJECT, "shop", Labels.SERVICE, service, Labels.HOME, this.home));
		if (traits != null) {
			labels.put(ReplicaTrait.KEY, traits);
		}
		String id = Sha256.hex(service + node);
		this.index.add(new ContainerEntry(id, new NodeName(node), List.of(service + "-" + node), "alpine", this.state,
				null, null, 0, labels, 1, List.of("net"), List.of(files)));
		return id;
	}

	private CopyRecord withPolicy(String id, String... witnesses) {
		CopyRecord.Summary summary = CopyFixtures.summary("name", Map.of());
		CopyRecord copy = CopyFixtures.copy(CopyFixtures.mark(id, 0, witnesses), "c", 0, summary)
			.withContainer(id, summary, "");
		this.copies.put(copy);
		return copy;
	}

	private static EngineRequest list() {
		return Requests.request("GET",
				DockerPath.of("networks").withFilter("label", List.of(Labels.PROJECT + "=shop")));
	}

	private static EngineRequest create(String service, String name) {
		return create(service, name, Requests.ORIGIN, Map.of());
	}

	private static EngineRequest create(String service, String name, RequestContext context, Map<String, String> more) {
		Map<String, String> labels = new HashMap<>(
				Map.of(Labels.PROJECT, "shop", Labels.SERVICE, service, Labels.ONE_OFF, "False"));
		labels.putAll(more);
		return EngineRequest
			.of("POST", DockerPath.of("containers", "create").with("name", name), context, Deadline.untilCallerLeaves())
			.withBody(JsonMapper.shared().writeValueAsBytes(Map.of("Labels", labels)));
	}

	private int send(EngineRequest request) {
		return send(request, (passed) -> EngineResponse.of(this.cluster.self(), this.status, Map.of(), new byte[0]));
	}

	private int send(EngineRequest request, Engine next) {
		try (EngineResponse response = this.deploys.before(next)
			.execute(request.withHeader("User-Agent", "compose/v2.40.3"))) {
			return response.status();
		}
	}

	private void assertRefused(EngineRequest request, String reason) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> send(request)).withMessageContaining(reason);
	}

}
