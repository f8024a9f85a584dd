package com.deblox.dockermod;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.TestMembers;
import com.deblox.dockermod.core.rights.SecondUserContract;
import com.deblox.dockermod.docs.GeneratedPage;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.released.ReleasedNodeContract;
import io.micrometer.core.instrument.MeterRegistry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The monitoring of a whole node without its daemon: the metrics that it exports, their
 * documentation, and who may read them.
 */
@Slow
class MonitoringTests implements ReleasedNodeContract, SecondUserContract {

	private static final String CALLER = "a-token-of-callers";

	private static final String METRICS = "a-token-for-metrics";

	/** The names that the dashboard and the rules use. */
	private static final Pattern NAME = Pattern.compile("\\b(dockermod|jvm|process|system)_\\w+");

	/**
	 * What the public dashboards "JVM (Micrometer)" and "Spring Boot" show of any
	 * process.
	 */
	private static final List<String> STANDARD = List.of("jvm_buffer_memory_used_bytes", "jvm_classes_loaded_classes",
			"jvm_gc_memory_allocated_bytes_total", "jvm_gc_pause_seconds_count", "jvm_memory_committed_bytes",
			"jvm_memory_max_bytes", "jvm_memory_used_bytes", "jvm_threads_live_threads", "jvm_threads_states_threads",
			"process_cpu_usage", "process_files_max_files", "process_files_open_files", "process_start_time_seconds",
			"process_uptime_seconds", "system_cpu_count", "system_cpu_usage", "system_load_average_1m");

	private static final HttpClient CLIENT = HttpClient.newHttpClient();

	private static ConfigurableApplicationContext node;

	@BeforeAll
	static void start(@TempDir Path state, @TempDir Path guard) throws IOException {
		// Without this file, a witness answers only after the time of a lease.
		Files.createFile(state.resolve("leases"));
		node = SpringApplication.run(DockerModApplication.class, "--server.port=0", TestMembers.ANY_PORT,
				"--dockermod.node.name=watched",
				"--dockermod.cluster-address=monitoring" + ProcessHandle.current().pid(), "--dockermod.socket=",
				"--dockermod.docker.host=unix:///nonexistent/docker.sock", "--dockermod.security.token=" + CALLER,
				"--dockermod.security.metrics-token=" + METRICS,
				"--dockermod.members.remembered=" + state.resolve("members"),
				"--dockermod.restart.guard-folder=" + guard);
		send("POST", "/", CALLER, "{\"action\":\"list-nodes\"}");
		// only an ingress host has the metrics of sites
		AccessLog log = new AccessLog(new NodeName("watched"), Clock.systemUTC());
		log.bindTo(node.getBean(MeterRegistry.class));
		log.follow(Map.of("shop", "shop.test"), Map.of());
		// there is no metric of garbage collections before the first one
		await().until(() -> {
			System.gc();
			return scrape().contains("jvm_gc_pause_seconds_count");
		});
		awaitCounts();
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Override
	public ApplicationContext node() {
		return node;
	}

	@Override
	public String metrics() {
		return scrape();
	}

	@Test
	void metricsPageMatchesDescriptions() throws IOException {
		GeneratedPage.assertCurrent(new MetricsPage(scrape()).text(), Path.of("docs/reference/metrics.md"));
	}

	@Test
	void namesFollowPrometheusConventions() {
		assertThat(new MetricsPage(scrape()).metrics()).isNotEmpty().allSatisfy((metric) -> {
			String name = metric.name();
			assertThat(metric.help()).as(name).isNotEmpty();
			assertThat(name.endsWith("_total")).as(name).isEqualTo(metric.type().equals("counter"));
			assertThat(name).as("base units").doesNotContainPattern("milli|minutes|_ms|kilo|mega");
		});
	}

	@Test
	void scrapeHasTheStandardMetricsAndNoOthers() {
		List<String> samples = samples(scrape());
		assertThat(samples).containsAll(STANDARD);
		assertThat(samples).allSatisfy((name) -> assertThat(name).containsPattern("^(dockermod|jvm|process|system)_"));
	}

	@Test
	void metricsWhenPathsDifferAddNoSeries() {
		send("POST", "/", CALLER, "{\"action\":\"nobody-knows\"}");
		send("GET", "/containers/c/json", CALLER, null);
		long before = countOwnSeries();
		for (int i = 0; i < 200; i++) {
			send("POST", "/", CALLER, "{\"action\":\"nobody-knows-" + i + "\"}");
			send("GET", "/containers/c" + i + "/json?size=" + i, CALLER, null);
		}
		assertThat(countOwnSeries()).isEqualTo(before);
	}

	/** Java adds series at any time, as for another kind of garbage collection. */
	private static long countOwnSeries() {
		awaitCounts();
		return samples(scrape()).stream().filter((name) -> name.startsWith("dockermod_")).count();
	}

	@Test
	void dashboardAndRulesUseExportedMetricsOnly() throws IOException {
		Set<String> exported = new TreeSet<>(samples(scrape()));
		for (String file : List.of("monitoring/grafana/dockermod.json", "monitoring/prometheus/rules.yml")) {
			Set<String> asked = NAME.matcher(Files.readString(Path.of(file)))
				.results()
				.map((match) -> match.group())
				.collect(Collectors.toCollection(TreeSet::new));
			assertThat(asked).as(file).isNotEmpty();
			assertThat(exported).as(file).containsAll(asked);
		}
	}

	@Test
	void everyAlertSaysWhatToDo() throws IOException {
		List<String> alerts = List
			.of(Files.readString(Path.of("monitoring/prometheus/rules.yml")).split("- alert: ", -1));
		assertThat(alerts.subList(1, alerts.size())).isNotEmpty()
			.allSatisfy((alert) -> assertThat(alert).contains("summary: ", "description: "));
	}

	@ParameterizedTest
	@ValueSource(strings = { METRICS, CALLER })
	void metricsWhenTokenIsValidAreReadable(String token) {
		assertThat(send("GET", "/actuator/prometheus", token, null).statusCode()).isEqualTo(200);
	}

	@Test
	void metricsWhenTokenIsMissingAreRefused() {
		assertThat(send("GET", "/actuator/prometheus", null, null).statusCode()).isEqualTo(401);
		assertThat(send("GET", "/actuator/prometheus", "wrong", null).statusCode()).isEqualTo(401);
	}

	@Test
	void refusedCallersAreCountedByReason() {
		double before = value(scrape(), "dockermod_callers_refused_total{reason=\"wrong-token\"}");
		send("GET", "/containers/json", "wrong", null);
		assertThat(value(scrape(), "dockermod_callers_refused_total{reason=\"wrong-token\"}")).isEqualTo(before + 1);
	}

	private static double value(String text, String series) {
		return text.lines()
			.filter((line) -> line.startsWith(series + " "))
			.mapToDouble((line) -> Double.parseDouble(line.substring(series.length())))
			.sum();
	}

	@ParameterizedTest
	@ValueSource(strings = { "GET /containers/json", "POST /", "GET /actuator/info", "GET /actuator/health",
			"GET /actuator/prometheus/x", "POST /actuator/prometheus", "GET /", "GET /v1.41/info" })
	void metricsTokenWhenUsedElsewhereIsRefused(String request) {
		String[] words = request.split(" ", -1);
		HttpResponse<String> answer = send(words[0], words[1], METRICS, null);
		assertThat(answer.statusCode()).isEqualTo(403);
		assertThat(answer.body()).contains("opens GET /actuator/prometheus and nothing else");
	}

	@Test
	void healthWhenTokenIsMissingHidesDetails() {
		assertThat(send("GET", "/actuator/health", null, null).body()).contains("\"status\":\"DOWN\"")
			.doesNotContain("components");
		JsonNode health = json(send("GET", "/actuator/health", CALLER, null));
		assertThat(health.path("components").propertyNames()).contains("cluster", "engine", "index");
		assertThat(health.path("components").path("cluster").path("details").path("nodes").path("watched").asString())
			.isEqualTo("engine-down");
		assertThat(health.path("components").path("index").path("details").path("compared").asString())
			.isEqualTo("never");
		assertThat(send("GET", "/actuator/health/readiness", null, null).statusCode())
			.as("without its daemon it still answers for the others")
			.isEqualTo(200);
	}

	@Test
	void infoContainsVersionCommitAndNode() {
		assertThat(send("GET", "/actuator/info", null, null).statusCode()).isEqualTo(401);
		JsonNode info = json(send("GET", "/actuator/info", CALLER, null));
		assertThat(info.propertyNames()).containsExactly("version", "commit", "dockerInstance");
		assertThat(info.path("dockerInstance").asString()).isEqualTo("watched");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "/auditevents", "/beans", "/caches", "/conditions", "/configprops", "/env", "/flyway",
			"/heapdump", "/httpexchanges", "/integrationgraph", "/liquibase", "/logfile", "/loggers", "/mappings",
			"/metrics", "/quartz", "/sbom", "/scheduledtasks", "/sessions", "/shutdown", "/startup", "/threaddump" })
	void nothingElseOfTheActuatorIsThere(String endpoint) {
		assertThat(send("GET", "/actuator" + endpoint, CALLER, null).statusCode()).isEqualTo(404);
		assertThat(send("POST", "/actuator" + endpoint, CALLER, "{}").statusCode()).isEqualTo(404);
	}

	/** Waits for the counts of all answered requests: a node counts after it answers. */
	private static void awaitCounts() {
		await().until(() -> scrape().lines()
			.filter((line) -> line.startsWith("dockermod_requests_active{"))
			.allMatch((line) -> line.endsWith(" 0.0")));
	}

	private static String scrape() {
		HttpResponse<String> answer = send("GET", "/actuator/prometheus", METRICS, null);
		assertThat(answer.statusCode()).isEqualTo(200);
		return answer.body();
	}

	/** The names of all samples; of one with several series, several times. */
	private static List<String> samples(String text) {
		return text.lines()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> line.replaceFirst("[{ ].*", ""))
			.toList();
	}

	private static JsonNode json(HttpResponse<String> answer) {
		return JsonMapper.shared().readTree(answer.body());
	}

	private static HttpResponse<String> send(String method, String path, @Nullable String token,
			@Nullable String body) {
		int port = Objects.requireNonNull(((WebServerApplicationContext) node).getWebServer()).getPort();
		HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
			.method(method,
					(body != null) ? HttpRequest.BodyPublishers.ofString(body) : HttpRequest.BodyPublishers.noBody());
		if (token != null) {
			request.header("Authorization", "Bearer " + token);
		}
		try {
			return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
