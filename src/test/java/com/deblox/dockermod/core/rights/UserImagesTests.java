package com.deblox.dockermod.core.rights;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.formats.DockerFilters;
import com.deblox.dockermod.core.images.ImagePruneFilter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a user's own image comes first, and that the images of others do not exist.
 */
class UserImagesTests {

	private static final Caller ALICE = Requests.ofUser("alice", "dev").caller();

	private static final Caller VIEWER = new Caller("alice", Caller.Role.VIEWER, Set.of());

	private static final String OWN = "user.localhost/alice/";

	private final ImageDaemon daemon = new ImageDaemon();

	private boolean builds = true;

	private Set<String> needed = Set.of();

	UserImagesTests() {
		this.daemon.image('a', OWN + "web:latest", "user.localhost/bob/same:1");
		this.daemon.image('b', "user.localhost/bob/web:latest", "127.0.0.1:1/dockermod-copy-0:b");
		this.daemon.image('c', "web:latest");
		this.daemon.image('d', "group.localhost/dev/web:latest", "group.localhost/dev/tool:1");
		this.daemon.image('e');
		this.daemon.image('f', "reg.example/bob/app:1");
		this.daemon.image('1', "busybox:latest", OWN + "box:1");
		this.daemon.image('2', OWN + "untagged:222222222222");
	}

	private EngineResponse send(Caller caller, String line, String body) {
		UsersProperties settings = new UsersProperties(List.of(), List.of("docker.io", "reg.example"), List.of(),
				this.builds, List.of("reg.example"));
		ImageOwners owners = new ImageOwners(new UserImageNames(settings), this.daemon.index.index(), ImageDaemon.NODE);
		String[] words = line.split(" ", 2);
		EngineRequest request = Requests.request(words[0], DockerPath.parse(words[1]));
		return new RightsFilter(ImageDaemon.NODE, new VerifiedOwners(this.daemon.engine), owners,
				new HostPorts(Set.of(), List.of()), settings, new UserRequestLimit(ImageDaemon.NODE, 128, 4096))
			.execute(
					EngineRequest
						.of(words[0], request.path(), new RequestContext(caller, request.id()), request.deadline())
						.withBody(Requests.bytes(body)),
					new ImagePruneFilter(ImageDaemon.NODE, this.needed::stream).before(this.daemon.engine));
	}

	private EngineResponse send(String line) {
		return send(ALICE, line, "");
	}

	private String text(String line) {
		return Requests.text(send(line));
	}

	private EngineResponse create(String image) {
		return send(ALICE, "POST /containers/create", "{\"Image\":\"" + image + "\"}");
	}

	private List<String> listed(String query) {
		return JsonMapper.shared()
			.readTree(text("GET /images/json" + query))
			.valueStream()
			.flatMap((row) -> VisibleImages.names(row, "RepoTags").stream())
			.toList();
	}

	@ParameterizedTest
	@CsvSource({ "web, a", "docker.io/library/web:latest, a", "tool:1, d", "busybox, 1", "aaaa, a", "cccc, c" })
	void inspectFindsTheOwnImageFirst(String name, char image) {
		assertThat(text("GET /images/" + name + "/json")).contains("\"Id\":\"" + ImageDaemon.id(image))
			.doesNotContain("bob", "user.localhost");
	}

	@Test
	void pruneSparesTheImageOfARollback() {
		this.needed = Set.of(ImageDaemon.id('2'));
		send("POST /images/prune").close();
		assertThat(this.daemon.changes()).isEmpty();
		send("DELETE /images/" + OWN + "untagged:222222222222").close();
		assertThat(this.daemon.changes()).hasSize(1);
	}

	@Test
	void createNamesTheOwnImage() {
		assertThat(create("web").status()).isEqualTo(201);
		assertThat(this.daemon.engine.asked.getLast().body()).asString().contains(OWN + "web:latest");
	}

	@ParameterizedTest
	@ValueSource(strings = { "user.localhost/bob/web:latest", "docker.io/user.localhost/bob/same:1", "bbbb",
			"sha256:bb", "x@sha256:bb", "user.localhost/bob/same@sha256:aa", "eeee", "reg.example/bob/app:1", "ffff",
			"missing", "127.0.0.1:1/dockermod-copy-0:b" })
	void imageOfOthersIsLikeMissingOne(String name) {
		String image = "/images/" + name;
		for (EngineResponse response : List.of(send("GET " + image + "/json"), send("GET " + image + "/history"),
				send("GET " + image + "/json?platform=x"), send("POST " + image + "/tag?repo=x"),
				send("DELETE " + image + "?force=1"), create(name),
				send("GET /images/json?filters={\"since\":[\"" + name + "\"]}"))) {
			assertThat(response.status()).isEqualTo(404);
			assertThat(Requests.text(response)).contains(UserRefusals.noImage(name).getMessage());
		}
		assertThat(this.daemon.changes()).isEmpty();
	}

	@Test
	void imageOfOwnContainerStaysReadable() {
		this.daemon.container("bob", 'b');
		this.daemon.container("@dev", 'e');
		assertThat(send("GET /images/eeee/json").status()).isEqualTo(200);
		assertThat(create(ImageDaemon.id('e')).status()).isEqualTo(201);
		assertThat(send("GET /images/bbbb/json").status()).isEqualTo(404);
	}

	@Test
	void pushedImageIsCommon() {
		this.daemon.index.push("reg.example/bob/app:1", ImageDaemon.NODE);
		assertThat(listed("")).contains("reg.example/bob/app:1");
		assertThat(send("POST /images/create?fromImage=reg.example/bob/app:1").status()).isEqualTo(201);
		assertThat(send("DELETE /images/reg.example/bob/app:1").status()).isEqualTo(403);
	}

	@Test
	void listShowsEachImageUnderTheNameThatFindsIt() {
		assertThat(listed("")).containsExactly("web:latest", "group.localhost/dev/web:latest", "tool:1",
				"busybox:latest", "box:1", "untagged:222222222222");
		assertThat(listed("?filters={\"dangling\":[\"true\"]}")).containsExactly("untagged:222222222222");
		assertThat(listed("?filters={\"dangling\":[\"false\"]}")).hasSize(5);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/images/json?all=1", "/v1.45/system/df", "/images/web/history" })
	void answersTellNothingOfOthers(String path) {
		assertThat(text("GET " + path)).contains(ImageDaemon.id('a'))
			.doesNotContain("bob", "bbbb", "eeee", "ffff", "999");
	}

	@ParameterizedTest
	@CsvSource({ "/images/json, reference, we*, user.localhost/alice/we*",
			"/containers/json, ancestor, web, user.localhost/alice/web:latest",
			"/containers/json, ancestor, user.localhost/bob/same:1, user.localhost/none:none",
			"/events, image, web, user.localhost/alice/web" })
	void filtersNameTheOwnImages(String path, String filter, String value, String sent) {
		send("GET " + path + "?filters={\"" + filter + "\":[\"" + value + "\"]}");
		assertThat(DockerFilters.of(this.daemon.engine.asked.getFirst()).remove(filter)).contains(sent);
	}

	@ParameterizedTest
	@CsvSource({ "tag, a, user.localhost/alice/web:latest, true", "tag, a, user.localhost/bob/same:1, false",
			"tag, f, reg.example/bob/app:1, false", "untag, b, , false", "delete, 9, , false", "untag, 1, , true",
			"load, b, name-in-a-label, false" })
	void eventsAreAboutReadableImages(String action, char image, @Nullable String name, boolean isSeen) {
		this.daemon.events = """
				{"Type":"image","Action":"%s","Actor":{"ID":"%s","Attributes":{"name":"%s","secret":"x"}}}
				""".formatted(action, ImageDaemon.id(image), (name != null) ? name : ImageDaemon.id(image));
		assertThat(text("GET /events")).isEqualTo(isSeen ? this.daemon.events : "");
		String viewed = Requests.text(send(VIEWER, "GET /events", ""));
		assertThat(viewed).contains(action).endsWith("\n");
		assertThat(viewed.contains("secret")).isEqualTo(image == '1');
	}

	@ParameterizedTest
	@ValueSource(strings = { "/images/json", "/system/df" })
	void viewerSeesOnlyNamesAndSizes(String path) {
		assertThat(Requests.text(send(VIEWER, "GET " + path, ""))).contains("user.localhost/bob/web", "label-1")
			.doesNotContain("label-a", "label-b", "label-e", "label-f");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					POST /images/web/tag?repo=shop&tag=2 | POST /images/user.localhost/alice/web:latest/tag?repo=user.localhost/alice/shop&tag=2
					POST /images/busybox/tag?repo=reg.example/groups/dev/x:1 | POST /images/busybox/tag?repo=reg.example/groups/dev/x&tag=1
					POST /images/reg.example/alice/x/push?tag=1 | POST /images/reg.example/alice/x/push?tag=1
					POST /images/reg.example/alice/x/push | POST /images/reg.example/alice/x/push
					POST /images/create?fromImage=docker.io/library/other | POST /images/create?fromImage=docker.io/library/other&tag=latest
					DELETE /images/user.localhost/alice/box:1 | DELETE /images/user.localhost/alice/box:1
					DELETE /images/aaaa?force=1 | DELETE /images/user.localhost/alice/web:latest
					POST /images/prune | DELETE /images/user.localhost/alice/untagged:222222222222
					""")
	void changeConcernsOnlyOwnNames(String sent, String done) {
		assertThat(send(sent).isError()).isFalse();
		assertThat(this.daemon.changes()).containsExactly(done);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			403 | POST /images/web/tag?repo=user.localhost/bob/web
			403 | POST /images/web/tag?repo=docker.io/user.localhost/bob/web
			403 | POST /images/web/tag?repo=reg.example/dev/x
			400 | POST /images/web/tag?repo=x&tag=y/../z
			400 | POST /images/web/tag
			403 | POST /images/web/push
			403 | POST /images/reg.example/bob/app/push?tag=1
			403 | POST /images/create?fromImage=docker.io/user.localhost/bob/new
			403 | POST /images/create?fromImage=reg.example/bob/app&tag=1
			403 | DELETE /images/busybox?force=1
			403 | DELETE /images/1111?force=1
			403 | DELETE /images/web
			409 | DELETE /images/dddd
			400 | POST /images/prune?filters={"reference":["web"]}
			""")
	void changeOfAnotherNameNeverReachesDaemon(int status, String sent) {
		assertThat(send(sent).status()).isEqualTo(status);
		assertThat(this.daemon.changes()).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "alice, 200", "bob, 409" })
	void forceNeverTakesImageFromContainerOfOthers(String owner, int status) {
		this.daemon.container(owner, '2');
		EngineResponse response = send("DELETE /images/2222?force=1");
		assertThat(response.status()).isEqualTo(status);
		assertThat(Requests.text(response)).doesNotContain("000000000000");
	}

	@Test
	void pruneOfAllKeepsWhatIsUsedFilteredOrOfOthers() {
		this.daemon.container("bob", '2');
		assertThat(text("POST /images/prune?filters={\"dangling\":[\"false\"],\"label!\":[\"secret=label-1\"]}"))
			.contains("\"SpaceReclaimed\":5");
		assertThat(this.daemon.changes()).containsExactly("DELETE /images/" + OWN + "web:latest");
	}

	@Test
	void withoutBuildsOnlyPrivateNamesAreHidden() {
		this.builds = false;
		assertThat(text("GET /images/web/json")).contains(ImageDaemon.id('c'));
		assertThat(text("GET /images/json")).contains("label-e", "reg.example/bob/app:1", OWN + "web:latest")
			.doesNotContain("user.localhost/bob");
		assertThat(Stream.of("POST /images/web/tag?repo=x", "POST /images/reg.example/alice/x/push",
				"DELETE /images/aaaa"))
			.allMatch((line) -> send(line).status() == 403);
	}

	@Test
	void earlierBuildsGoWhenTheyHaveLostTheirPrivateName() {
		ObjectNode replaced = this.daemon.image('3', OWN + "old:1");
		this.daemon.image('4');
		try (DanglingImages dangling = new DanglingImages(this.daemon.engine)) {
			dangling.sweep();
			assertThat(this.daemon.changes()).isEmpty();
			replaced.putArray("RepoTags");
			dangling.event(
					new DaemonEvent("image", "tag", ImageDaemon.id('4'), Map.of("name", OWN + "x:1"), Instant.EPOCH));
			dangling.sweep();
		}
		assertThat(this.daemon.changes()).containsExactly("DELETE /images/" + ImageDaemon.id('3'),
				"DELETE /images/" + ImageDaemon.id('4'));
	}

}
