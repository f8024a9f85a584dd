package com.deblox.dockermod.frontends.actions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.RecordedRequests;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.observability.RequestObservation.Outcome;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.JsonBodies;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.web.RequestIds;
import jakarta.servlet.ServletInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.web.bind.annotation.RestController;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ActionController}, {@link ActionService} and {@link ConcurrencyLimit}.
 */
class ActionControllerTests {

	private final ActionFixtures actions = new ActionFixtures();

	private final RecordedRequests observed = new RecordedRequests();

	private final MockHttpServletResponse response = new MockHttpServletResponse();

	/** The errors of an {@link ApiController} would have another format. */
	@Test
	void controllerIsRestControllerOutsideClusterApi() {
		assertThat(ActionController.class).hasAnnotation(RestController.class);
		assertThat(ActionController.class.isAnnotationPresent(ApiController.class)).isFalse();
	}

	@Test
	void actPassesCallerIdAndCredentialsOn() throws IOException {
		MockHttpServletRequest request = request("{\"action\":\"pull-image\",\"image\":\"app\"}");
		request.addHeader("X-Registry-Auth", "c2VjcmV0");
		act(request, 1);
		assertThat(this.actions.requests.getFirst().caller()).isEqualTo(Caller.LOCAL);
		assertThat(this.actions.requests.getFirst().headers()).containsEntry("X-Registry-Auth", List.of("c2VjcmV0"));
		assertThat(this.actions.requests.getFirst().id()).isEqualTo(RequestIds.of(request));
	}

	@Test
	void actObservesRequestOnceWithoutBody() throws IOException {
		this.actions.respond(404, "{\"message\":\"No such container: web\"}");
		act(request("{\"action\":\"kill-container\",\"id\":\"web\"}"), 1);
		assertThat(this.observed.all()).singleElement().satisfies((served) -> {
			assertThat(served.entryPoint()).isEqualTo(EntryPoint.ACTIONS);
			assertThat(served.operation()).isEqualTo("kill-container");
			assertThat(served.request()).isEqualTo("kill-container");
			assertThat(served.isChanging()).isTrue();
			assertThat(served.container()).isEqualTo("web");
			assertThat(served.context().caller()).isEqualTo(Caller.LOCAL);
			assertThat(served.clientAddress()).isEqualTo("127.0.0.1");
			assertThat(served.node()).isEqualTo(ActionFixtures.NODE1);
			assertThat(served.status()).isEqualTo(404);
			assertThat(served.outcome()).isEqualTo(Outcome.REFUSED);
			assertThat(served.error()).isEqualTo("No such container: web");
		});
	}

	@Test
	void actWhenContainersAreCreatedObservesTheirIds() throws IOException {
		this.actions.creations = List.of(ActionFixtures.response(ActionFixtures.NODE1, 201, "{\"Id\":\"c1\"}"),
				ActionFixtures.response(ActionFixtures.NODE2, 201, "{\"Id\":\"c2\"}"));
		act(request("{\"action\":\"create-container\",\"image\":\"ubuntu\",\"instances\":2}"), 1);
		assertThat(this.observed.all()).singleElement().satisfies((served) -> {
			assertThat(served.outcome()).isEqualTo(Outcome.SUCCESS);
			assertThat(served.created()).containsExactly("c1", "c2");
		});
	}

	@Test
	void actWhenActionIsNotReadObservesUnknownOperation() throws IOException {
		act(request("{\"action\":\"my-own-word\"}"), 1);
		act(request("{\"action\":\"list-nodes\"}"), 0);
		assertThat(this.observed.all()).extracting(RequestObservation::operation).containsExactly("unknown", "unknown");
		assertThat(this.observed.all()).extracting(RequestObservation::status).containsExactly(400, 503);
	}

	@ParameterizedTest
	@CsvSource({ "application/json", "application/x-www-form-urlencoded", "text/plain", "nonsense" })
	void actAcceptsAnyContentType(String type) throws IOException {
		MockHttpServletRequest request = request("{\"action\":\"list-nodes\"}");
		request.setContentType(type);
		act(request, 1);
		assertThat(this.response.getStatus()).isEqualTo(200);
		assertThat(this.response.getContentType()).isEqualTo("application/json");
		assertThat(this.response.getContentLength()).isEqualTo(this.response.getContentAsByteArray().length);
	}

	@Test
	void actWhenBodyIsEmptyRefuses() throws IOException {
		act(request(""), 1);
		assertThat(this.response.getStatus()).isEqualTo(400);
	}

	@Test
	void actWhenContentLengthIsTooLongRefusesWithoutReading() throws IOException {
		MockHttpServletRequest request = new MockHttpServletRequest("POST", "/") {

			@Override
			public long getContentLengthLong() {
				return 200L << 20;
			}

			@Override
			public ServletInputStream getInputStream() {
				throw new AssertionError("read");
			}

		};
		act(request, 1);
		assertThat(this.response.getStatus()).isEqualTo(413);
		assertThat(this.response.getContentAsString()).contains("longer than 1048576 bytes");
	}

	@Test
	void actWhenBodyWithoutLengthIsTooLongRefuses() throws IOException {
		MockHttpServletRequest request = new MockHttpServletRequest("POST", "/") {

			@Override
			public long getContentLengthLong() {
				return -1;
			}

		};
		request.setContent(new byte[JsonBodies.LIMIT + 1]);
		act(request, 1);
		assertThat(this.response.getStatus()).isEqualTo(413);
	}

	@Test
	void actWhenTooManyAreInFlightSendsRetryAfter() throws IOException {
		act(request("{\"action\":\"list-nodes\"}"), 0);
		assertThat(this.response.getStatus()).isEqualTo(503);
		assertThat(this.response.getHeader("Retry-After")).isEqualTo("2");
		assertThat(this.response.getContentAsString()).contains("too many requests in flight");
	}

	@Test
	void actWhenDoneReleasesPermit() throws IOException {
		ActionController controller = controller(1);
		for (int i = 0; i < 3; i++) {
			for (String action : new String[] { "start-container", "wait-container", "nonsense" }) {
				MockHttpServletResponse response = new MockHttpServletResponse();
				controller.act(request("{\"action\":\"" + action + "\",\"id\":\"web\"}"), response);
				assertThat(response.getStatus()).isNotEqualTo(503);
			}
		}
	}

	@Test
	void actWhenResultIsEmptySendsNoBody() throws IOException {
		act(request("{\"action\":\"register\",\"hostname\":\"node1\"}"), 1);
		assertThat(this.response.getStatus()).isEqualTo(204);
		assertThat(this.response.getContentAsByteArray()).isEmpty();
	}

	@Test
	void actWhenCodeFailsHidesDetails() throws IOException {
		this.actions.responses.add((request) -> {
			throw new IllegalStateException("inside");
		});
		MockHttpServletRequest request = request("{\"action\":\"start-container\",\"id\":\"web\"}");
		act(request, 1);
		assertThat(this.response.getStatus()).isEqualTo(500);
		assertThat(this.response.getContentAsString()).contains("The log of the node shows the reason")
			.contains(RequestIds.of(request).value())
			.doesNotContain("inside")
			.doesNotContain("Exception");
	}

	private void act(MockHttpServletRequest request, int places) throws IOException {
		request.setAttribute(CurrentCaller.class.getName(), Caller.LOCAL);
		controller(places).act(request, this.response);
	}

	private ActionController controller(int places) {
		return new ActionController(this.actions.service(places, this.observed.observations()), ActionFixtures.NODE1,
				"1.2.3");
	}

	private static MockHttpServletRequest request(String body) {
		MockHttpServletRequest request = new MockHttpServletRequest("POST", "/");
		request.setAttribute(CurrentCaller.class.getName(), Caller.LOCAL);
		request.setContent(body.getBytes(StandardCharsets.UTF_8));
		return request;
	}

}
