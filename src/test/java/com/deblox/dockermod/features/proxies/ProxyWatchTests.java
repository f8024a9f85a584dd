package com.deblox.dockermod.features.proxies;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.features.overlay.SpreadNames;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProxyWatch}, {@link ProxyRepair} and {@link ProxyProgram}.
 */
class ProxyWatchTests {

	private static final String ID = "a".repeat(64);

	private static final NodeName SELF = new NodeName("a");

	private static final String NGINX = "nginx: master process nginx -g daemon off;";

	private volatile String program = NGINX;

	private volatile boolean isBroken;

	private volatile String projectOfApp = "shop";

	private volatile boolean topFails;

	private volatile String configuredUser = "";

	private volatile String userOnHost = "root";

	private volatile String usersOfMasters = "";

	/** The user of each {@code nginx -T}. */
	private final List<String> readers = new CopyOnWriteArrayList<>();

	/** The id of the worker, which each reload replaces. */
	private final AtomicInteger worker = new AtomicInteger(100);

	private final AtomicInteger looks = new AtomicInteger();

	private final ProxyWatch watch = watch(ProxyState.right(ID, Set.of(), Map.of()), "app=1 db=5");

	@AfterEach
	void close() {
		this.watch.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			app=2 db=5                           | 1
			app=1,2 db=5; app=2 db=5             | 2
			db=5; app=2 db=5                     | 1
			db=5; app=1 db=5                     | 0
			app=1 db=6                           | 0
			app=1 db=5 admin=7; app=1 admin=8    | 1
			app=1 admin=7; app=2; app=2 admin=8  | 2
			""")
	void nginxIsReloadedWhenANameInItsConfigurationHasOtherAddresses(String steps, int reloads) {
		Stream.of(steps.split("; ", -1)).forEach((step) -> update(this.watch, step));
		assertThat(this.worker).hasValue(100 + reloads);
		assertThat(this.watch.state().isStale()).isFalse();
	}

	@Test
	void namesThatComeAndGoCostNoLook() {
		Stream.of("app=1 db=5 job-1=9", "app=1 db=5", "app=1 db=5 job-2=9", "db=5")
			.forEach((step) -> update(this.watch, step));
		assertThat(this.looks).hasValue(0);
	}

	@Test
	void failedReloadIsAFaultUntilALaterOneSucceeds() {
		this.isBroken = true;
		update(this.watch, "app=2");
		assertThat(this.watch.state().fault()).contains("old addresses of app",
				"docker exec shop-proxy-1 nginx -s reload");
		this.isBroken = false;
		await().atMost(Duration.ofMinutes(1)).until(() -> !this.watch.state().isStale());
		assertThat(this.worker).hasValue(101);
	}

	@ParameterizedTest
	@CsvSource({ "true, docker exec shop-proxy-1 nginx -s reload", "false, docker restart shop-proxy-1" })
	void proxyThatNodeMayNotReloadStaysAFaultOverARestartOfTheNodeUntilItsUserReloadsIt(boolean isNginx,
			String remedy) {
		this.program = isNginx ? NGINX : "haproxy -f /etc/haproxy.cfg";
		this.projectOfApp = isNginx ? "other" : "shop";
		update(this.watch, "app=1,2");
		assertThat(this.watch.state().isStale()).as("one more replica").isFalse();
		update(this.watch, "app=2");
		assertThat(this.watch.state().fault()).contains(remedy);
		assertThat(this.worker).hasValue(100);
		try (ProxyWatch next = watch(this.watch.state(), "app=2")) {
			update(next, "app=2");
			assertThat(next.state().fault()).contains(remedy);
			this.worker.incrementAndGet();
			await().atMost(Duration.ofMinutes(1)).until(() -> !next.state().isStale());
		}
	}

	@Slow
	@Test
	void proxyThatItsScriptStartsLateIsFollowed() {
		this.program = "sh";
		update(this.watch, "app=2");
		this.program = NGINX;
		update(this.watch, "app=3");
		await().atMost(Duration.ofMinutes(1)).until(() -> this.worker.get() == 101);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''       | root   | ''     | 'as '
			nginx    | 101    | ''     | 'as '
			''       | 4321   | 4321   | as 4321
			root:www | 104321 | 4321   | as 4321
			0        | 100000 | 0      | as 0
			''       | 4321   | 0 4321 | ''
			''       | 4321   | ''     | ''
			""")
	void rootReadsTheConfigurationOnlyOfAMasterThatIsRoot(String configured, String onHost, String inside,
			String expected) {
		this.configuredUser = configured;
		this.userOnHost = onHost;
		this.usersOfMasters = inside.replace(" ", "\r\n");
		update(this.watch, "app=2 db=5");
		assertThat(String.join(",", this.readers)).isEqualTo(expected);
		assertThat(this.worker).hasValue(101);
	}

	@Test
	@Slow
	void changeAndFaultOutlastADaemonThatCannotListTheProcesses() {
		this.topFails = true;
		update(this.watch, "app=2");
		this.isBroken = true;
		this.topFails = false;
		await().atMost(Duration.ofMinutes(1)).until(() -> this.watch.state().isStale());
		this.topFails = true;
		int before = this.looks.get();
		await().atMost(Duration.ofMinutes(1))
			.until(() -> this.looks.get() > before + 1 || !this.watch.state().isStale());
		assertThat(this.watch.state().fault()).contains("old addresses of app");
	}

	@Test
	void addressOfANameThatNoLongerResolvesCountsAsLookedUp() {
		update(this.watch, "db=5");
		assertThat(this.watch.lookedUp()).containsOnly("1", "5");
		update(this.watch, "app=2 db=5");
		assertThat(this.watch.lookedUp()).containsOnly("2", "5");
	}

	private static void update(ProxyWatch watch, String addresses) {
		watch.update(parse(addresses));
		await().pollInterval(Duration.ofMillis(5)).pollDelay(Duration.ZERO).until(watch::isSettled);
	}

	private static Map<String, Set<String>> parse(String addresses) {
		return Stream.of(addresses.split(" ", -1))
			.map((name) -> name.split("=", -1))
			.collect(Collectors.toMap((name) -> name[0], (name) -> Set.of(name[1].split(",", -1))));
	}

	private ProxyWatch watch(ProxyState state, String seen) {
		SpreadNames names = mock();
		given(names.whileReloading(any(), any())).willAnswer((call) -> call.<Supplier<?>>getArgument(1).get());
		ContainerIndex index = mock();
		given(index.byNetwork("net")).willAnswer((call) -> Stream.of("app", "admin")
			.map((service) -> new ContainerEntry("b".repeat(64), SELF, List.of(service), "image", "running",
					Map.of(Labels.PROJECT, this.projectOfApp, Labels.SERVICE, service), 1, List.of("net"))));
		return new ProxyWatch(state, parse(seen), new ProxyRepair(
				EngineClient.ofNode(this::answer, Duration.ofMinutes(1)), names, index, Clock.systemUTC()), () -> {
				});
	}

	private EngineResponse answer(EngineRequest request) {
		List<String> path = request.path().segments();
		String body = switch (path.getFirst() + " " + path.getLast()) {
			case "containers json" -> """
					{"Id": "%s", "Name": "/shop-proxy-1", "Config": {"User": "%s", "Labels": {"%s": "shop"}},
					"State": {"Running": true, "Status": "running"},
					"NetworkSettings": {"Networks": {"net": {}}}}""".formatted(ID, this.configuredUser, Labels.PROJECT);
			case "containers top" -> top();
			case "containers exec" -> createExec(DockerFormat.readLeniently(request.body()));
			case "exec start" -> run(path.get(1));
			default -> "{\"Running\": false, \"Pid\": 1, \"ExitCode\": " + (this.isBroken ? 1 : 0) + "}";
		};
		return EngineResponse.of(SELF, (this.topFails && path.getLast().equals("top")) ? 500 : 200, Map.of(),
				body.getBytes(StandardCharsets.UTF_8));
	}

	private String createExec(JsonNode spec) {
		String id = spec.at("/Cmd/1").asString().replace("-", "x");
		if (id.equals("xT")) {
			this.readers.add("as " + spec.path("User").asString());
		}
		return "{\"Id\": \"" + id + "\"}";
	}

	private String top() {
		this.looks.incrementAndGet();
		return """
				{"Titles": ["UID", "PID", "CMD"], "Processes": [["%s", "1", "%s"], ["101", "%d", "%s"]]}""".formatted(
				this.userOnHost, this.program, this.worker.get(),
				this.program.equals(NGINX) ? "nginx: worker process" : this.program);
	}

	private String run(String exec) {
		if (exec.equals("xs")) {
			this.worker.addAndGet(this.isBroken ? 0 : 1);
			return "";
		}
		if (exec.equals("xc")) {
			return this.usersOfMasters;
		}
		return exec.equals("xT") ? "proxy_pass http://app; proxy_pass http://admin;" : "server one app:80";
	}

}
