package com.deblox.dockermod.features.failover;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.events.Relocation;
import com.deblox.dockermod.core.index.IndexFixtures;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.routing.RoutingCluster;
import com.deblox.dockermod.core.routing.SharedCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

@ExtendWith(SharedCluster.class)
class FailoverFilterTests {

	private static final String NEW = TemporaryName.NEW.of("web");

	private final RoutingCluster cluster;

	private final TestHost host;

	private final FailoverDaemon daemon;

	FailoverFilterTests(RoutingCluster cluster, @TempDir Path group) {
		this.cluster = cluster;
		this.host = new TestHost(cluster, group);
		this.daemon = this.host.daemon;
	}

	@Test
	void requestsWithoutSuchContainersCostNoFurtherRequest() {
		FakeEngine next = new FakeEngine("a");
		Engine engine = new FailoverFilter(this.host.copies, () -> fail("The filter needs no service")).before(next);
		List<EngineRequest> requests = List.of(
				Requests.post("containers", "create").withBody(Requests.bytes(TestHost.spec("off").toString())),
				Requests.post("containers", "web", "start"), Requests.post("containers", "web", "stop"));
		requests.forEach((request) -> engine.execute(request).close());
		assertThat(next.asked).isEqualTo(requests);
	}

	@Test
	void eachChangeIsInTheRecordBeforeTheResponse() {
		this.host.create("web", TestHost.spec(TestHost.SIMPLE), Requests.ORIGIN);
		CopyRecord web = this.host.copyOf("web");
		assertThat(web.state()).isEqualTo(CopyRecord.State.STOPPED);
		this.host.post("web", "start");
		assertThat(this.host.current(web).runs()).isTrue();
		this.host.post("web", "kill");
		assertThat(this.host.current(web).runs()).as("after a signal that it survives").isTrue();
		this.host.rename("web", "shop");
		assertThat(this.host.current(web).name()).isEqualTo("shop");
		this.host.post("shop", "stop");
		assertThat(this.host.current(web).state()).isEqualTo(CopyRecord.State.STOPPED);
		this.host.remove("shop");
		assertThat(this.host.current(web).isEnded()).isTrue();
	}

	@Test
	void createWhenRefusedLeavesNoRecordAndNoLease() {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		assertThat(this.host.create("web", TestHost.spec(TestHost.STRONG), Requests.ORIGIN)).isEqualTo(409);
		ObjectNode spec = TestHost.spec(TestHost.STRONG);
		spec.putObject("HostConfig").putArray("Binds").add("data:/data");
		assertThatThrownBy(() -> this.host.create("db", spec, Requests.ORIGIN)).hasMessageContaining("its volume data");
		spec.putObject("HostConfig").put("CgroupParent", "own.slice");
		assertThatThrownBy(() -> this.host.create("db", spec, Requests.ORIGIN)).hasMessageContaining("--cgroup-parent");
		assertThat(this.host.copies.all()).containsExactly(web);
		assertThat(this.host.held).containsExactly(web.lineage());
		assertThat(this.daemon.changes).isEmpty();
	}

	@Test
	void createWithTheStrongPromiseNamesWitnessesAndTheGroupOfTheGuard() {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		assertThat(web.label().witnesses()).containsExactly("a", "b", "c");
		assertThat(this.daemon.get("web").at("/HostConfig/CgroupParent").asString())
			.isEqualTo("dockermod-guarded.slice");
		assertThat(PortableSpec.of(web).spec().path("HostConfig").has("CgroupParent")).isFalse();
	}

	@Test
	void createWhenUserSendsTheLabelsOfAnotherContainerBeginsItsOwnLineage() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.host.copies.put(web.withFiles("secret"));
		this.host.create("mine", specOfWeb(), Requests.ofUser("bob"));
		assertThat(this.host.copyOf("mine").lineage()).isNotEqualTo(web.lineage());
		assertThat(this.host.copyOf("mine").files()).isEmpty();
		assertThat(this.host.current(web).id()).isEqualTo(web.id());
	}

	@Test
	void moveOfAContainerWithTheLineageOfAnotherOwnerInheritsNothing() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.host.copies.put(web.withFiles("secret"));
		ObjectNode spec = specOfWeb();
		Provenance.writeOwner("bob", spec);

		this.host.create("mine", spec, Requests.ORIGIN);

		assertThat(this.host.copyOf("mine").label().previous()).isNull();
		assertThat(this.host.copyOf("mine").files()).isEmpty();
	}

	@Test
	void labelOfAnImageMakesNoCopy() {
		ObjectNode image = RoutingCluster.spec("alpine");
		CopyFixtures.mark("invented", 9).write(image);
		this.daemon.imageLabels.setAll(image.withObjectProperty("Labels"));
		this.host.create("mine", RoutingCluster.spec("alpine"), Requests.ofUser("ada"));

		this.host.reconciler.reconcile("invented");

		assertThat(this.host.copies.all()).isEmpty();
	}

	@Test
	void labelWithTheLineageOfAnotherOwnerMakesNoCopy() {
		CopyRecord web = this.host.records.put("web", 0, "b");
		ObjectNode spec = RoutingCluster.spec("alpine");
		CopyFixtures.mark("web", 9).write(spec);
		Provenance.writeOwner("ada", spec);
		EngineClient directly = new EngineClient(this.daemon, RequestContext.ofNode());
		directly.start(directly.create("mine", spec));

		this.host.look(web);

		assertThat(this.host.copies.living().map(CopyRecord::node)).containsExactly("b");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"witnesses\": [\"no such node!\"]}", "{\"witnesses\": null}", "{\"policy\": null}",
			"{\"lineage\": \"a/b\"}", "{\"generation\": -1}" })
	void recordWithImpossibleValuesIsUnreadable(String values) {
		ObjectNode record = JsonMapper.shared().valueToTree(this.host.records.put("web", 0, "b"));
		record.withObjectProperty("mark").setAll((ObjectNode) JsonMapper.shared().readTree(values));

		assertThatThrownBy(() -> JsonMapper.shared().readValue(record.toString(), CopyRecord.class))
			.isInstanceOf(JacksonException.class);
	}

	@Test
	void updateOfAnotherOwnerWithTheSameNameBeginsItsOwnLineage() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		ObjectNode spec = specOfWeb();
		Provenance.writeOwner("bob", spec);
		this.host.create(NEW, spec, Requests.ofUser("bob"));
		assertThat(this.daemon.get(NEW).at("/Config/Labels").path(Labels.LINEAGE).asString())
			.isNotEqualTo(web.lineage());
	}

	@Test
	void updateKeepsTheOldSpecInTheRecordUntilItsEnd() {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		ObjectNode spec = specOfWeb();
		spec.putArray("Env").add("KEY=2");
		this.host.create(NEW, spec, Requests.ORIGIN);
		this.host.post("web", "stop");
		assertThat(this.host.current(web)).isEqualTo(web);
		this.host.rename("web", TemporaryName.OLD.of("web"));
		this.host.rename(NEW, "web");
		this.host.post("web", "start");
		assertThat(this.host.current(web)).isEqualTo(web);
		this.host.remove(web.id());
		assertThat(this.host.copies.living()).containsExactly(this.host.copyOf("web"));
		assertThat(this.host.current(web).runs()).isTrue();
		assertThat(PortableSpec.of(this.host.current(web)).spec().path("Env")).hasToString("[\"KEY=2\"]");
	}

	@Test
	void updateThatRemovesThePolicyRemovesTheLabel() {
		this.host.run("web", TestHost.SIMPLE);
		ObjectNode spec = specOfWeb();
		spec.withObjectProperty("Labels").remove(ReschedulePolicy.LABEL);
		this.host.create(NEW, spec, Requests.ORIGIN);
		assertThat(this.daemon.get(NEW).at("/Config/Labels").propertyNames()).containsOnly(RequestId.LABEL);
	}

	@Test
	void startOfAnOutdatedCopyIsRefused() {
		CopyRecord web = this.host.run("web", TestHost.SIMPLE);
		this.daemon.exit("web");
		this.host.copies.put(CopyFixtures.next(web, "b"));
		assertThat(this.host.post(web.id(), "start")).isEqualTo(409);
		assertThat(this.daemon.changes).containsExactly("remove web");
	}

	@ParameterizedTest
	@ValueSource(strings = { "start", "restart" })
	void startWhenAnotherHostHoldsTheStrongContainerIsRefused(String verb) {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		this.host.post("web", "stop");
		this.host.endTerm();
		this.host.holders.put(web.lineage(), "b");
		assertThatThrownBy(() -> this.host.post("web", verb)).hasMessageContaining("is on b now");
		assertThat(this.daemon.changes).containsExactly("stop web");
	}

	@Test
	void startOfTheSourceOfAMoveIsRefusedWhileTheNewCopyRuns() {
		moveTo("b");
		assertThatThrownBy(() -> this.host.post("web", "start")).hasMessageContaining("runs on b");
		assertThat(this.daemon.runs("web")).isFalse();
	}

	@Test
	void startOfTheSourceOfAMoveEndsTheNewCopyOfALostHost() {
		moveTo("lost");
		this.host.post("web", "start");
		assertThat(this.daemon.runs("web")).isTrue();
		assertThat(this.host.copies.living()).containsExactly(this.host.copyOf("web"));
	}

	private void moveTo(String node) {
		CopyRecord web = this.host.run("web", TestHost.STRONG);
		this.host.post("web", "stop");
		this.host.copies.put(CopyFixtures.copy(new FailoverLabel("moved", 0, web.label().policy(),
				web.label().witnesses(), "", "", web.lineage(), null, false), node, web.born(), web.summary()));
	}

	@Test
	void startOutsideTheGroupOfTheGuardIsUndone() {
		this.host.confines = false;
		assertThatThrownBy(() -> this.host.run("web", TestHost.STRONG)).hasMessageContaining("run Docker as root");
		assertThat(this.daemon.runs("web")).isFalse();
		assertThat(this.host.copyOf("web").runs()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { TestHost.SIMPLE, TestHost.STRONG })
	void adoptRunsTheNextCopyOnceWithTheSameNameAndSpec(String policy) {
		CopyRecord old = stranded(policy, "lost");
		assertThat(adopt(old)).isEqualTo(200);
		assertThat(adopt(old)).isEqualTo(409);
		CopyRecord web = this.host.copyOf("web");
		assertThat(this.host.copies.living()).containsExactly(web);
		assertThat(this.daemon.changes).containsExactly("create web", "start web");
		assertThat(this.daemon.get("web").at("/Config/Env")).hasToString("[\"KEY=1\"]");
		assertThat(web.label().witnesses()).isEqualTo(old.label().witnesses());
		assertThat(web.relocations()).containsExactly(new Relocation("lost", "a", web.born(), "it was lost", false));
	}

	@Test
	void adoptWhenStartFailsLeavesTheOldCopyCurrent() {
		CopyRecord old = stranded(TestHost.STRONG, "lost");
		this.daemon.refusesStarts = true;
		assertThat(adopt(old)).isEqualTo(500);
		assertThat(this.host.current(old).node()).isEqualTo("lost");
		assertThat(this.daemon.changes).containsExactly("create web", "remove web");
		assertThat(this.host.held).isEmpty();
	}

	@Test
	void adoptWhenTheOldHostIsBackIsRefused() {
		assertNotAdopted(stranded(TestHost.SIMPLE, "b"), "b is back");
	}

	@Test
	void adoptWhenAnotherHostHoldsTheStrongContainerIsRefused() {
		CopyRecord old = stranded(TestHost.STRONG, "lost");
		this.host.holders.put(old.lineage(), "lost");
		assertNotAdopted(old, "must never run twice");
	}

	@Test
	void adoptWhenAnotherContainerHasTheNameIsRefused() {
		CopyRecord old = stranded(TestHost.SIMPLE, "lost");
		this.cluster.containers.put("other", IndexFixtures.entry("other", "b", "web"));
		assertNotAdopted(old, "has the name web on b");
	}

	private void assertNotAdopted(CopyRecord old, String reason) {
		assertThatThrownBy(() -> adopt(old)).hasMessageContaining(reason);
		assertThat(this.daemon.changes).isEmpty();
	}

	/** Returns the record of a container that only another host has. */
	private CopyRecord stranded(String policy, String node) {
		return this.host.handOver(this.host.run("web", policy), node);
	}

	private int adopt(CopyRecord old) {
		return this.host.adopt(old, false);
	}

	/** Returns the spec that an update sends. */
	private ObjectNode specOfWeb() {
		ObjectNode spec = new ContainerBuilder(new EngineClient(this.daemon, RequestContext.ofNode()))
			.describe(new ContainerDetails(this.daemon.get("web")))
			.spec();
		spec.withObjectProperty("Labels").put(RequestId.LABEL, "update");
		return spec;
	}

}
