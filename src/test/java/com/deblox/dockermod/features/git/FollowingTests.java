package com.deblox.dockermod.features.git;

import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.projects.ProjectId;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.BDDMockito.then;

/** Which node deploys which commit, and which failures are problems. */
class FollowingTests extends AbstractFollowingTests {

	@Test
	void homeDeploysEachCommitOnceAlsoAfterARewrite() {
		round("a", "b");
		push("c2");
		round("b", "c");
		assertThat(this.deployed).containsExactly("c1");
		round("a", "b");
		round("a");
		push("c1");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2", "c1");
		assertThat(problems()).isEmpty();
		then(this.announcements).should().send("Deployed: shop on a, commit c2 of main");
	}

	@Test
	void commitsDuringADeployCollapseIntoTheNewest() {
		push("c2");
		this.build = () -> {
			push("c3");
			push("c4");
			return true;
		};
		round("a");
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1", "c2", "c4");
	}

	@Test
	void commitOutsideThePathIsSkipped() {
		this.head = "c2";
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(summary()).isEqualTo("commit c1 was deployed, and c2 changes no file of the project");
	}

	@Test
	void failedCommitIsAProblemWithItsOutputAndRunsAgainOnlyOnRequest() throws InterruptedException {
		push("c2");
		this.build = () -> false;
		round("a");
		this.build = () -> true;
		round("a");
		assertThat(problems()).singleElement().asString().contains("commit c2 has failed", "--again", "no such file");
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(on("a").checkNow(SHOP.projectName(), CheckOptions.NONE, Caller.TOKEN)::await);
		assertThat(this.deployed).containsExactly("c1");
		on("a").checkNow(SHOP.projectName(), CheckOptions.read(true, "", ""), Caller.TOKEN).await();
		assertThat(this.deployed).containsExactly("c1", "c2");
		assertThat(problems()).isEmpty();
	}

	@Test
	void commitIsNotDeployedUnlessItsAttemptIsOnTheDisk() {
		push("c2");
		this.entries.disk = () -> false;
		round("a");
		assertThat(this.deployed).containsExactly("c1");
	}

	@Test
	void unreachableRepositoryIsAProblemAfterTenMinutes() {
		this.isReachable = false;
		IntStream.range(0, 10).forEach((minute) -> round("a"));
		assertThat(problems()).isEmpty();
		assertThat(summary()).contains("Permission denied");
		round("a");
		round("a");
		assertThat(problems()).singleElement().asString().contains("cannot be read", "Permission denied");
		this.isReachable = true;
		round("a");
		assertThat(problems()).isEmpty();
	}

	@Test
	void lostHomeHasNoSubstituteAndIsAProblem() {
		push("c2");
		IntStream.range(0, 11).forEach((minute) -> round("b", "c"));
		assertThat(this.deployed).containsExactly("c1");
		assertThat(problems()).singleElement().asString().contains("no host checks its branch");
	}

	@Test
	void newHomeGoesOnOnceItHasTheRecords() {
		ProjectId moved = new ProjectId("shop", "", "b");
		this.scene.removeContainer("web");
		this.scene.container("moved", moved, "b");
		push("c2");
		round("a", "b");
		assertThat(this.deployed).containsExactly("c1");
		this.scene.deployTask(moved);
		this.scene.failAtFirst(SHOP);
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		round("b");
		assertThat(this.deployed).containsExactly("c1", "c2");
	}

	@Test
	void deployWhoseNodeHasDiedIsAProblemAndIsNotRepeated() {
		push("c2");
		this.build = () -> {
			throw new AssertionError("killed");
		};
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> round("a"));
		this.build = () -> true;
		round("b");
		assertThat(summary()).isEqualTo("commit c2 is being deployed");
		round("a");
		round("a");
		assertThat(this.deployed).containsExactly("c1");
		assertThat(problems()).singleElement().asString().contains("--again", "was interrupted");
	}

	@Test
	void interruptedDeployOfADisconnectedProjectIsForgotten() {
		push("c2");
		this.build = () -> {
			this.store.forget(SHOP.projectName());
			throw new AssertionError("killed");
		};
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> round("a"));
		round("a");
		assertThat(this.store.findCheck(SHOP.projectName())).isEmpty();
	}

	@Test
	void userSeesAndNamesOnlyOwnBranches() {
		Caller alice = Caller.ofOwner("alice");
		assertThat(branches().list(alice)).isEmpty();
		assertThat(branches().list(Caller.TOKEN)).hasSize(1);
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> branches().choose("shop", "-", alice));
		assertThat(GitSource.callerOf("@team").owners()).containsOnly("@team");
		assertThat(GitSource.callerOf("@team").isAdmin()).isFalse();
	}

	@Test
	void administratorFindsTheOneUserWhoseProjectFollowsABranch() {
		connect("blog", "alice");
		connect("shop", "alice");
		assertThat(branches().choose("blog", null, Caller.TOKEN).key()).isEqualTo("alice/blog");
		assertThat(branches().choose("blog", "-", Caller.TOKEN).key()).isEqualTo("blog");
		assertThat(branches().choose("blog", null, Caller.ofOwner("bob")).key()).isEqualTo("bob/blog");
		this.store.forget(SHOP.projectName());
		assertThat(branches().choose("shop", null, Caller.TOKEN)).as("the administrators have deployed one")
			.isEqualTo(SHOP.projectName());
		connect("blog", "bob");
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> branches().choose("blog", null, Caller.TOKEN))
			.withMessageContaining("--owner");
	}

	private void connect(String name, String owner) {
		this.store.connect(GitSource.read(new ProjectId(name, owner, "a"),
				JsonMapper.shared().readTree("{\"url\": \"git@host:shop\"}"), Caller.TOKEN));
	}

	@Test
	void branchAnswersForAFailedPushFromItsStartUntilAPause() {
		BooleanSupplier isFailing = () -> new BranchFacts(this.store).find(SHOP.projectName())
			.orElseThrow()
			.isFailing();
		assertThat(isFailing.getAsBoolean()).isFalse();
		push("c2");
		this.build = () -> {
			assertThat(isFailing.getAsBoolean()).isTrue();
			return false;
		};
		round("a");
		assertThat(isFailing.getAsBoolean()).isTrue();
		assertThat(problems()).hasSize(1);
		branches().pause(SHOP.projectName(), Caller.TOKEN);
		assertThat(isFailing.getAsBoolean()).isFalse();
		assertThat(problems()).isEmpty();
	}

}
