package com.deblox.dockermod.core.projects;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.recreation.RecreationDaemon;
import com.deblox.dockermod.core.traffic.NoTraffic;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class RetirementTests {

	private final RecreationDaemon daemon = new RecreationDaemon();

	private final Map<String, String> names = new HashMap<>();

	private final List<String> steps = new ArrayList<>();

	private final EngineClient client = new EngineClient(this::execute, RequestContext.ofNode());

	private final String db = run("db");

	private final String web = run("web");

	private final Retirement retirement = new Retirement(this.client, new Retirement.Crash(List.of(this.db, this.web),
			(ids) -> this.steps.add("kill " + ids.stream().map(this.names::get).toList())));

	private String refused = "";

	@Test
	void resumeAfterACrashKillsTheOrphansOnceBetweenStopsAndStarts() {
		this.retirement.finishStop(this.client.inspect(this.db));
		resume(this.db);
		resume(this.web);
		assertThat(this.steps).containsExactly("stop db", "kill [db, web]", "start db", "start web");
	}

	@Test
	void restartAfterASearchKillsOnlyWhatItsOwnStopHasLeft() {
		this.retirement.killOrphans();
		this.retirement.restart(this.client.inspect(this.web), new NoTraffic());
		assertThat(this.steps).containsExactly("kill [db, web]", "stop web", "kill [web]", "start web");
	}

	@Test
	void resumeWhenAStopWasRefusedStartsOnlyTheOthers() {
		this.refused = "stop db";
		this.retirement.finishStop(this.client.inspect(this.db));
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> resume(this.db)).withMessage("not now");
		resume(this.web);
		assertThat(this.steps).containsExactly("stop db", "kill [db, web]", "start web");
	}

	@Test
	void resumeWhileASuccessorRunsLooksForNoOrphans() {
		run(TemporaryName.NEW.of("db"));
		assertThatExceptionOfType(DaemonError.class).isThrownBy(() -> resume(this.db))
			.withMessageContaining("runs in the place of db");
		assertThat(this.steps).isEmpty();
	}

	private String run(String name) {
		String id = this.daemon.run(name, JsonNodeFactory.instance.objectNode());
		this.names.put(id, name);
		return id;
	}

	private void resume(String id) {
		this.retirement.resume(new Retirement.Retiree(id, this.client.inspect(id).name(), true, null), false,
				this.client::start);
	}

	private EngineResponse execute(EngineRequest request) {
		if (!request.isRead()) {
			this.steps
				.add(request.path().segments().getLast() + " " + this.names.get(request.path().containerReference()));
			if (this.steps.getLast().equals(this.refused)) {
				return EngineResponse.error(new NodeName("a"), 500, "not now");
			}
		}
		return this.daemon.execute(request);
	}

}
