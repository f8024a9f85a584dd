package com.deblox.dockermod.frontends.dockerapi;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.ManualTaskClock;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.server.observability.RecordedRequests;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.WaitingClients;
import jakarta.servlet.Filter;
import org.junit.jupiter.api.AfterEach;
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
 * Tests that a node notices when a client disconnects while it waits for a slow daemon,
 * and only then.
 */
class LeavingClientsTests {

	private static final CountDownLatch left = new CountDownLatch(1);

	private static final CountDownLatch finish = new CountDownLatch(1);

	private static final ManualTaskClock clock = new ManualTaskClock();

	private static final AtomicInteger stayed = new AtomicInteger();

	private final ConfigurableApplicationContext context = SpringApplication.run(WaitingApplication.class,
			"--server.port=0", "--dockermod.socket=",
			"--spring.autoconfigure.exclude=org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.web.servlet.ServletWebSecurityAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.web.servlet.SecurityFilterAutoConfiguration,"
					+ "org.springframework.boot.security.autoconfigure.actuate.web.servlet.ManagementWebSecurityAutoConfiguration");

	private final int port = Objects.requireNonNull(((WebServerApplicationContext) this.context).getWebServer())
		.getPort();

	@AfterEach
	void close() {
		this.context.close();
	}

	@Slow
	@Test
	void requestEndsWhenClientLeavesAndGoesOnWhileClientWaits() throws IOException {
		try (RawHttpClient staying = RawHttpClient.connect(this.port);
				RawHttpClient hurried = RawHttpClient.connect(this.port)) {
			staying.send("POST", "/containers/stays/update", "Content-Length: 2");
			staying.write("{}");
			hurried.send("GET", "/containers/stays/json");
			// the beginning of the next request does not look like the end of the client
			hurried.send("GET", "/containers/next/json");
			try (RawHttpClient leaving = RawHttpClient.connect(this.port)) {
				leaving.send("GET", "/containers/leaves/json");
				await().until(() -> stayed.get() == 3);
			}
			await().until(() -> {
				clock.advance(Duration.ofSeconds(2));
				return left.getCount() == 0;
			});
			finish.countDown();
			assertThat(staying.head()).startsWith("HTTP/1.1 204");
			assertThat(hurried.head()).startsWith("HTTP/1.1 204");
			assertThat(hurried.head()).startsWith("HTTP/1.1 204");
		}
	}

	/** Waits until the client disconnects, or the test lets it finish. */
	private static EngineResponse answer(EngineRequest request) {
		stayed.incrementAndGet();
		await().until(() -> request.deadline().isExpired() || finish.getCount() == 0);
		if (request.deadline().isExpired()) {
			assertThat(request.path().containerReference()).isEqualTo("leaves");
			left.countDown();
		}
		return EngineResponse.of(new NodeName("node1"), 204, Map.of(), new byte[0]);
	}

	/** Docker's API over a slow engine, without security. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@ComponentScan({ "com.deblox.dockermod.base.shutdown", "com.deblox.dockermod.server.web" })
	static class WaitingApplication {

		@Bean
		FilterRegistrationBean<DockerApiFilter> dockerApi() {
			RouteTable routes = new RouteTable(List.of(), LeavingClientsTests::answer);
			return at(0,
					new DockerApiFilter(new DockerPathReader((name) -> false), routes,
							new SupportedVersions(new FakeCluster("a")), new RequestReader(), new RoleRights(),
							new OpenStreams(), new WaitingClients(clock), new RecordedRequests().observations()));
		}

		@Bean
		FilterRegistrationBean<Filter> caller() {
			return at(-1, (request, response, chain) -> {
				request.setAttribute(CurrentCaller.class.getName(), Caller.LOCAL);
				chain.doFilter(request, response);
			});
		}

		private static <T extends Filter> FilterRegistrationBean<T> at(int order, T filter) {
			FilterRegistrationBean<T> registration = new FilterRegistrationBean<>(filter);
			registration.setOrder(order);
			return registration;
		}

	}

}
