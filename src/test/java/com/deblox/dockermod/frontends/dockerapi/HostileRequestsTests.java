package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.core.projects.ProjectFixtures;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.provisioning.OverlayPlanners;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.ErrorWriter;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.WaitingClients;
import io.micrometer.observation.ObservationRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Requests of attackers. Nothing reaches a daemon before the client is authenticated, or
 * by another path than the one that was routed.
 */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		classes = HostileRequestsTests.SecuredApplication.class,
		properties = { "dockermod.security.token=" + HostileRequestsTests.TOKEN, "server.address=127.0.0.1" })
@ExtendWith(OutputCaptureExtension.class)
class HostileRequestsTests {

	static final String TOKEN = "correct-horse-battery-staple";

	private static final String CALLER = "Host: a\r\nAuthorization: Bearer " + TOKEN + "\r\n";

	private static final NodeName SELF = new NodeName("node1");

	/** The requests that reached an engine. */
	private static final List<String> reached = new CopyOnWriteArrayList<>();

	@LocalServerPort
	private int port;

	@BeforeEach
	void begin() {
		reached.clear();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/containers/web/json                     | /v1.41/containers/web/json
			/containers%2Fweb%2Fjson                 | /v1.41/containers/web/json
			/%63ontainers/web/json                   | /v1.41/containers/web/json
			/containers/a+b/json                     | /v1.41/containers/a%2Bb/json
			/containers/a%252Fb/json                 | /v1.41/containers/a%252Fb/json
			/containers/a%3Fall=1/json               | /v1.41/containers/a%3Fall%3D1/json
			/v1.40/containers/node1%2Fweb/json       | /v1.40/containers/node1%2Fweb/json
			http://a/containers/web/json             | /v1.41/containers/web/json
			/v1.40.0/containers/web/json             | /v1.41/v1.40.0/containers/web/json
			/v1.41/v1.41/swarm                       | /v1.41/v1.41/swarm
			/v1.41%2Fswarm                           | ''
			/swarm%2Funlock                          | ''
			/v1.40/%73warm                           | ''
			/containers/x%2F..%2Fjson                | ''
			/containers/x/../json                    | ''
			/containers/%2e%2e/info                  | ''
			/containers/..%2Finfo                    | ''
			/containers/./json                       | ''
			/containers//json                        | ''
			//containers/json                        | ''
			/containers/web/json/                    | ''
			/containers/a%00b/json                   | ''
			/containers/a%0d%0aX:%20y/json           | ''
			/containers/a\\b/json                    | ''
			/containers/a;b/json                     | ''
			/containers/a%zz/json                    | ''
			/containers/web/json#top                 | ''
			http://elsewhere/containers/web/json     | ''
			*                                        | ''
			containers/web/json                      | ''
			/actuator/health/..%2f..%2finfo          | ''
			/peer/info                               | ''
			/%70eer/info                             | ''
			""")
	void pathReachesTheEngineAsItWasRoutedOrNotAtAll(String target, String path) throws IOException {
		String answer = send("GET " + target + " HTTP/1.1\r\n" + CALLER + "Connection: close\r\n\r\n");
		assertThat(answer).as(answer).startsWith("HTTP/1.1 ");
		if (path.isEmpty()) {
			assertThat(reached).isEmpty();
			assertThat(answer).containsPattern("^HTTP/1.1 (4|501)");
		}
		else {
			assertThat(reached).hasSize(1).first().asString().isEqualTo("GET " + path);
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "GET /containers/json", "GET /events", "POST /containers/a/attach", "POST /build",
			"PUT /containers/a/archive?path=/", "HEAD /info", "GET /containers%2Fjson", "GET /v1.41/containers/json",
			"OPTIONS /info", "GET /_ping", "GET http://a/info", "POST /session", "DELETE /%63ontainers/a" })
	void requestWithoutTokenReachesNoEngine(String target) throws IOException {
		String answer = send(target + " HTTP/1.1\r\nHost: a\r\nConnection: Upgrade\r\nUpgrade: tcp\r\n"
				+ "Expect: 100-continue\r\nContent-Length: 2\r\n\r\n");
		assertThat(answer).startsWith("HTTP/1.1 401").doesNotContain("100 ");
		assertThat(reached).isEmpty();
	}

	@Test
	void requestWithoutTokenGetsTheReason() throws IOException {
		assertThat(send("GET /info HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n"))
			.contains("\"message\":\"Credentials are missing");
	}

	@Test
	void secondRequestOfAConnectionNeedsTheTokenToo() throws IOException {
		String answer = send("GET /containers/a/json HTTP/1.1\r\n" + CALLER
				+ "\r\nGET /containers/b/json HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
		assertThat(answer).startsWith("HTTP/1.1 404").contains("HTTP/1.1 401");
		assertThat(reached).containsExactly("GET /v1.41/containers/a/json");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			Content-Length: 5\\r\\nTransfer-Encoding: chunked     | 0
			Content-Length: 0\\r\\nContent-Length: 5              | ''
			Content-Length: +5                                    | ''
			Content-Length: 0x5                                   | ''
			Transfer-Encoding: chunked\\r\\nTransfer-Encoding: identity | ''
			Transfer-Encoding: chunked, identity                  | ''
			Transfer-Encoding: xchunked                           | ''
			Transfer-Encoding: identity                           | ''
			Transfer-Encoding : chunked                           | ''
			Transfer-Encoding: \\013chunked                      | ''
			X: y\\r\\n Transfer-Encoding: chunked                  | ''
			""")
	void bodyWithASecondRequestIsNotServed(String headers, String first) throws IOException {
		String head = headers.translateEscapes();
		send("POST /containers/a/start HTTP/1.1\r\n" + CALLER + head
				+ "\r\n\r\n0\r\n\r\nGET /containers/b/json HTTP/1.1\r\n" + CALLER + "Connection: close\r\n\r\n");
		assertThat(reached).as(first).doesNotContain("GET /v1.41/containers/b/json");
	}

	/** A daemon lets a form win over the query: the container would be named evil. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			POST /containers/a/rename?name=good&name=evil | POST /v1.41/containers/a/rename?name=good
			POST /containers/a/kill?signal=HUP            | POST /v1.41/containers/a/kill?signal=HUP
			POST /containers/a/update?x=good              | POST /v1.41/containers/a/update?x=good name=evil
			POST /containers/a/new-one?name=good          | POST /v1.41/containers/a/new-one?name=good
			PUT /containers/a/archive?path=/good          | PUT /v1.41/containers/a/archive?path=%2Fgood
			""")
	void formReachesNoEngineAsAForm(String target, String asked) throws IOException {
		for (String type : List.of("application/x-www-form-urlencoded", "Multipart/Form-Data; boundary=x")) {
			reached.clear();
			send(target + " HTTP/1.1\r\n" + CALLER + "Connection: close\r\nContent-Type: " + type
					+ "\r\nContent-Length: 9\r\n\r\nname=evil");
			assertThat(reached).containsExactly(asked);
		}
	}

	@Test
	void requestLineWithoutAVersionIsNotServed() throws IOException {
		assertThat(send("GET /actuator/health\r\n\r\n")).contains("HTTP").doesNotContain("UP");
	}

	@Test
	void failureIsLoggedWithItsIdAndNoSecret(CapturedOutput output) throws IOException {
		String answer = send("POST /containers/fails/update?buildargs=hidden1 HTTP/1.1\r\n" + CALLER
				+ "X-Registry-Auth: hidden2\r\nContent-Length: 7\r\nConnection: close\r\n\r\nhidden3");
		assertThat(answer).startsWith("HTTP/1.1 500").doesNotContain("inside");
		String id = answer.lines()
			.filter((line) -> line.startsWith("X-DockerMod-Request-Id: "))
			.map((line) -> line.substring(24))
			.collect(Collectors.joining());
		assertThat(id).matches("[0-9a-f]{32}-[0-9a-f]{16}");
		assertThat(output.getAll()).contains("POST /containers/fails/update failed [" + id + "]")
			.doesNotContain("hidden")
			.doesNotContain(TOKEN);
	}

	private String send(String text) throws IOException {
		try (RawHttpClient client = RawHttpClient.connect(this.port)) {
			client.socket().getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
			return client.readAll();
		}
	}

	/** Docker's API over a fake engine, with security. */
	@EnableAutoConfiguration(exclude = HazelcastAutoConfiguration.class)
	@ComponentScan(basePackageClasses = { CurrentCaller.class, ErrorWriter.class })
	static class SecuredApplication {

		@Bean
		Clock clock() {
			return Clock.systemUTC();
		}

		@Bean
		FilterRegistrationBean<DockerApiFilter> dockerApi() {
			FakeCluster cluster = new FakeCluster(SELF.value());
			cluster.engine(SELF.value()).answers(SecuredApplication::answer);
			ClusterRequests requests = new ClusterRequests(cluster, Deadline::untilCallerLeaves);
			RouteTable routes = RouteTable.of(requests, (order) -> List.of(), ThreeNodes.imageRoutes(requests),
					new FakeLocations(),
					new NetworkSupply(requests.cluster()::executeOn, new FakeNetworkUse(), requests.quick(),
							OverlayPlanners.idle()),
					new SupportedVersions(new FakeCluster("a")), new Departures(requests.cluster().self()),
					ProjectFixtures.empty());
			FilterRegistrationBean<DockerApiFilter> registration = new FilterRegistrationBean<>(new DockerApiFilter(
					new DockerPathReader("node1"::equals), routes, new SupportedVersions(new FakeCluster("a")),
					new RequestReader(), new RoleRights(), new OpenStreams(), new WaitingClients(new TaskClock()),
					new Observations(ObservationRegistry.NOOP)));
			registration.setOrder(0);
			return registration;
		}

		private static EngineResponse answer(EngineRequest request) {
			byte[] body = request.body();
			reached.add(request.method() + " " + request.path()
					+ ((body != null) ? " " + new String(body, StandardCharsets.UTF_8) : "")
					+ (request.headers().containsKey("Content-Type") ? " as a form" : ""));
			if (request.path().segments().contains("fails")) {
				throw new IllegalStateException("inside");
			}
			return EngineResponse.error(SELF, 404, "No such container");
		}

	}

}
