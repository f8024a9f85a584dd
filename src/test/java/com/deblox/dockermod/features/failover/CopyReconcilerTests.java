package com.deblox.dockermod.features.failover;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.cluster.membership.HostNotice;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

@ExtendWith(SharedCluster.class)
class CopyReconcilerTests {

	private final TestHost host;

	private final FailoverDaemon daemon;

	CopyReconcilerTests(RoutingCluster cluster, @TempDir Path group) {
		this.host = new TestHost(cluster, group);
		this.daemon = this.host.daemon;
	}

	@ParameterizedTest
	@ValueSource(strings = { TestHost.SIMPLE, TestHost.STRONG })
	void reconcileWhenProgramEndsByItselfLeavesItStopped(String policy) {
		CopyRecord web = this.host.run("web", policy);
		this.daemon.exit("web");
		assertThat(this.host.look(web)).as("the host may be shutting down").isFalse();
		assertThat(this.host.current(web).runs()).isTrue();
		this.host.clock.goOn(Duration.ofSeconds(10));
		assertThat(this.host.look(web)).isTrue();
		assertThat(this.host.current(web).state()).isEqualTo(CopyRecord.State.STOPPED);
		assertThat(this.daemon.changes).isEmpty();
	}

	@Test
	void reconcileAfterARestartOfTheDaemonStartsOnlyTheContainersThatRan() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		CopyRecord db = this.host.run("db", TestHost.SIMPLE);
		this.host.post("db", "stop");
		this.daemon.exit("web");
		this.host.reconciler.forgetDaemon();
		List.of(web, db).forEach(this.host::look);
		assertThat(this.daemon.changes).containsExactly("stop db", "start web");
		assertThat(this.host.current(web).id()).isEqualTo(web.id());
	}

	@Test
	void reconcileWhenStartFailsTriesAgainLater() {
		CopyRecord web = waitForStart();
		this.host.clock.goOn(Duration.ofSeconds(10));
		this.host.look(web);
		assertThat(this.daemon.runs("web")).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { TestHost.SIMPLE, TestHost.STRONG })
	void reconcileWhenAnotherHostHasANewerCopyRemovesOnlyThisContainer(String policy) {
		CopyRecord web = this.host.run("web", policy);
		CopyRecord db = this.host.run("db", policy);
		this.host.copies.put(CopyFixtures.next(web, "b"));
		List.of(web, db).forEach(this.host::look);
		assertThat(this.daemon.changes).containsExactly("remove web");
		assertThat(this.host.copies.ownLineages()).containsExactly(db.lineage());
		assertThat(this.host.current(web).runs()).isTrue();
		assertThat(this.host.held).doesNotContain(web.lineage());
	}

	@Test
	void reconcileWhenNewerCopyIsRemovedAlreadyRemovesTheOldOneToo() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.host.copies.put(CopyFixtures.next(web, "b").with(CopyRecord.State.ENDED));
		this.host.look(web);
		assertThat(this.daemon.containers).isEmpty();
		assertThat(this.host.copies.living()).isEmpty();
	}

	@Test
	void reconcileLeavesAContainerWithTheLabelsOfACommittedImage() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		ObjectNode clone = this.daemon.get("web").deepCopy().put("Id", "f".repeat(64)).put("Name", "/clone");
		clone.withObject("/Config/Labels").put(RequestId.LABEL, "another");
		this.daemon.containers.put("f".repeat(64), clone);
		this.host.copies.put(CopyFixtures.next(web, "b"));
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("remove web");
	}

	@Test
	void reconcileWhenSomebodyRemovedItAtTheDaemonEndsTheRecord() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.daemon.containers.clear();
		this.host.look(web);
		assertThat(this.host.current(web).isEnded()).isTrue();
		assertThat(this.daemon.changes).isEmpty();
	}

	@Test
	void reconcileWhenHostIsBackAtASnapshotCreatesItAgain() {
		CopyRecord web = vanish();
		this.host.records.received.add(web.key());
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("create web", "start web");
		assertThat(this.host.notices.has(HostNotice.Kind.ROLLED_BACK)).isTrue();
	}

	@Test
	void reconcileWhenNobodySawItsRemovalReportsIt() {
		CopyRecord web = vanish();
		this.daemon.remembersRemovals = true;
		this.host.records.received.add(web.key());
		this.host.look(web);
		assertThat(this.host.notices.has(HostNotice.Kind.CONTAINER_LOST)).isFalse();
		this.host.records.received.clear();
		this.host.look(vanish());
		assertThat(this.daemon.changes).isEmpty();
		assertThat(this.host.notices.has(HostNotice.Kind.CONTAINER_LOST)).isTrue();
	}

	private CopyRecord vanish() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.daemon.containers.clear();
		this.daemon.remembersRemovals = false;
		this.host.reconciler.forgetDaemon();
		return web;
	}

	@Test
	void reconcileWhenACloneWithThisEngineHasRecordedItKeepsIt() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.host.copies.put(new CopyRecord("clone", web.label(), web.born() + 1, 0, CopyRecord.State.ENDED, web.id(),
				web.summary(), List.of(), "", ""));
		this.host.look(web);
		assertThat(this.daemon.changes).isEmpty();
		assertThat(this.host.current(web).node()).isEqualTo("a");
	}

	@Test
	void reconcileOnACloneLeavesTheRecordToTheOriginal() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.host.copies.put(web.withoutContainer().with(CopyRecord.State.ENDED));
		this.host.clock.goOn(Duration.ofDays(31));
		this.host.records.tidy();
		CopyRecord original = new CopyRecord("b", web.label(), web.born(), 0, web.state(), web.id(), web.summary(),
				List.of(), web.blueprint(), "");
		this.host.copies.put(original);
		this.daemon.id = "of the clone";
		this.host.reconciler.forgetDaemon();
		this.host.look(web);
		assertThat(this.host.copies.all()).extracting(CopyRecord::node).containsExactly("b");
		assertThat(this.daemon.changes).isEmpty();
	}

	@Test
	void reconcileWhenDaemonLostItsDiskCreatesOnlyTheContainersThatRan() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		CopyRecord db = this.host.run("db", TestHost.SIMPLE);
		this.host.post("db", "stop");
		this.daemon.containers.clear();
		this.daemon.id = "another";
		this.host.reconciler.forgetDaemon();
		List.of(web, db, web, db).forEach(this.host::look);
		assertThat(this.daemon.changes).containsExactly("stop db", "create web", "start web");
		assertThat(this.host.copyOf("web").lineage()).isEqualTo(web.lineage());
		assertThat(this.host.current(db).isEnded()).isTrue();
	}

	@Test
	void reconcileWhenOnlyTheIdOfTheDaemonIsNewKeepsTheContainer() {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		this.daemon.exit("web");
		this.daemon.id = "upgraded";
		this.host.reconciler.forgetDaemon();
		this.host.look(web);
		this.host.copies.put(CopyFixtures.next(web, "b"));
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("start web", "remove web");
	}

	@Test
	void reconcileWhenAPruneTakesAContainerThatWaitsForItsStartCreatesItAgain() {
		CopyRecord web = waitForStart();
		this.daemon.containers.clear();
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("create web", "start web");
	}

	@Test
	void reconcileWhenACallerRemovesAContainerThatWaitsForItsStartEndsIt() {
		CopyRecord web = waitForStart();
		this.host.remove("web");
		assertThat(this.host.current(web).isEnded()).isTrue();
		assertThat(this.daemon.containers).isEmpty();
	}

	private CopyRecord waitForStart() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.daemon.exit("web");
		this.host.reconciler.forgetDaemon();
		this.daemon.refusesStarts = true;
		assertThatThrownBy(() -> this.host.look(web)).hasMessageContaining("port is already allocated");
		this.daemon.refusesStarts = false;
		return web;
	}

	@Test
	void reconcileWhenAMinorityHasMadeCopiesKeepsTheStateOfThisHost() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		CopyRecord db = this.host.run("db", TestHost.SIMPLE);
		this.host.remove("db");
		List.of(web, db).forEach(this::copyInMinority);
		List.of(web, db).forEach(this.host::look);
		assertThat(this.host.copies.living()).containsExactly(this.host.copyOf("web"));
		assertThat(this.daemon.changes).containsExactly("remove db");
	}

	@Test
	void reconcileWhenAMinorityMadeItsCopyBeforeThisNodeStartedGivesWay() {
		this.host.clock.goOn(Duration.ofHours(-1));
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		copyInMinority(web);
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("remove web");
	}

	private void copyInMinority(CopyRecord old) {
		this.host.copies.put(CopyFixtures.next(old, "b")
			.with(new FailoverLabel(old.lineage(), 1, old.label().policy(), List.of(), "", "", null, null, true)));
	}

	@Test
	void reconcileWhenAllRecordsAreLostWritesOneFromTheLabel(RoutingCluster cluster, @TempDir Path group) {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		TestHost restarted = new TestHost(cluster, group);
		restarted.daemon.containers.putAll(this.daemon.containers);
		restarted.look(web);
		assertThat(restarted.copyOf("web").at(0)).isEqualTo(web.at(0));
		assertThat(restarted.daemon.changes).isEmpty();
	}

	@Test
	void reconcileAfterTheEndOfALeaseStopsTheContainerAndStartsItOnlyAfterAClaim() {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		this.host.endTerm();
		this.host.holders.put(web.lineage(), "b");
		this.host.look(web);
		assertThat(this.daemon.runs("web")).isFalse();
		assertThatThrownBy(() -> this.host.look(web)).hasMessageContaining("is on b now");
		this.host.holders.clear();
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("stop web", "start web");
		assertThat(this.host.held).containsExactly(web.lineage());
	}

	@ParameterizedTest
	@ValueSource(strings = { "engine", "upgraded" })
	void reconcileRemovesTheStrongContainersOfOtherHostsBeforeTheGuardOpens(String idOfDaemon) {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		CopyRecord db = this.host.run("db", TestHost.STRONG);
		this.host.endTerm();
		List.of("web", "db").forEach(this.daemon::exit);
		this.daemon.id = idOfDaemon;
		this.host.reconciler.forgetDaemon();
		this.host.holders.put(db.lineage(), "b");
		this.host.look(web);
		assertThat(this.daemon.changes).containsExactly("remove db", "start web");
		assertThat(this.host.current(db).runs()).as("only its new host may end it").isTrue();
	}

}
