package com.deblox.dockermod.features.failover;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(SharedCluster.class)
class StartConditionsTests {

	private static final String HEALTHY_DB = "db:service_healthy:false";

	private final RoutingCluster cluster;

	private final TestHost host;

	private final FailoverDaemon daemon;

	StartConditionsTests(RoutingCluster cluster, @TempDir Path group) {
		this.cluster = cluster;
		this.host = new TestHost(cluster, group);
		this.daemon = this.host.daemon;
	}

	@ParameterizedTest
	@ValueSource(strings = { TestHost.SIMPLE, TestHost.STRONG })
	void copiesAreTakenOverAtOnceAndStartInTheirOrder(String policy) {
		startDatabase("shop");
		CopyRecord app = adopt(stranded("app", HEALTHY_DB, policy), false);
		CopyRecord proxy = adopt(stranded("proxy", "app:service_started:false", policy), false);
		assertThat(List.of(app, proxy)).allMatch((copy) -> copy.runs() && copy.node().equals("a"))
			.noneMatch(this.host::look);
		assertThat(this.daemon.runs("app") || this.daemon.runs("proxy")).isFalse();
		setHealth("healthy");
		assertThat(this.host.look(proxy)).isFalse();
		assertThat(List.of(app, proxy)).allMatch(this.host::look);
		assertThat(this.daemon.changes).endsWith("start app", "start proxy");
	}

	@ParameterizedTest
	@ValueSource(strings = { "unhealthy", "exited", "late" })
	void copyStartsWhenItsWaitIsInVain(String outcome) {
		startDatabase("shop");
		CopyRecord app = adopt(stranded("app", HEALTHY_DB, TestHost.SIMPLE), false);
		assertThat(this.daemon.runs("app")).isFalse();
		switch (outcome) {
			case "late" -> this.host.clock.goOn(StartConditions.PATIENCE);
			case "exited" -> this.daemon.exit("db");
			default -> setHealth(outcome);
		}
		this.host.look(app);
		assertThat(this.daemon.runs("app")).isTrue();
	}

	@Test
	void copyThatNeedsNoHealthOrIsForcedStartsAtOnce() {
		startDatabase("shop");
		adopt(stranded("worker", "db:service_started:false", TestHost.SIMPLE), false);
		adopt(stranded("app", HEALTHY_DB, TestHost.SIMPLE), true);
		assertThat(List.of("worker", "app")).allMatch(this.daemon::runs);
	}

	@Test
	void serviceOfAnotherProjectDelaysNothing() {
		startDatabase("blog");
		adopt(stranded("app", HEALTHY_DB, TestHost.SIMPLE), false);
		assertThat(this.daemon.runs("app")).isTrue();
	}

	@Test
	void copyWaitsForAServiceThatFailsOverToAnotherHost() {
		CopyRecord lost = stranded("db", "", TestHost.SIMPLE);
		CopyRecord app = adopt(stranded("app", HEALTHY_DB, TestHost.SIMPLE), false);
		CopyRecord db = CopyFixtures.next(lost, "b");
		this.host.copies.put(db);
		assertThat(this.host.look(app)).as("the index lacks it").isFalse();
		index(db, "starting");
		assertThat(this.host.look(app)).isFalse();
		assertThat(this.daemon.runs("app")).isFalse();
		index(db, "healthy");
		this.host.look(app);
		assertThat(this.daemon.runs("app")).isTrue();
	}

	@Test
	void waitingCopyComesBackAfterAPruneAndStaysStoppedAfterAStop() {
		startDatabase("shop");
		CopyRecord app = adopt(stranded("app", HEALTHY_DB, TestHost.SIMPLE), false);
		this.daemon.containers.remove(app.id());
		this.host.look(app);
		assertThat(this.daemon.runs("app")).isFalse();
		this.host.post("app", "stop");
		setHealth("healthy");
		this.host.look(app);
		assertThat(this.daemon.runs("app")).isFalse();
		assertThat(this.host.current(app).state()).isEqualTo(CopyRecord.State.STOPPED);
	}

	private void startDatabase(String project) {
		run(project, "db", "", TestHost.SIMPLE);
		setHealth("starting");
	}

	private void setHealth(String health) {
		this.daemon.get("db").withObjectProperty("State").putObject("Health").put("Status", health);
	}

	private void index(CopyRecord copy, String health) {
		this.cluster.containers.put(copy.id(), new ContainerEntry(copy.id(), copy.host(), List.of(copy.name()),
				"alpine", "running", health, null, 0, Map.of(), 0, List.of(), null));
	}

	private CopyRecord run(String project, String service, String dependencies, String policy) {
		ObjectNode spec = TestHost.spec(policy);
		spec.withObjectProperty("Labels")
			.put(Labels.PROJECT, project)
			.put(Labels.SERVICE, service)
			.put(Labels.DEPENDS_ON, dependencies);
		this.host.create(service, spec, Requests.ORIGIN);
		this.host.post(service, "start");
		return this.host.copyOf(service);
	}

	/** Returns the record of a container that only a lost host has. */
	private CopyRecord stranded(String service, String dependencies, String policy) {
		return this.host.handOver(run("shop", service, dependencies, policy), "lost");
	}

	private CopyRecord adopt(CopyRecord old, boolean isForced) {
		assertThat(this.host.adopt(old, isForced)).isEqualTo(200);
		return this.host.current(old);
	}

}
