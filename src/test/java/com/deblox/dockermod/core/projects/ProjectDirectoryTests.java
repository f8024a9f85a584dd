package com.deblox.dockermod.core.projects;

import java.util.List;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ResourceEntry;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class ProjectDirectoryTests {

	private static final ProjectId SHOP = new ProjectId("shop", "", "a");

	private static final ProjectId OF_ANN = new ProjectId("shop", "ann", "b");

	private static final Caller ANN = Caller.ofOwner("ann");

	private final ProjectScene scene = new ProjectScene();

	private final ProjectDirectory directory = this.scene.directory;

	private static ProjectId at(String home) {
		return new ProjectId("shop", "", home);
	}

	@Test
	void allHasEachProjectOfWhichAnyPartExists() {
		this.scene.container("web-1", new ProjectId("spread", "", "a"), "a");
		this.scene.container("web-2", new ProjectId("spread", "", "a"), "b");
		this.scene.container("one", new ProjectId("twice", "", "a"), "a");
		this.scene.container("other", new ProjectId("twice", "", "b"), "b");
		this.scene.container("alone", new ProjectId("", "", "a"), "a");
		this.scene.volume("down_data", new ProjectId("down", "", "c"));
		this.scene.network(new ProjectId("empty", "", "c"));
		this.scene.failAtFirst(new ProjectId("failed", "", "a"));
		this.scene.deployJob(OF_ANN, false);
		assertThat(this.directory.all()).map((entry) -> entry.id().key() + " " + entry.isActive())
			.containsExactly("ann/shop/b true", "/down/c false", "/empty/c false", "/failed/a false", "/spread/a true",
					"/twice/a true", "/twice/b true");
	}

	@Test
	void chooseFindsAProjectBetweenTheRunsOfItsJobs() {
		this.scene.deployJob(OF_ANN, false);
		assertThat(this.directory.choose("shop", null, Caller.TOKEN, ProjectEntry::isActive))
			.isEqualTo(OF_ANN.projectName());
		assertThatThrownBy(() -> this.directory.choose("shop", "ann", Caller.ofOwner("bob"), ProjectEntry::isActive))
			.hasMessageStartingWith("No such project");
	}

	@Test
	void chooseWhenOwnersShareTheNameAsksOnlyThoseWhoMayUseBoth() {
		this.scene.deployJob(OF_ANN, false);
		this.scene.container("web", SHOP, "a");
		assertThatThrownBy(() -> this.directory.choose("shop", null, Caller.TOKEN, ProjectEntry::isActive))
			.hasMessageEndingWith("add --owner - or --owner ann");
		assertThat(this.directory.choose("shop", null, ANN, ProjectEntry::isActive).owner()).isEqualTo("ann");
		assertThat(this.directory.choose("shop", "", Caller.TOKEN, ProjectEntry::isActive).owner()).isEmpty();
	}

	@Test
	void ownerForAMemberOfAGroupIsTheOneWithTheProject() {
		Caller member = new Caller("ann", Caller.Role.USER, Set.of("dev"));
		assertThat(this.directory.ownerFor("shop", member)).isEqualTo("ann");
		this.scene.deployJob(new ProjectId("shop", "@dev", "a"), false);
		assertThat(this.directory.ownerFor("shop", member)).isEqualTo("@dev");
		assertThat(this.directory.ownerFor("shop", Caller.TOKEN)).isEmpty();
	}

	@Test
	void partOnIgnoresTheReplicasOfAnotherOwner() {
		ProjectId ofBob = new ProjectId("shop", "bob", "a");
		this.scene.container("web", OF_ANN, "a");
		this.scene.deployJob(ofBob, false);
		assertThat(this.directory.partOn(new NodeName("a"), ofBob.projectName())).isEqualTo(ofBob);
		assertThat(this.directory.partOn(new NodeName("a"), OF_ANN.projectName())).isEqualTo(OF_ANN);
	}

	@Test
	void volumeThatAFailoverHasLeftBehindIsNoSecondHome() {
		this.scene.volume("shop_data", SHOP);
		this.scene.container("web", at("b"), "b");
		assertThat(this.directory.find(SHOP.projectName())).as("a separate copy").hasSize(2);
		this.scene.index.setFailedOver((project, from) -> project.equals("shop") && from.equals(SHOP.home()));
		assertThat(this.directory.find(SHOP.projectName())).singleElement().satisfies((entry) -> {
			assertThat(entry.id()).isEqualTo(at("b"));
			assertThat(entry.volumes()).map(ResourceEntry::node).containsExactly(SHOP.home());
		});
	}

	@Test
	void needsCountUntilTheProjectIsRemoved() {
		this.scene.needs.add(new TaskNeeds(SHOP, "report", Set.of("shop_data"), Set.of(), Set.of(), null));
		this.scene.deployJob(SHOP, false);
		assertThat(this.directory.needs((project) -> true)).hasSize(1);
		this.scene.deployTask(SHOP);
		this.scene.volume("shop_data", SHOP);
		assertThat(this.directory.needs((project) -> true)).isEmpty();
		this.scene.network(SHOP);
		assertThat(this.directory.needs((project) -> true)).hasSize(1);
	}

	@Test
	void taskOfAUserKeepsNothingOfOtherPeople() {
		TaskNeeds known = new TaskNeeds(OF_ANN, "report", Set.of("data"), Set.of(), Set.of(), null);
		TaskNeeds unknown = TaskNeeds.unknown(OF_ANN, "report", "its files have a secret");
		List<String> owners = List.of("", "ann", "bob", "@dev");
		assertThat(owners).filteredOn((owner) -> known.needsVolume("data", owner)).containsExactly("ann", "@dev");
		assertThat(owners).filteredOn((owner) -> unknown.needsVolume("any", owner)).containsExactly("ann");
		assertThat(unknown.explain(Caller.ofOwner("bob"))).isEqualTo("another project may need it");
	}

}
