package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.server.observability.RecordedRequests;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.ShutdownFilter;
import com.deblox.dockermod.server.web.WaitingClients;
import jakarta.servlet.Filter;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ComponentScan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A node that shuts down refuses new requests, and finishes those that it has accepted.
 */
class ShutdownServerTests {

	private static final FakeStream stream = new FakeStream();

	private static final CountDownLatch running = new CountDownLatch(1);

	private static final CountDownLatch finish = new CountDownLatch(1);

	private final ConfigurableApplicationContext context = SpringApplication.run(StoppingApplication.class,
			"--server.port=0",
			"--spring.autoconfigure.exclude=org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration");

	/** Asked for once: a node that is being stopped has none. */
	private final int port = Objects.requireNonNull(((WebServerApplicationContext) this.context).getWebServer())
		.getPort();

	@BeforeEach
	void begin() {
		stream.begin();
	}

	@AfterEach
	void close() {
		this.context.close();
	}

	@Slow
	@Test
	void shutdownRefusesNewRequestsFinishesRunningOnesAndEndsStreams() throws Exception {
		try (RawHttpClient following = client(); RawHttpClient kept = client(); RawHttpClient begun = client()) {
			following.send("GET", "/containers/a/logs?follow=1");
			following.head();
			stream.say("line");
			assertThat(following.read(9)).isEqualTo("4\r\nline\r\n");
			begun.send("POST", "/containers/a/rename");
			running.await();
			Thread stop = Thread.ofPlatform().start(this.context::close);
			await().untilAsserted(() -> assertRefused("/containers/json", "{\"message\":\"This node is being stopped"));
			assertRefused("/cluster/nodes", "{\"error\":\"This node is being stopped");
			kept.send("GET", "/actuator/health/readiness");
			assertThat(kept.head()).startsWith("HTTP/1.1 503");
			finish.countDown();
			assertThat(begun.head()).startsWith("HTTP/1.1 204");
			assertThat(following.readAll()).isEqualTo("0\r\n\r\n");
			stop.join();
		}
	}

	private void assertRefused(String path, String begin) throws IOException {
		try (RawHttpClient client = client()) {
			client.send("GET", path);
			assertThat(client.head()).startsWith("HTTP/1.1 503")
				.contains("Retry-After: 1\r\n")
				.contains("Connection: close\r\n");
			assertThat(client.readAll()).startsWith(begin);
		}
	}

	private RawHttpClient client() throws IOException {
		return RawHttpClient.connect(this.port);
	}

	private static EngineResponse rename() {
		running.countDown();
		try {
			finish.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		return EngineResponse.of(new NodeName("node1"), 204, Map.of(), new byte[0]);
	}

	/** Docker's API over a fake engine, without security, and what stops it. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ComponentScan({ "com.deblox.dockermod.base.shutdown", "com.deblox.dockermod.server.web" })
	static class StoppingApplication {

		@Bean
		FilterRegistrationBean<DockerApiFilter> dockerApi() {
			RouteTable routes = new RouteTable(List.of(Map.of("POST /containers/{id}/rename", (request) -> rename())),
					stream::answer);
			return at(0, new DockerApiFilter(new DockerPathReader((name) -> false), routes,
					new SupportedVersions(new FakeCluster("a")), new RequestReader(), new RoleRights(),
					new OpenStreams(), new WaitingClients(new TaskClock()), new RecordedRequests().observations()));
		}

		@Bean
		ShutdownFilter shutdownFilter() {
			return new ShutdownFilter(DockerPathReader::isDockerPath);
		}

		@Bean
		FilterRegistrationBean<ShutdownFilter> stops(ShutdownFilter filter) {
			return at(-1, filter);
		}

		@Bean
		FilterRegistrationBean<Filter> caller() {
			return at(-2, (request, response, chain) -> {
				request.setAttribute(CurrentCaller.class.getName(), Caller.LOCAL);
				chain.doFilter(request, response);
			});
		}

		private static <F extends Filter> FilterRegistrationBean<F> at(int order, F filter) {
			FilterRegistrationBean<F> registration = new FilterRegistrationBean<>(filter);
			registration.setOrder(order);
			return registration;
		}

	}

}
