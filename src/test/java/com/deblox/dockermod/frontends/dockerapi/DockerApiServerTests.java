package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.server.observability.RecordedRequests;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.CoyoteRequests;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.WaitingClients;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.servlet.Filter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

/**
 * Docker's API in a real server: streams, hijacked connections, and what clients see when
 * something breaks.
 */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		classes = DockerApiServerTests.DockerApiApplication.class,
		properties = "spring.autoconfigure.exclude=org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration,"
				+ "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration,"
				+ "org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration,"
				+ "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration")
class DockerApiServerTests {

	private static final RecordedRequests observed = new RecordedRequests();

	private static final OpenStreams streams = new OpenStreams();

	private static final FakeStream stream = new FakeStream();

	private static final String WORD = "4 KB".repeat(1024);

	private static final int WORDS = 64 * 1024;

	@LocalServerPort
	private int port;

	@BeforeEach
	void begin() {
		stream.begin();
		observed.clear();
	}

	@Test
	void streamReachesTheClientAtOnce() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/v1.41/containers/a/logs?follow=1");
			assertThat(client.head()).startsWith("HTTP/1.1 200").contains("Transfer-Encoding: chunked");
			stream.say("first");
			assertThat(client.read(10)).isEqualTo("5\r\nfirst\r\n");
			stream.say("second");
			assertThat(client.read(11)).isEqualTo("6\r\nsecond\r\n");
			stream.end();
			assertThat(client.readAll()).isEqualTo("0\r\n\r\n");
		}
	}

	@Test
	void streamWhenItBeginsIsObserved() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/v1.41/containers/web/logs?follow=1");
			client.head();
			await()
				.untilAsserted(() -> assertThat(observed.all()).filteredOn((served) -> "web".equals(served.container()))
					.singleElement()
					.satisfies((served) -> {
						assertThat(served.operation()).isEqualTo("GET /containers/{id}/logs");
						assertThat(served.isChanging()).isFalse();
						assertThat(served.container()).isEqualTo("web");
						assertThat(served.status()).isEqualTo(200);
					}));
			stream.end();
		}
	}

	@Test
	void streamWhileItIsOpenIsCounted() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/containers/a/logs?follow=1");
			client.head();
			await().until(() -> openStreams() == 1);
		}
		await().until(() -> openStreams() == 0);
	}

	@Test
	void streamWhenTheClientLeavesIsClosed() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/containers/a/logs?follow=1");
			assertThat(client.head()).startsWith("HTTP/1.1 200");
		}
		stream.awaitClosed();
	}

	@Test
	void streamWhenTheDaemonBreaksOffHasNoCleanEnd() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/containers/a/logs?follow=1");
			client.head();
			stream.say("half");
			stream.breakOff();
			assertThat(client.readAll()).isEqualTo("4\r\nhalf\r\n");
		}
		stream.awaitClosed();
	}

	@Test
	void streamWhenTheClientReadsNothingIsBoundedAndBlocksNobody() throws IOException {
		try (RawHttpClient stalled = stalled()) {
			for (int i = 0; i < 100; i++) {
				try (RawHttpClient other = client()) {
					other.send("POST", "/containers/a/update", "Content-Length: 99999999");
					assertThat(other.head()).startsWith("HTTP/1.1 413");
				}
			}
			assertThat(WORDS - stream.left()).isLessThan(WORDS / 4);
			assertThat(stalled.head()).startsWith("HTTP/1.1 200");
		}
		stream.awaitClosed();
	}

	@Test
	void streamWhenItEndsEndsForAClientThatReadsNothing() throws IOException {
		try (RawHttpClient stalled = stalled()) {
			stream.close();
			assertThat(stalled.readAll().length()).isLessThan(WORDS / 4 * WORD.length());
		}
	}

	/** A client that lets 256 MB come, and reads none of them. */
	private RawHttpClient stalled() throws IOException {
		for (int i = 0; i < WORDS; i++) {
			stream.say(WORD);
		}
		RawHttpClient client = client();
		client.send("GET", "/containers/a/logs?follow=1");
		await().until(() -> stream.left() < WORDS);
		return client;
	}

	@Test
	void hijackGoesBothWaysAndItsInputEndsAlone() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/attach?stdin=1", "Connection: Upgrade", "Upgrade: tcp");
			assertThat(client.head()).startsWith("HTTP/1.1 101").contains("Upgrade: tcp");
			client.write("input");
			stream.awaitInput("input");
			client.shutdownOutput();
			stream.awaitInputEnd();
			stream.say("still talking");
			assertThat(client.read(13)).isEqualTo("still talking");
			stream.end();
			assertThat(client.readAll()).isEmpty();
		}
	}

	@Test
	void hijackWhenItHasEndedRefusesInput() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/attach?stdin=1", "Connection: Upgrade", "Upgrade: tcp");
			assertThat(client.head()).startsWith("HTTP/1.1 101");
			stream.end();
			assertThat(client.readAll()).isEmpty();
			await().until(() -> isRefused(client));
		}
	}

	private static double openStreams() {
		SimpleMeterRegistry registry = new SimpleMeterRegistry();
		streams.bindTo(registry);
		return registry.get("dockermod.streams.open").gauge().value();
	}

	private static boolean isRefused(RawHttpClient client) {
		try {
			client.write("more");
			return false;
		}
		catch (IOException ex) {
			return true;
		}
	}

	@Test
	void hijackWithoutUpgradeIsAPlainStream() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/attach");
			assertThat(client.head()).startsWith("HTTP/1.1 200").doesNotContain("chunked");
			stream.say("raw");
			stream.end();
			assertThat(client.readAll()).isEqualTo("raw");
		}
	}

	@Test
	void requestWhenClientCanReadOtherFormsGetsTheOrdinaryOne() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/containers/a/logs", "Accept: application/json-seq", "X-Other: 1");
			assertThat(client.head()).startsWith("HTTP/1.1 200");
			assertThat(Objects.requireNonNull(stream.asked).headers()).containsKey("X-Other")
				.doesNotContainKey("Accept");
			stream.end();
		}
	}

	@Test
	void requestWhenAHeaderIsRepeatedKeepsAllValues() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/attach", "Connection: Upgrade", "Upgrade: tcp", "X-Method: /secrets",
					"X-Method: /files");
			assertThat(client.head()).startsWith("HTTP/1.1 101");
			assertThat(Objects.requireNonNull(stream.asked).headers()).containsEntry("X-Method",
					List.of("/secrets", "/files"));
			stream.end();
		}
	}

	@Test
	void hijackWhenTheDaemonRefusesIsAnOrdinaryResponse() throws IOException {
		stream.refuse(409, "{\"message\":\"not running\"}");
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/attach", "Connection: Upgrade", "Upgrade: tcp");
			assertThat(client.head()).startsWith("HTTP/1.1 409");
			assertThat(client.readAll()).contains("{\"message\":\"not running\"}");
		}
	}

	@Test
	void uploadReachesTheDaemon() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("PUT", "/containers/a/archive?path=/", "Transfer-Encoding: chunked");
			client.write("3\r\ntar\r\n0\r\n\r\n");
			stream.awaitUpload("tar");
			stream.end();
			assertThat(client.head()).startsWith("HTTP/1.1 200");
		}
	}

	@Test
	void uploadWhenLabelledAsAFormIsNotParsed() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("PUT", "/containers/a/archive?path=/", "Content-Type: application/x-www-form-urlencoded",
					"Content-Length: 3");
			client.write("tar");
			stream.awaitUpload("tar");
			stream.end();
			assertThat(client.head()).startsWith("HTTP/1.1 200");
		}
	}

	@Test
	void requestWhenTheBodyIsTooLongIsRefused() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/a/update", "Content-Length: 99999999");
			assertThat(client.head()).startsWith("HTTP/1.1 413");
		}
	}

	@Test
	void requestWhenTheBodyIsRefusedOrBreaksOffIsObserved() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/large/update", "Content-Length: 99999999");
			client.head();
		}
		try (RawHttpClient client = client()) {
			client.send("POST", "/containers/broken/update", "Content-Length: 100");
		}
		// the last request of the test before can end during this one
		await().untilAsserted(() -> assertThat(observed.all())
			.filteredOn((served) -> "large".equals(served.container()) || "broken".equals(served.container()))
			.allMatch(RequestObservation::isChanging)
			.extracting(RequestObservation::operation, RequestObservation::container, RequestObservation::status)
			.containsExactlyInAnyOrder(tuple("POST /containers/{id}/update", "large", 413),
					tuple("POST /containers/{id}/update", "broken", RequestObservation.NO_STATUS)));
	}

	@Test
	void errorHasTheFormatOfDocker() throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", "/v1.99/containers/a/logs", "Connection: close");
			assertThat(client.head()).startsWith("HTTP/1.1 400");
			assertThat(client.readAll())
				.isEqualTo("{\"message\":\"client version 1.99 is too new. Maximum supported API version is 1.41\"}");
		}
	}

	private RawHttpClient client() throws IOException {
		return RawHttpClient.connect(this.port);
	}

	/** Docker's API over a fake engine, without security. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(CoyoteRequests.class)
	static class DockerApiApplication {

		@Bean
		FilterRegistrationBean<DockerApiFilter> dockerApi() {
			RouteTable routes = new RouteTable(List.of(), stream::answer);
			FilterRegistrationBean<DockerApiFilter> registration = new FilterRegistrationBean<>(
					new DockerApiFilter(new DockerPathReader((name) -> false), routes,
							new SupportedVersions(new FakeCluster("a")), new RequestReader(), new RoleRights(), streams,
							new WaitingClients(new TaskClock()), observed.observations()));
			registration.setOrder(0);
			return registration;
		}

		@Bean
		FilterRegistrationBean<Filter> caller() {
			FilterRegistrationBean<Filter> registration = new FilterRegistrationBean<>((request, response, chain) -> {
				request.setAttribute(CurrentCaller.class.getName(), Caller.LOCAL);
				chain.doFilter(request, response);
			});
			registration.setOrder(-1);
			return registration;
		}

	}

}
