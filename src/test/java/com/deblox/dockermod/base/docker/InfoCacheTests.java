package com.deblox.dockermod.base.docker;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class InfoCacheTests {

	private static final EngineRequest INFO = Requests.request("GET", DockerPath.of("info"));

	private final FakeEngine daemon = new FakeEngine("node1");

	private final InfoCache cache = new InfoCache();

	@BeforeEach
	void remember() {
		this.cache.subscribed();
		assertThat(settingsWhenDaemonSays(200, "old")).isEqualTo("old");
	}

	@Test
	void executeAsksTheDaemonOnlyForRequestsThatNeedThePresent() {
		assertThat(settingsWhenDaemonSays(200, "new")).isEqualTo("old");
		assertThat(this.daemon.asked).hasSize(1);
		assertThat(this.cache.execute(INFO, this.daemon).readBody()).asString().isEqualTo("new");
	}

	@Test
	void executeWithoutASubscriptionRemembersNothing() {
		this.cache.broken("The daemon has stopped");
		assertThat(settingsWhenDaemonSays(200, "new")).isEqualTo("new");
		assertThat(settingsWhenDaemonSays(200, "newer")).isEqualTo("newer");
	}

	@Test
	void executeAfterAReloadAsksUntilTheDaemonAnswers() {
		this.cache.event(new DaemonEvent("daemon", "reload", "", Map.of(), Instant.EPOCH));
		assertThat(settingsWhenDaemonSays(500, "busy")).isEqualTo("busy");
		assertThat(settingsWhenDaemonSays(200, "new")).isEqualTo("new");
	}

	private String settingsWhenDaemonSays(int status, String body) {
		this.daemon.answers(status, body);
		return new String(this.cache.execute(INFO.acceptingStale(), this.daemon).readBody(), StandardCharsets.UTF_8);
	}

}
