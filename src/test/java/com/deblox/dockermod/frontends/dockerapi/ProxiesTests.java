package com.deblox.dockermod.frontends.dockerapi;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.traffic.Departures;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A proxy learns that a container leaves, and the node waits until it has listed again.
 */
@Timeout(60)
class ProxiesTests extends FollowedNodes {

	private final Departures departures = new Departures(ThreeNodes.A);

	private final Proxies proxies = new Proxies(this.events, this.departures);

	private final Engine api = this.proxies.before((request) -> request.operation().name().equals("GET /events")
			? this.events.execute(request) : EngineResponse.json(ThreeNodes.A, Map.of("Id", "web")));

	@BeforeEach
	void runContainer() {
		this.departures.addListener(this.proxies);
		this.nodes.locations.containers.put("web",
				new ContainerEntry("web", ThreeNodes.A, List.of("web"), "nginx", "running", Map.of(), 1, List.of()));
	}

	@Test
	void leaveTellsAProxyAndWaitsForItsList() throws IOException {
		try (EngineResponse stream = this.api.execute(ThreeNodes.request("GET", "/events"))) {
			BufferedReader lines = new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8));
			get("/containers/json");
			CompletableFuture<String> leave = CompletableFuture.supplyAsync(() -> tell("leave"));
			assertThat(lines.readLine()).contains("health_status: leaving");
			assertThat(get("/containers/web/json")).contains("\"Health\":{\"Status\":\"starting\"}");
			assertThat(leave).isNotDone();
			get("/containers/json");
			assertThat(leave.join()).contains("true");
			tell("stayed");
			assertThat(lines.readLine()).contains("health_status: staying");
			assertThat(get("/containers/web/json")).doesNotContain("Health");
		}
		assertThat(tell("leave")).as("nobody follows any more").contains("false");
	}

	private String get(String path) {
		return Requests.text(this.api.execute(ThreeNodes.request("GET", path)));
	}

	private String tell(String verb) {
		return Requests.text(this.departures.execute(
				ThreeNodes.request("POST", "/host/traffic/" + verb).withBody(Requests.bytes("[\"web\"]")), this.api));
	}

}
