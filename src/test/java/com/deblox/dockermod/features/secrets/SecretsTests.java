package com.deblox.dockermod.features.secrets;

import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.replication.MemoryMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.core.projects.ProjectScene;
import com.deblox.dockermod.core.projects.TaskNeeds;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.server.security.RoleRights;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * The versions of secrets, their limits, and the erasure of old values.
 */
class SecretsTests {

	private static final NodeName SELF = new NodeName("a");

	private static final SecretName KEY = new SecretName("ann", "shop", "KEY");

	private final MemoryMap<Secret> memory = new MemoryMap<>();

	private final SecretStore store = new SecretStore(this.memory.map, SELF, Clock.systemUTC());

	private Secret set(SecretName name, String value) {
		return this.store.set(name, value.getBytes(StandardCharsets.UTF_8), Map.of(), Caller.TOKEN);
	}

	@Test
	void projectGetsItsOwnSecretFirstAndNoneOfAnotherOwner() {
		Secret own = set(KEY, "own\r\n");
		Secret shared = set(new SecretName("ann", "", "KEY"), "shared");
		assertThat(set(KEY, "own\r\n")).isEqualTo(own).extracting(Secret::text).isEqualTo("own");
		assertThat(this.store.of("ann", "shop").values()).containsExactly(own);
		assertThat(this.store.of("ann", "blog").values()).containsExactly(shared);
		assertThat(this.store.of("", "shop")).isEmpty();
	}

	@Test
	void bothSidesOfASplitKeepTheirVersions() {
		Secret here = set(KEY, "here");
		Secret there = new SecretStore(new MemoryMap<Secret>().map, SELF,
				Clock.offset(Clock.systemUTC(), Duration.ofSeconds(1)))
			.set(KEY, new byte[1], Map.of(), Caller.TOKEN);
		this.memory.receive(there);
		assertThat(this.store.current().values()).containsExactly(there);
		assertThat(this.store.read(here.id())).isEqualTo(here.bytes());
		this.store.remove(KEY);
		assertThat(this.store.current()).isEmpty();
	}

	@Test
	void secretThatIsSetAndRemovedOnAFullDiskIsGone() {
		set(KEY, "old");
		this.memory.disk = () -> false;
		assertHoldsWithoutDisk(() -> set(KEY, "new"));
		assertHoldsWithoutDisk(() -> this.store.remove(KEY));
		assertThat(this.store.current()).isEmpty();
	}

	@Test
	void removeAllOnAFullDiskErasesEachValue() {
		List.of(KEY, new SecretName("ann", "shop", "OTHER")).forEach((name) -> set(name, "value"));
		this.memory.disk = () -> false;
		assertHoldsWithoutDisk(() -> this.store.removeAll("ann", "shop"));
		assertThat(this.store.versions()).isEmpty();
	}

	@Test
	void setThatIsRepeatedSucceedsOnlyOnceTheDiskHasTheValue() {
		this.memory.disk = () -> false;
		assertHoldsWithoutDisk(() -> set(KEY, "value"));
		assertHoldsWithoutDisk(() -> set(KEY, "value"));
		this.memory.disk = () -> true;
		assertThat(List.of(set(KEY, "value"))).isEqualTo(this.store.versions().toList());
	}

	private static void assertHoldsWithoutDisk(ThrowingCallable change) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(change)
			.withMessageContainingAll("holds", "has a full disk");
	}

	@Test
	void userHasALimitThatLeavesRoomForOthers() {
		List.of("a", "b").forEach((letter) -> set(KEY, letter.repeat(SecretStore.LARGEST)));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> set(KEY, "c".repeat(SecretStore.LARGEST)))
			.withMessageContaining("for one user");
		assertThat(set(new SecretName("ben", "", "KEY"), "c".repeat(SecretStore.LARGEST)).bytes())
			.hasSize(SecretStore.LARGEST);
	}

	@Test
	void removeWhenAJobNeedsTheSecretIsRefused() {
		SecretName shadowed = new SecretName("ann", "", "KEY");
		List.of(KEY, shadowed).forEach((name) -> set(name, "value"));
		ProjectScene scene = new ProjectScene();
		ProjectId shop = new ProjectId("shop", "ann", "a");
		scene.deployJob(shop, false);
		scene.needs.add(new TaskNeeds(shop, "report", Set.of(), Set.of(), Set.of("KEY"), null));
		try (Secrets secrets = new Secrets(this.store, mock(), new RoleRights(), scene.directory, mock())) {
			assertThatExceptionOfType(EngineException.class).isThrownBy(() -> secrets.remove(KEY, Caller.TOKEN))
				.withMessageContaining("the service report of the project shop needs it");
			secrets.remove(shadowed, Caller.TOKEN);
		}
		assertThat(this.store.current()).containsOnlyKeys(KEY);
	}

	@Test
	void tidyErasesAnOldValueOnlyWhenAllHostsDoWithoutIt() {
		Secret old = set(KEY, "old");
		Secret current = set(KEY, "new");
		Cluster cluster = mock();
		given(cluster.self()).willReturn(SELF);
		given(cluster.nodes()).willReturn(List.of(FakeCluster.node("a", NodeState.UP)));
		try (Secrets secrets = new Secrets(this.store, cluster, new RoleRights(), mock(), mock())) {
			for (EngineResponse list : List.of(EngineResponse.error(SELF, 500, "down"),
					EngineResponse.json(SELF, List.of(Map.of("Labels", Map.of(Labels.SECRETS, old.id())))),
					EngineResponse.json(SELF, List.of()))) {
				given(cluster.executeOnAll(any())).willReturn(List.of(NodeResponse.Answered.of(list)));
				secrets.tidy();
				assertThat(this.store.read(old.id())).isEqualTo(old.bytes());
				secrets.tidy();
			}
		}
		assertThat(this.store.versions()).containsExactly(current);
	}

}
