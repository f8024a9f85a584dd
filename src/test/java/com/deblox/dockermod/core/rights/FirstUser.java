package com.deblox.dockermod.core.rights;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.Person;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.lab.LabTests.await;
import static com.deblox.dockermod.lab.LabTests.lab;
import static com.deblox.dockermod.lab.LabTests.node1;
import static com.deblox.dockermod.lab.LabTests.node2;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The user robert, who has an object of each kind on node2. Their names begin with his,
 * and all that only he may read has the text {@link #SECRET}.
 */
final class FirstUser {

	static final String SECRET = "top-secret";

	static final String PROJECT_FILES = "/cluster/projects/roberts-shop/files?node=node2";

	private static final String IMAGES = "user.localhost/robert/";

	private static final String OWNED = "filters=%7B%22label%22:%5B%22dockermod.owner=robert%22%5D%7D";

	private static final int SHORT_ID = 12;

	private final Person person;

	private final Map<String, String> variables = new LinkedHashMap<>();

	private final Pattern markers;

	FirstUser(Path folder) {
		JsonNode token = succeeded(node2.send("POST", "/cluster/tokens", """
				{"name":"robert","days":1,"renewable":true}"""));
		this.person = new Person(token.path("token").asString(), folder);
		this.variables.put("TOKEN_ID", token.path("id").asString());
		this.variables.put("IMAGE", IMAGES + "roberts-image");
		this.variables.put("IMAGE_ID", commit("roberts-image"));
		commit("roberts-spare");
		this.variables.put("NET", create("/networks/create", "{\"Name\":\"roberts-net\"}"));
		create("/networks/create", "{\"Name\":\"roberts-spare\"}");
		send("/volumes/create", "{\"Name\":\"roberts-spare\"}");
		createContainers();
		succeeded(node1.send("PUT", "/cluster/secrets/roberts-key?project=roberts-shop&owner=robert",
				"{\"value\":\"top-secret\"}"));
		this.variables.put("SHARE_ID",
				succeeded(send("/cluster/shares", "{\"project\":\"roberts-site\"}")).path("id").asString());
		if (Lab.hasLandlock()) {
			assertThat(send("/cluster/projects/roberts-shop/up?node=node2", """
					{"files":{"compose.yaml":"services: {roberts-app: {image: roberts-image, pull_policy: never, \
					network_mode: none, command: sleep 3600, stop_signal: KILL, environment: [A=top-secret]}}"}}""")
				.text()).contains("{\"done\":true}");
		}
		this.markers = markers();
		await(30).untilAsserted(() -> {
			assertThat(node1.send("GET", "/cluster/problems").text()).contains("roberts-failed", "roberts-broken");
			assertThat(node1.send("GET", "/cluster/restarts").text()).contains("roberts-job");
			assertThat(node1.send("GET", "/containers/roberts-web/logs?stdout=1").text()).contains(SECRET);
		});
	}

	/** Gives him an image, as a build does. */
	private static String commit(String name) {
		String source = succeeded(node2.send("POST", "/containers/create", """
				{"Image":"busybox","Cmd":["echo","top-secret"],"Env":["constraint:node==node2"]}""")).path("Id")
			.asString();
		Answer image = node2.send("POST",
				"/commit?repo=" + IMAGES + name + "&changes=ENV+" + name + "%3D" + SECRET + "&container=" + source);
		node2.send("DELETE", "/containers/" + source);
		return succeeded(image).path("Id").asString();
	}

	private void createContainers() {
		String web = run("roberts-web", "echo top-secret | tee /data/file; sleep 3600; echo top-secret", """
				"Tty":true,"HostConfig":{"Binds":["roberts-data:/data"],"NetworkMode":"roberts-net"},
				"Labels":{"com.docker.compose.project":"roberts-site","com.docker.compose.config-hash":"1"}""");
		succeeded(send("/networks/bridge/connect", "{\"Container\":\"roberts-web\"}"));
		this.variables.put("WEB", web);
		this.variables.put("SHORT", web.substring(0, SHORT_ID));
		this.variables.put("EXEC", create("/containers/roberts-web/exec", """
				{"Tty":true,"Cmd":["sh","-c","sleep 3600; echo top-secret"]}"""));
		run("roberts-job", "sleep 3600", """
				"HostConfig":{"NetworkMode":"none"},
				"Labels":{"com.docker.swarm.reschedule-policies":"[\\"on-node-failure-or-split\\"]"}""");
		create("/containers/create?name=roberts-spare", """
				{"Image":"busybox","Env":["constraint:node==node2"]}""");
		// the daemon's error has the command
		create("/containers/create?name=roberts-broken",
				"""
						{"Image":"busybox","Cmd":["top-secret"],"Env":["constraint:node==node2"],"HostConfig":{"NetworkMode":"none"}}""");
		assertThat(send("/containers/roberts-broken/start", null).text()).contains(SECRET);
		run("roberts-failed", "echo top-secret; exit 1", "\"HostConfig\":{\"NetworkMode\":\"none\"}");
	}

	private String run(String name, String script, String fields) {
		String id = create("/containers/create?name=" + name, """
				{"Image":"roberts-image","Cmd":["sh","-c","%s"],"StopSignal":"KILL",
				"Env":["A=top-secret","constraint:node==node2"],%s}""".formatted(script, fields));
		succeeded(send("/containers/" + name + "/start", null));
		return id;
	}

	private String create(String path, String body) {
		return succeeded(send(path, body)).path("Id").asString();
	}

	private Answer send(String path, @Nullable String body) {
		return this.person.send(node2, "POST", path, body);
	}

	static JsonNode succeeded(Answer answer) {
		assertThat(answer.status()).as(answer::toString).isBetween(200, 299);
		return answer.json();
	}

	private Pattern markers() {
		Set<String> ids = new TreeSet<>(lab.engine("node2").ids());
		List.of("NET", "EXEC", "IMAGE_ID").forEach((name) -> ids.add(variable(name).replace("sha256:", "")));
		return Pattern.compile(Pattern.quote(variable("TOKEN_ID")) + "|robert(s-[a-z]+)?|" + SECRET + "|"
				+ ids.stream().map((id) -> id.substring(0, SHORT_ID)).collect(Collectors.joining("|")));
	}

	String token() {
		return this.person.token();
	}

	/** The values of the variables in the table of cases. */
	Map<String, String> variables() {
		return this.variables;
	}

	String variable(String name) {
		return String.valueOf(this.variables.get(name));
	}

	/** Finds his names, ids and secrets in a text. */
	Set<String> markersIn(String text) {
		return this.markers.matcher(text)
			.results()
			.map(MatchResult::group)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** Describes all that he has, as far as possible by asking the daemon itself. */
	Map<String, Object> state() {
		LabDaemon daemon = lab.engine("node2");
		Map<String, Object> state = new LinkedHashMap<>();
		for (String id : daemon.get("/containers/json?all=1&" + OWNED).json().findValuesAsString("Id")) {
			state.put(id, ((ObjectNode) daemon.get("/containers/" + id + "/json").json()).retain("Name", "State",
					"Config", "HostConfig", "NetworkSettings", "ExecIDs"));
		}
		for (String id : daemon.get("/networks?" + OWNED).json().findValuesAsString("Id")) {
			state.put(id, daemon.get("/networks/" + id).json());
		}
		state.put("volumes", Set.copyOf(daemon.get("/volumes?" + OWNED).json().findValuesAsString("Name")));
		state.put("files", daemon.get("/containers/roberts-web/archive?path=/data").text());
		state.put("exec", daemon.get("/exec/" + variable("EXEC") + "/json").json());
		for (String image : List.of("roberts-image", "roberts-spare")) {
			state.put(image, daemon.get("/images/" + IMAGES + image + "/json").json().path("RepoTags"));
		}
		state.put("the hosts of roberts-spare",
				lab.engines()
					.stream()
					.map((each) -> each.get("/images/" + IMAGES + "roberts-spare/json").status())
					.toList());
		for (String path : List.of("/cluster/me", "/cluster/shares", "/cluster/projects", PROJECT_FILES)) {
			state.put(path, this.person.send(node2, "GET", path, null).text());
		}
		return state;
	}

	static void removeImages() {
		for (LabDaemon daemon : lab.engines()) {
			daemon.get("/images/json")
				.json()
				.findValues("RepoTags")
				.stream()
				.flatMap(JsonNode::valueStream)
				.map(JsonNode::asString)
				.filter((tag) -> tag.contains("/robert/"))
				.forEach((tag) -> node2.send("DELETE", "/images/" + tag));
		}
	}

}
