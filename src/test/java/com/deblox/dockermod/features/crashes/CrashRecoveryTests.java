package com.deblox.dockermod.features.crashes;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DaemonEvent;
import com.deblox.dockermod.base.engine.FakeEngine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The old daemon reports its last event in second 100, and the new one creates its
 * default network in second 200.
 */
class CrashRecoveryTests {

	private final FakeEngine daemon = new FakeEngine("node1");

	private final CrashRecovery recovery = new CrashRecovery(EngineClient.ofNode(this.daemon, Duration.ofSeconds(5)),
			Instant.EPOCH);

	private final Map<String, String> exited = new LinkedHashMap<>();

	private int bridgeCreated = 200;

	@BeforeEach
	void answer() {
		this.daemon.answers((request) -> {
			String name = request.path().segments().get(1);
			if (request.method().equals("POST")) {
				return this.daemon.answer(name.equals("broken") ? 500 : 204, "");
			}
			return this.daemon.answer(200, switch (name) {
				case "bridge" -> "{\"Created\": \"" + Instant.ofEpochSecond(this.bridgeCreated) + "\"}";
				case "json" -> this.exited.values().stream().collect(Collectors.joining(",", "[", "]"));
				default -> this.exited.getOrDefault(name, "{}");
			});
		});
		this.recovery.subscribed();
		event("start", "other", 100);
	}

	@Test
	void recoverStartsOnlyWhatTheNewDaemonHasStoppedAgainstItsPolicy() {
		exited("victim", "unless-stopped", 150, "bridge");
		exited("without-policy", "no", 150, "bridge");
		exited("stopped-before", "unless-stopped", 99, "bridge");
		exited("stopped-afterwards", "unless-stopped", 201, "bridge");
		exited("being-stopped", "unless-stopped", 150, "bridge");
		event("kill", "being-stopped", 100);
		assertThat(startsAfterBreak()).containsExactly("victim");
	}

	@Test
	void recoverWhenOnlyTheConnectionBrokeStartsNothing() {
		this.bridgeCreated = 50;
		exited("stopped-meanwhile", "unless-stopped", 150, "bridge");
		assertThat(startsAfterBreak()).isEmpty();
	}

	@Test
	void recoverStartsSidecarsLastAndGoesOnAfterAFailureAndTriesEachOnce() {
		exited("sidecar", "unless-stopped", 150, "container:main");
		exited("broken", "unless-stopped", 150, "bridge");
		exited("main", "unless-stopped", 150, "bridge");
		startsAfterBreak();
		this.recovery.recover();
		assertThat(starts()).containsExactly("broken", "main", "sidecar");
	}

	@Test
	void recoverStartsAContainerThatWasRestartedBeforeTheCrash() {
		exited("victim", "unless-stopped", 150, "bridge");
		List.of("kill", "die", "start").forEach((action) -> event(action, "victim", 100));
		assertThat(startsAfterBreak()).containsExactly("victim");
	}

	private List<String> startsAfterBreak() {
		this.recovery.broken("the daemon ended it");
		this.recovery.subscribed();
		this.exited.keySet().forEach((id) -> event("kill", id, 149));
		this.recovery.recover();
		return starts();
	}

	private List<String> starts() {
		return this.daemon.asked.stream()
			.filter((request) -> request.method().equals("POST"))
			.map((request) -> request.path().segments().get(1))
			.toList();
	}

	private void event(String action, String id, int second) {
		this.recovery.event(new DaemonEvent("container", action, id, Map.of(), Instant.ofEpochSecond(second)));
	}

	private void exited(String id, String policy, int second, String network) {
		this.exited.put(id, """
				{"Id": "%s", "State": {"Status": "exited", "FinishedAt": "%s"},
				 "HostConfig": {"RestartPolicy": {"Name": "%s"}, "NetworkMode": "%s"}}
				""".formatted(id, Instant.ofEpochSecond(second), policy, network));
	}

}
