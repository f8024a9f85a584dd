package com.deblox.dockermod.frontends.dockerapi;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.replication.ShardedMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.features.audit.AuditFixtures;
import com.deblox.dockermod.server.observability.AuditRecords;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.Subject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which objects the audit names for the requests of Docker's API.
 */
class DockerSubjectsTests {

	private static final NodeName NODE2 = new NodeName("node2");

	private static final String WEB = "ab".repeat(32);

	private static final String NETWORK = "cd".repeat(32);

	private static final Subject SHOP_WEB = new Subject(Subject.Kind.CONTAINER, "shop-web-1", WEB, "shop", "web",
			"nginx", "alice", "node2");

	private final ShardedMap<ContainerEntry> containers = IndexFixtures.containers("node2");

	private final ShardedMap<ResourceEntry> resources = IndexFixtures.resources("node2");

	private final AuditRecords audit = new AuditRecords(
			AuditFixtures.subjects(IndexFixtures.index(this.containers), IndexFixtures.resourceIndex(this.resources)),
			false);

	private final DockerSubjects subjects = new DockerSubjects();

	private Caller caller = Caller.parse("user/alice/");

	DockerSubjectsTests() {
		this.containers.put(WEB, new ContainerEntry(WEB, NODE2, List.of("shop-web-1"), "nginx", "exited",
				Map.of(Labels.PROJECT, "shop", Labels.SERVICE, "web", Caller.OWNER, "alice"), 1, List.of()));
		IndexFixtures.put(this.resources, IndexFixtures.volume("shop_data", "node2", "alice/shop", "alice"));
		IndexFixtures.put(this.resources, IndexFixtures.network("front", "node2", NETWORK));
	}

	@Test
	void removalByIdHasTheNamesThatTheIndexHasLost() {
		assertThat(remove("DELETE /containers/" + WEB, "")).containsExactly(SHOP_WEB);
	}

	@Test
	void removalOfANetworkByIdHasItsName() {
		assertThat(remove("DELETE /networks/" + NETWORK, ""))
			.containsExactly(Subject.of(Subject.Kind.NETWORK, "front", NETWORK));
	}

	@Test
	void pruneOfContainersHasNamesAndIds() {
		String other = "ef".repeat(32);
		assertThat(remove("POST /containers/prune",
				"{'ContainersDeleted': ['" + WEB + "', '" + other + "'], 'SpaceReclaimed': 7}"))
			.containsExactly(SHOP_WEB, Subject.of(Subject.Kind.CONTAINER, "", other));
	}

	@Test
	void pruneOfVolumesHasTheirProjects() {
		assertThat(remove("POST /volumes/prune", "{'VolumesDeleted': ['shop_data']}"))
			.containsExactly(new Subject(Subject.Kind.VOLUME, "shop_data", "", "shop", "", "", "alice", "node2"));
	}

	@Test
	void pruneOfImagesHasTagsAndIds() {
		assertThat(remove("POST /images/prune",
				"{'ImagesDeleted': [{'Untagged': 'team/app:1'}, {'Deleted': 'sha256:" + WEB + "'}]}"))
			.containsExactly(Subject.of(Subject.Kind.IMAGE, "team/app:1", ""), Subject.of(Subject.Kind.IMAGE, "", WEB));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
			POST /containers/abab/rename?name=/site    |                             | 204 | shop-web-1 site
			POST /networks/cdcd/connect                | {'Container': 'shop-web-1'} | 200 | front shop-web-1
			POST /containers/create?name=db            | {'Image': 'postgres'}       | 403 | db
			POST /networks/create                      | {'Name': 'front'}           | 201 | front
			POST /volumes/create                       | {'Name': 7}                 | 400 | 7
			POST /images/create?fromImage=a/b&tag=1    |                             | 200 | a/b:1
			POST /images/a/b:1/tag?repo=c&tag=2        |                             | 201 | a/b:1 c:2
			POST /commit?container=abab&repo=c         |                             | 201 | shop-web-1 c
			POST /build?t=a&t=b                        |                             | 200 | a b
			DELETE /volumes/node2/shop_data            |                             | 204 | shop_data
			""")
	void requestHasTheNamesOfItsObjects(String request, @Nullable String body, int status, String names) {
		assertThat(serve(request, Objects.toString(body, ""), status, "{}", false)).extracting(Subject::name)
			.containsExactly(names.split(" ", -1));
	}

	@Test
	void createAndTheStartOfAnExecHaveTheirContainer() {
		assertThat(serve("POST /containers/create", "{}", 201, "{'Id': '" + WEB + "'}", false))
			.containsExactly(SHOP_WEB);
		serve("POST /containers/shop-web-1/exec", "{}", 201, "{'Id': 'e1'}", false);
		assertThat(serve("POST /exec/e1/start", "{}", 101, "", false)).containsExactly(SHOP_WEB);
	}

	@Test
	void refusedRequestHasTheContainerOfSomebodyElse() {
		this.caller = Caller.parse("user/bob/");
		assertThat(serve("DELETE /containers/shop-web-1", "", 404, "", false)).containsExactly(SHOP_WEB);
		assertThat(serve("DELETE /containers/ab", "", 404, "", false))
			.containsExactly(Subject.of(Subject.Kind.CONTAINER, "ab", ""));
	}

	@Test
	void nameOfSeveralContainersMeansThatOfTheNodeThatAnswered() {
		this.containers.put("00", IndexFixtures.of("alice", IndexFixtures.entry("00", "node1", "shop-web-1")));
		assertThat(remove("DELETE /containers/shop-web-1", "")).containsExactly(SHOP_WEB);
	}

	private List<Subject> remove(String request, String answer) {
		return serve(request, "", 200, answer, true);
	}

	/** Does what the filter does, with an answer that is a stream. */
	private List<Subject> serve(String line, String body, int status, String answer, boolean removesAll) {
		String[] words = line.split(" ", 2);
		byte[] bytes = answer.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
		try (RequestObservation observation = this.audit.begin(this.caller)) {
			EngineRequest request = EngineRequest
				.of(words[0], DockerPath.parse(words[1]), observation.context(), Deadline.untilCallerLeaves())
				.withBody(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
			this.subjects.observePath(observation, words[0], request.operation(), request.path());
			DockerSubjects.addOfBody(request, observation.subjects());
			if (removesAll) {
				this.containers.all().keySet().forEach(this.containers::remove);
				this.resources.all().keySet().forEach(this.resources::remove);
			}
			EngineResponse response = new EngineResponse(NODE2, status, Map.of(), new ByteArrayInputStream(bytes),
					() -> {
					});
			assertThat(this.subjects.addOfResponse(request, response, observation.subjects()).takeBody())
				.isEqualTo(bytes);
			observation.setResponse(NODE2, status, null);
		}
		return this.audit.all().getLast().subjects();
	}

}
