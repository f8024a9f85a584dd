package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.request.DeployCall;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ServiceRestartTests {

	private final Shop shop = Shop.running();

	@Test
	void restartReplacesOnlyTheNamedServiceAndAddsNoVersion() {
		assertThat(this.shop.deploy("2")).isEmpty();
		List<String> web = ids("web");
		List<String> db = ids("db");
		assertThat(restart(false, "web")).isEmpty();
		assertThat(ids("web")).hasSize(2).doesNotContainAnyElementsOf(web);
		assertThat(ids("db")).isEqualTo(db);
		assertThat(this.shop.checkWhole("after the restart")).isEqualTo("2");
		assertThat(this.shop.history.ended(Shop.ID)).map(Deploy::number).containsExactly(2L, 1L);
		assertThat(this.shop.requests.findPrevious(Shop.ID)).isEqualTo("1");
	}

	@Test
	void restartLeavesAnEditInTheFolderAndDoesNotDeployIt() {
		String edited = Shop.FILE.formatted("2", "2");
		this.shop.host.folder.put("compose.yaml", edited);
		assertThat(restart(false, "web")).isEmpty();
		this.shop.host.refuses = (request) -> request.operation().name().equals("POST /containers/create");
		assertThat(restart(false, "web")).contains("not now");
		assertThat(this.shop.host.folder).containsEntry("compose.yaml", edited);
		assertThat(this.shop.host.containers()).map((one) -> one.label(Labels.CONFIG_HASH)).containsOnly("1");
	}

	@Test
	void restartWithoutNamesReplacesAll() {
		List<String> before = ids("");
		assertThat(restart(false)).isEmpty();
		assertThat(ids("")).hasSize(3).doesNotContainAnyElementsOf(before);
		assertThat(this.shop.history.ended(Shop.ID)).hasSize(1);
	}

	@Test
	void restartWhenReplicaCannotBeCreatedKeepsTheOldOnes() {
		List<String> before = ids("");
		this.shop.host.refuses = (request) -> request.operation().name().equals("POST /containers/create");
		assertThat(restart(false, "web")).contains("not now");
		assertThat(ids("")).isEqualTo(before);
		assertThat(this.shop.checkWhole("after the failure")).isEqualTo("1");
	}

	@Test
	void restartWhenServiceHasChangedSinceTheDeployUndoesThatOnlyIfAccepted() {
		List<String> db = ids("db");
		this.shop.host.daemon.containers()
			.stream()
			.filter((one) -> db.contains(one.path("Id").asString()))
			.forEach((one) -> one.withObject("/Config/Labels").put(Labels.CONFIG_HASH, "newer"));
		assertThat(restart(false, "web")).isEmpty();
		assertThat(restart(false, "db")).contains("The service db has got", "would undo that");
		assertThat(ids("db")).isEqualTo(db);
		assertThat(restart(true, "db")).isEmpty();
		assertThat(this.shop.checkWhole("after the forced restart")).isEqualTo("1");
	}

	@Test
	void restartWhenRequestIsWrongChangesNothing() {
		List<String> before = ids("");
		assertThat(restart(true, "web", "wbe")).contains("has no service wbe", "db, web");
		assertThat(this.shop.run(Shop.call(new DeployCall.Current(), Map.of("services", "web"))))
			.contains("no list of names");
		this.shop.history.forget(Shop.ID);
		assertThat(restart(true)).contains("no deploy of shop");
		assertThat(ids("")).isEqualTo(before);
	}

	private String restart(boolean accept, String... services) {
		return this.shop
			.run(Shop.call(new DeployCall.Current(), Map.of("services", List.of(services), "accept", accept)));
	}

	private List<String> ids(String service) {
		return this.shop.host.containers()
			.stream()
			.filter((one) -> one.name().contains(service))
			.map(ContainerDetails::id)
			.sorted()
			.toList();
	}

}
