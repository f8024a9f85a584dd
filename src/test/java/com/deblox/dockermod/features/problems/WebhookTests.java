package com.deblox.dockermod.features.problems;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import com.deblox.dockermod.TestPorts;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.outgoing.OutgoingHttp;
import com.deblox.dockermod.base.outgoing.TestProxy;
import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestClock;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.features.problems.Problem.Kind;
import com.deblox.dockermod.released.Released;
import com.hazelcast.map.IMap;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * The calls that a receiver gets from two nodes.
 */
class WebhookTests {

	private static final NodeName SELF = new NodeName("node1");

	private static final Duration LONG = Duration.ofMinutes(1);

	private final List<JsonNode> received = new CopyOnWriteArrayList<>();

	private final TestClock clock = new TestClock();

	private final long start = this.clock.instant().getEpochSecond();

	/** With 0, the receiver does not answer. */
	private volatile int status = 200;

	private HttpServer receiver;

	@BeforeEach
	void listen() throws IOException {
		this.receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
				0);
		this.receiver.createContext("/secret", (exchange) -> {
			this.received.add(JsonMapper.shared().readTree(exchange.getRequestBody().readAllBytes()));
			if (this.status != 0) {
				boolean isKnown = "Basic YTpi".equals(exchange.getRequestHeaders().getFirst("Authorization"));
				if (this.status == 429) {
					exchange.getResponseHeaders().add("Retry-After", "900");
				}
				exchange.sendResponseHeaders(isKnown ? this.status : 401, -1);
				exchange.close();
			}
		});
		this.receiver.start();
	}

	@AfterEach
	void stop() {
		this.receiver.stop(0);
	}

	@Test
	void changeIsSentOnceAndByAnotherNodeAfterFailure() {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger first = trigger(node, problems, WebhookFormat.JSON);
			WebhookTrigger second = trigger(node, problems, WebhookFormat.JSON);
			given(problems.all()).willReturn(List.of(loop(3, "")));
			assertThat(after(0, first, second)).as("too young").isEmpty();
			claims.set("call", true);
			assertThat(after(5, first, second)).as("a third node calls").isEmpty();
			claims.clear();
			this.status = 500;
			assertThat(after(1, first)).hasSize(1);
			claims.clear();
			this.status = 204;
			assertThat(after(1, first)).as("it pauses").isEmpty();
			assertThat(after(1, second)).containsExactly("Problem: web on node1 restarts again and again (3 restarts)");
			claims.clear();
			given(problems.all()).willReturn(List.of(loop(4, "")));
			after(60, first, second);
			assertThat(after(60, first, second)).as("only the count differs").isEmpty();
			given(problems.all()).willReturn(List.of());
			given(problems.isOutOfSight(loop(3, ""))).willReturn(true);
			after(60, first, second);
			assertThat(after(60, first, second)).as("its node is lost").isEmpty();
			given(problems.isOutOfSight(loop(3, ""))).willReturn(false);
			after(0, first, second);
			assertThat(after(15, first, second)).containsExactly("Ended: web on node1 restarts again and again");
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, Problem", "false, Ended" })
	void flappingProblemIsAnnouncedAsSuchAndThenOnlyOnceItHasSettled(boolean stays, String last) {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger trigger = trigger(node, problems, WebhookFormat.JSON);
			List<String> messages = new ArrayList<>();
			for (int step = 0; step < 400; step++) {
				boolean fails = (step < 300) ? step % 4 < 2 : stays;
				given(problems.all()).willReturn(fails ? List.of(loop(3, "")) : List.of());
				claims.clear();
				messages.addAll(after(20, trigger));
			}
			assertThat(messages).extracting((text) -> text.split("[:,]", 2)[0])
				.containsExactly("Problem", "Ended", "Problem", "Ended", "Flapping", last);
			given(problems.all()).willReturn(stays ? List.of() : List.of(loop(3, "")));
			assertThat(calls(2, claims, trigger)).as("it has settled").isOne();
		}
	}

	@Test
	void lostHostIsOneMessageUnlessItsConsequencesOutlastIt() {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger trigger = trigger(node, problems, WebhookFormat.JSON);
			Problem lost = Problem.of(Kind.NODE_LOST, new NodeName("node2"), this.clock.instant(), "");
			Problem site = Problem.of(Kind.DOMAIN_UNREACHABLE, SELF, "shop.test", "", this.clock.instant(), "", "");
			Problem other = Problem.of(Kind.JOB_FAILED, SELF, "blog", "", this.clock.instant(), "", "");
			given(problems.dependsOn(site, lost.node())).willReturn(true);
			given(problems.all()).willReturn(List.of(lost, site, other));
			trigger.run();
			assertThat(after(5, trigger))
				.containsExactly("Problem: node2 is lost\nProblem: blog has a scheduled job that has not succeeded");

			claims.delete("call");
			given(problems.all()).willReturn(List.of(site, other));
			WebhookTrigger ofReturned = trigger(node, problems, WebhookFormat.JSON);
			ofReturned.run();
			assertThat(after(15, ofReturned)).containsExactly("Ended: node2 is lost");
			claims.clear();
			assertThat(after(100, ofReturned)).containsExactly("Problem: shop.test misses requests");
		}
	}

	@Test
	void seriousProblemIsRepeatedOnceADayByOneNode() {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			given(problems.all()).willReturn(
					List.of(loop(3, ""), Problem.of(Kind.NOT_SPREAD, SELF, "shop", "", this.clock.instant(), "", "")));
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger trigger = trigger(node, problems, WebhookFormat.JSON);
			assertThat(calls(3, claims, trigger)).isOne();
			claims.delete("call");
			assertThat(after(22 * 3600, trigger)).isEmpty();
			assertThat(after(2 * 3600, trigger))
				.containsExactly("Still: web on node1 restarts again and again (3 restarts)");
			assertThat(this.received.getFirst().at("/lasting/0/kind").asString()).isEqualTo("restart-loop");
			assertThat(claims.getEntryView("reminded").getTtl()).isEqualTo(Duration.ofDays(1).toMillis());
			assertThat(calls(3, claims, trigger(node, problems, WebhookFormat.JSON))).isZero();
			claims.delete("reminded");
			assertThat(calls(3, claims, trigger)).isOne();
		}
	}

	@Test
	void refusalIsGivenUpAndShownUntilTestSucceeds() {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			given(problems.all()).willReturn(List.of(loop(3, "")));
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger trigger = trigger(node, problems, WebhookFormat.JSON);
			trigger.run();
			this.status = 429;
			assertThat(after(5, trigger)).hasSize(1);
			assertThat(claims.getEntryView("call").getTtl()).as("all nodes wait").isEqualTo(900_000);
			assertThat(check(node).run()).extracting(Finding::what)
				.containsExactly("The webhook did not take the problems from node1: it answers 429");
			claims.clear();
			assertThat(after(899, trigger)).isEmpty();
			this.status = 503;
			assertThat(calls(8, claims, trigger)).as("a failure that passes").isEqualTo(8);
			this.status = 400;
			assertThat(calls(8, claims, trigger)).as("a refusal").isEqualTo(5);
			assertThat(check(node).test(1)).extracting(Finding::what)
				.isEqualTo("The webhook did not take the test message of node1: it answers 400");
			assertThat(check(node).run()).singleElement()
				.asString()
				.contains("ERROR", "kept refusing", "it answers 400", "dockermod.webhook.format")
				.doesNotContain("secret");
			this.status = 200;
			assertThat(check(node).test(1)).isNull();
			assertThat(check(node).run()).isEmpty();
		}
	}

	@Test
	void alertmanagerGetsItsAlertsAgainFromOneNode() {
		try (TestNode node = TestNode.start("node1", null, new ProblemsConfiguration().problemsOnTheWire())) {
			Problems problems = mock(Problems.class);
			given(problems.all()).willReturn(List.of(loop(3, "")));
			IMap<String, Boolean> claims = state(node).claims();
			WebhookTrigger trigger = trigger(node, problems, WebhookFormat.ALERTMANAGER);
			trigger.run();
			assertThat(calls(1, claims, trigger)).isOne();
			claims.set("fresh", true, 0, TimeUnit.SECONDS);
			assertThat(calls(2, claims, trigger)).isZero();
			claims.clear();
			assertThat(calls(1, claims, trigger)).isOne();
			assertThat(this.received.getFirst().at("/0/labels/kind").asString()).isEqualTo("restart-loop");
			claims.clear();
			this.status = 401;
			assertThat(calls(8, claims, trigger)).isEqualTo(5);
		}
	}

	@Test
	void sendWhenHostHasProxyUsesIt() throws IOException {
		try (TestProxy proxy = new TestProxy("ann:word", this.receiver.getAddress().getPort())) {
			Webhook webhook = new Webhook(URI.create("http://a:b@chat.test/secret"), WebhookFormat.DISCORD,
					new OutgoingHttp(Map.of("http_proxy", proxy.url("ann:word")), null), SELF, LONG, this.clock);
			assertThat(webhook.sendTest(0)).isNull();
			assertThat(proxy.requests()).containsExactly("POST http://chat.test/secret");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			429 | 1.2                          | 2
			503 | Fri, 2 Jan 2026 03:05:35 GMT | 90
			429 | Thu, 1 Jan 2026 03:05:35 GMT | 0
			429 | 99999999999999999999999      | 3600
			429 | soon                         | 60
			503 | -1                           | 0
			""")
	void retryAfterIsReadWithinBounds(int status, String header, long seconds) {
		OutgoingHttp.Answer answer = new OutgoingHttp.Answer(status, Map.of("Retry-After", header), "", false);
		assertThat(WebhookFailure.of(answer, WebhookFormat.JSON, this.clock.instant()).retryAfter()).isEqualTo(seconds);
	}

	@Test
	void bodyIsLimitedAndTextOfContainerStaysText() {
		assertThat(webhook(WebhookFormat.JSON, LONG)
			.send(new ProblemChanges(Collections.nCopies(5000, loop(3, "`\n<!channel>")), List.of(), List.of(), 5000)))
			.isNull();
		JsonNode body = this.received.getFirst();
		assertThat(body.path("text").asString()).contains(": `' ‹!channel›`\n")
			.endsWith("and 4990 more")
			.hasLineCount(11);
		assertThat(body.path("begun")).hasSize(100);
	}

	@Test
	void sendWhenReceiverHangsEnds() {
		this.status = 0;
		assertThat(webhook(WebhookFormat.JSON, Duration.ofMillis(100)).sendTest(0)).extracting(WebhookFailure::reason)
			.isEqualTo("it does not answer in time");
	}

	@ParameterizedTest
	@ValueSource(strings = { "secret", "ftp://host/secret", "https://host/a secret", "https:///secret" })
	void wrongAddressIsRefusedWithoutShowingIt(String url) {
		assertThatExceptionOfType(WrongSettingException.class).isThrownBy(() -> new WebhookProperties(url, null, null))
			.withMessageNotContaining("secret")
			.withNoCause();
	}

	@Test
	void settingWithAddressOfTeamsKeepsTheJsonFormat() {
		URI teams = URI.create("https://prod-1.westus.logic.azure.com/workflows/a");
		assertThat(new WebhookProperties(null, null, null).formatFor(teams)).isEqualTo(WebhookFormat.JSON);
		assertThat(new WebhookProperties(null, null, WebhookFormat.TEAMS).formatFor(teams))
			.isEqualTo(WebhookFormat.TEAMS);
	}

	@Test
	void storedReceiverKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("receiver", Receiver.class);
	}

	@Test
	void fileOfWindowsWorksOrErrorNamesTheCause(@TempDir Path folder) throws IOException {
		Path file = Files.writeString(folder.resolve("webhook"), "\uFEFFhttps://host/secret\r\n");
		assertThat(new WebhookProperties(null, file, null).address()).hasToString("https://host/secret");
		Files.writeString(file, "https://host/secret", StandardCharsets.UTF_16);
		assertThatExceptionOfType(WrongSettingException.class).isThrownBy(() -> new WebhookProperties(null, file, null))
			.withMessageContaining("not UTF-8");
	}

	/** Counts the calls in some rounds, each of which outlasts the longest pause. */
	private int calls(int rounds, IMap<String, Boolean> claims, WebhookTrigger trigger) {
		int calls = 0;
		for (int round = 0; round < rounds; round++) {
			claims.delete("call");
			calls += after(300, trigger).size();
		}
		return calls;
	}

	private List<String> after(int seconds, Runnable... nodes) {
		this.received.clear();
		this.clock.goOn(Duration.ofSeconds(seconds));
		List.of(nodes).forEach(Runnable::run);
		return this.received.stream().map((body) -> body.path("text").asString("")).toList();
	}

	private WebhookTrigger trigger(TestNode node, Problems problems, WebhookFormat format) {
		return new WebhookTrigger(problems, state(node), webhook(format, LONG), check(node), this.clock);
	}

	private static WebhookState state(TestNode node) {
		return WebhookState.open("test", node.hazelcast, MirroredMap::reload);
	}

	private WebhookCheck check(TestNode node) {
		return new WebhookCheck(webhook(WebhookFormat.JSON, LONG), node.hazelcast.getMap("failures"), SELF, this.clock);
	}

	private Webhook webhook(WebhookFormat format, Duration patience) {
		return new Webhook(URI.create("http://a:b@localhost:" + this.receiver.getAddress().getPort() + "/secret"),
				format, new OutgoingHttp(Map.of(), null), SELF, patience, this.clock);
	}

	private Problem loop(int restarts, String reason) {
		return new Problem(Kind.RESTART_LOOP, SELF, "c1", "web", null, this.start, restarts, reason, "");
	}

}
