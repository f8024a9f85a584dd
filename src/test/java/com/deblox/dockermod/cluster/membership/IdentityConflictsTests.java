package com.deblox.dockermod.cluster.membership;

import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.discovery.HazelcastSettings;
import com.deblox.dockermod.cluster.membership.IdentityConflicts.Conflict;
import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link IdentityConflicts}, with the identities that a {@link HostFile} gives.
 */
class IdentityConflictsTests {

	private static final HostIdentity ORIGINAL = new HostIdentity("a", "e", "10.0.0.1", 100, 0, true, Map.of());

	private final TestClock clock = new TestClock();

	@TempDir
	Path folder;

	@ParameterizedTest
	@CsvSource({ "a, e, 10.0.0.1, true", "b, e, 10.0.0.1, true", "a, f, 10.0.0.1, true", "a, e, 10.0.0.2, true",
			"a, f, 10.0.0.2, false", "b, e, 10.0.0.2, false", "b, f, 10.0.0.2, true" })
	void hostWithTheFilesOfALostOneServesUnlessItSharesOnlyNameOrEngine(String name, String engine, String address,
			boolean serves) {
		HostIdentity own = fileOf(ORIGINAL).find(name, engine, address);
		Conflict conflict = find(own, "", record(ORIGINAL, UUID.randomUUID()));
		assertThat(conflict == null).isEqualTo(serves);
		assertThat(conflict == null || conflict.fix().contains("dockermod nodes unregister a")).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "a, e", "a, f", "b, e" })
	void originalWinsAgainstACloneThatStartedFirst(String name, String engine) {
		HostFile cloned = fileOf(ORIGINAL);
		HostIdentity clone = cloned.begin(cloned.find(name, engine, "10.0.0.2"), false);
		Member first = member(clone);
		Member second = member(ORIGINAL);
		assertThat(clone.confirmed()).isFalse();
		assertThat(find(ORIGINAL, second, List.of(first, second), record(clone, first.getUuid()))).isNull();
		assertThat(find(clone, first, List.of(first, second), record(ORIGINAL, second.getUuid()))).isNotNull();
	}

	@Test
	void cloneThatHasMetItsOriginalWaitsWhileThatRestarts() {
		HostIdentity clone = fileOf(ORIGINAL).find("a", "e", "10.0.0.2");
		Member original = member(ORIGINAL);
		Member self = member(clone);
		Conflict met = find(clone, self, List.of(original, self), record(ORIGINAL, original.getUuid()));
		assertThat(met).extracting(Conflict::rival).isEqualTo("10.0.0.1");
		assertThat(met).extracting(Conflict::fix).asString().contains("engine-id", "dockermod.node.name");
		assertThat(find(clone, "10.0.0.1", record(ORIGINAL, original.getUuid()))).isNotNull();
	}

	@Test
	void successorOfAnUnregisteredHostKeepsTheNameWhenThatComesBack() {
		HostFile file = new HostFile(new DurableFile(null), this.clock);
		HostIdentity successor = file.begin(file.find("a", "f", "10.0.0.2"), true);
		Member first = member(successor);
		Member second = member(ORIGINAL);
		assertThat(find(ORIGINAL, second, List.of(first, second), record(successor, first.getUuid()))).isNotNull();
	}

	@Test
	void nodeWaitsForAnEarlierMemberWithItsNameUnlessThatIsRefused() {
		Member first = member(ORIGINAL);
		Member self = member(ORIGINAL);
		Members members = new Members(self, new LinkedHashSet<>(List.of(first, self)), Set.of());
		assertThat(new IdentityConflicts(ORIGINAL, members, "").find(List.of())).isNotNull();
		assertThat(new IdentityConflicts(ORIGINAL, members.withRefused(Set.of(first.getUuid())), "").find(List.of()))
			.isNull();
	}

	@Test
	void fileKeepsFormerNamesAndNothingOfADaemonThatNeverAnswered() {
		HostFile file = fileOf(ORIGINAL);
		this.clock.goOn(Duration.ofHours(1));
		file.begin(file.find("c", null, "10.0.0.1"), false);
		assertThat(reopen().last()).isEqualTo(ORIGINAL);
		HostIdentity renamed = file.begin(file.find("b", "e", "10.0.0.1"), false);
		assertThat(renamed.formerNames()).isEqualTo(Map.of("a", this.clock.millis()));
		assertThat(reopen().find("b", null, "10.0.0.1")).isEqualTo(renamed);
		assertThat(HostIdentity.parse("{\"name\": \"a\"}")).isNull();
	}

	private HostFile fileOf(HostIdentity identity) {
		reopen().write(identity);
		return reopen();
	}

	private HostFile reopen() {
		return new HostFile(new DurableFile(this.folder.resolve("host")), this.clock);
	}

	private static @Nullable Conflict find(HostIdentity own, String rival, NodeRecord lost) {
		Member self = member(own);
		return new IdentityConflicts(own, new Members(self, Set.of(self), Set.of()), rival).find(List.of(lost));
	}

	private static @Nullable Conflict find(HostIdentity own, Member self, List<Member> all, NodeRecord other) {
		return new IdentityConflicts(own, new Members(self, new LinkedHashSet<>(all), Set.of()), "")
			.find(List.of(other));
	}

	private static NodeRecord record(HostIdentity host, UUID member) {
		return new NodeRecord(new NodeName(host.name()), member, host.address() + ":8080", Map.of(), true,
				Instant.EPOCH, null, null, "", TrackingStatus.NONE, false, "", null, host);
	}

	private static Member member(HostIdentity host) {
		Member member = mock();
		given(member.getUuid()).willReturn(UUID.randomUUID());
		given(member.getAddress()).willReturn(new Address(InetAddress.ofLiteral(host.address()), 5701));
		given(member.getAttribute(HazelcastSettings.NODE_NAME)).willReturn(host.name());
		return member;
	}

}
