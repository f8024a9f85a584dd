package com.deblox.dockermod.core.tokens;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.storage.DurableFile;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.cluster.membership.WriteBarrier;
import com.deblox.dockermod.server.security.SecurityFixtures;
import com.deblox.dockermod.server.security.SignedToken;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link IssuedTokens}. Two of them share a map, as on two nodes.
 */
class IssuedTokensTests {

	private static final Caller ALICE = new Caller("alice", Caller.Role.USER, Set.of("dev"));

	private static TestNode node;

	@TempDir
	private Path folder;

	private String map;

	private IssuedTokens one;

	private IssuedTokens other;

	@BeforeAll
	static void start() {
		node = TestNode.start("node1", null, TokenFixtures.onTheWire());
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@BeforeEach
	void begin(TestInfo test) {
		this.map = test.getDisplayName();
		this.one = tokens(this.folder.resolve("revoked"));
		this.other = tokens(null);
	}

	private IssuedTokens tokens(@Nullable Path file) {
		return tokens(file, Clock.systemUTC());
	}

	private IssuedTokens tokens(@Nullable Path file, Clock clock) {
		MirroredMap<TokenRecord> records = new MirroredMap<>(node.hazelcast, this.map);
		return new IssuedTokens(SecurityFixtures.signedTokens(), records,
				new WriteBarrier(node.hazelcast, node.handlers, records), new RevocationFile(new DurableFile(file)),
				clock);
	}

	private static List<String> ids(List<TokenRecord> records) {
		return records.stream().map(TokenRecord::id).toList();
	}

	@Test
	void issueIsListedAtAllNodes() {
		SignedToken token = this.one.issue(ALICE, 30).token();
		assertThat(token.id()).matches("alice:[0-9a-f]{12}");
		await().untilAsserted(() -> assertThat(this.other.all()).containsExactly(new TokenRecord(token, false)));
		assertThat(this.other.admits(token)).isTrue();
	}

	@Test
	void revokeWithIdEndsOneTokenAtAllNodes() {
		SignedToken first = this.one.issue(ALICE, 30).token();
		SignedToken second = this.one.issue(ALICE, 30).token();
		await().until(() -> this.other.all().size() == 2);
		assertThat(ids(this.other.revoke(first.id()))).containsExactly(first.id());
		assertThat(this.other.admits(first)).isFalse();
		// no write may be under way when the folder is removed
		await().until(() -> !this.one.admits(first) && Files.exists(this.folder.resolve("revoked")));
		assertThat(this.one.admits(second)).isTrue();
	}

	@Test
	void revokeWithNameAlsoEndsUnknownTokensAndNoLaterOnes() {
		SignedToken unknown = tokensOfAnotherMap().issue(ALICE, 30).token();
		SignedToken known = this.one.issue(ALICE, 30).token();
		assertThat(ids(this.one.revoke("alice"))).containsExactly(known.id());
		assertThat(this.one.admits(known)).isFalse();
		assertThat(this.one.admits(unknown)).isFalse();
		SignedToken later = this.one.issue(ALICE, 30).token();
		await().until(() -> !this.other.admits(unknown));
		assertThat(this.other.admits(later)).isTrue();
		assertThat(this.one.revoke("alice")).hasSize(1);
		assertThat(this.one.admits(later)).isFalse();
	}

	private static IssuedTokens tokensOfAnotherMap() {
		return TokenFixtures.on(node.hazelcast, SecurityFixtures.signedTokens());
	}

	@Test
	void revokeWhenIdIsUnknownNamesRemedy() {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.one.revoke("alice:123"))
			.withMessageContaining("No such token: alice:123")
			.withMessageContaining("A name in place of the id");
	}

	@Test
	void revokedTokenStaysRevokedWhenAllNodesStartAgain() {
		SignedToken token = this.one.issue(ALICE, 30).token();
		SignedToken carols = this.one.issue(new Caller("carol"), 30).token();
		this.one.revoke(token.id());
		this.one.revoke("carol");
		this.map += "-after-restart";
		IssuedTokens again = tokens(this.folder.resolve("revoked"));
		assertThat(again.admits(token)).isFalse();
		assertThat(again.admits(carols)).isFalse();
		again.restore();
		IssuedTokens joined = tokens(null);
		assertThat(joined.admits(token)).isFalse();
		assertThat(joined.admits(carols)).isFalse();
		assertThat(joined.all()).contains(new TokenRecord(token, true));
	}

	@Test
	void tokenWhenUsedIsListedAgain() {
		SignedToken token = tokensOfAnotherMap().issue(ALICE, 30).token();
		assertThat(this.one.admits(token)).isTrue();
		await().untilAsserted(() -> assertThat(ids(this.other.all())).containsExactly(token.id()));
	}

	@Test
	void restoreAfterLostMapWritesAllRecords() {
		SignedToken token = this.one.issue(ALICE, 30).token();
		SignedToken revoked = this.one.issue(ALICE, 30).token();
		this.one.revoke(revoked.id());
		// as after a loss, which causes no events
		node.hazelcast.getMap(this.map).evictAll();
		this.one.restore();
		assertThat(ids(tokens(null).all())).contains(revoked.id());
		assertThat(tokens(null).admits(revoked)).isFalse();
		assertThat(this.one.admits(token)).isTrue();
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "", "-a", ".a", "a b", "a/b", "a:b", "@dev", "token", "local", "metrics", "node", "ä", "a\n" })
	void issueWhenNameIsWrongIsRefused(String name) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.one.issue(new Caller(name), 1))
			.withMessageContaining("The name is");
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> this.one.issue(new Caller("a", Caller.Role.USER, Set.of(name)), 1))
			.withMessageContaining("The group is");
	}

	@ParameterizedTest
	@ValueSource(ints = { -1, 0, 91 })
	void issueWhenTimeIsWrongIsRefused(int days) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> this.one.issue(ALICE, days))
			.withMessageContaining("use 1 to 90");
	}

	private IssuedTokens after(Duration time) {
		return tokens(this.folder.resolve("revoked"), Clock.offset(Clock.systemUTC(), time));
	}

	@Test
	void renewKeepsOneRecordAndTheLengthOfLife() {
		SignedToken first = this.one.issue(ALICE, Duration.ofDays(10), true).token();
		SignedToken second = after(Duration.ofDays(8)).renew(first).token();
		assertThat(Duration.between(first.expires(), second.expires()).toDays()).isEqualTo(8);
		assertThat(second.renewal()).isEqualTo(Duration.ofDays(10));
		await().untilAsserted(() -> assertThat(this.other.all()).containsExactly(new TokenRecord(second, false)));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void revokeEndsRenewalsOfNodeThatWasCutOffAlsoAfterRestart(boolean byName) {
		SignedToken first = this.one.issue(ALICE, Duration.ofDays(90), true).token();
		this.one.revoke(byName ? "alice" : first.id());
		this.map += "-cut-off";
		SignedToken renewed = tokens(null, Clock.offset(Clock.systemUTC(), Duration.ofDays(30))).renew(first).token();
		this.map += "-after-restart";
		IssuedTokens later = after(Duration.ofDays(119));
		later.restore();
		assertThat(later.admits(renewed)).isFalse();
	}

	@Test
	void renewNeverUndoesRevocation() {
		SignedToken first = this.one.issue(ALICE, Duration.ofDays(1), true).token();
		this.one.revoke(first.id());
		after(Duration.ofHours(1)).renew(first);
		assertThat(tokens(null).admits(first)).isFalse();
	}

	private SignedToken share(SignedToken own, int days) {
		return new SharedProjects(this.one)
			.issue(own.caller(), own, null, new Caller.Share("@dev", "web"), Duration.ofDays(days))
			.token();
	}

	@Test
	void shareEndsWithTheTokenOfItsPerson() {
		SignedToken own = this.one.issue(new Caller("a.b", Caller.Role.USER, Set.of("dev")), 2).token();
		SignedToken first = share(own, 30);
		SignedToken second = share(own, 1);
		assertThat(first.expires()).isEqualTo(own.expires());
		this.one.revoke(first.id());
		assertThat(List.of(own, first, second)).map(this.one::admits).containsExactly(true, false, true);
		this.map += "-after-restart";
		IssuedTokens again = tokens(this.folder.resolve("revoked"));
		assertThat(List.of(own, first)).map(again::admits).containsExactly(true, false);
		await().until(() -> ids(again.all()).contains(own.id()));
		again.revoke(own.id());
		assertThat(again.admits(second)).isFalse();
	}

	@Test
	void sharesOfOnePersonAreLimitedAlsoIfRevoked() {
		SignedToken own = this.one.issue(ALICE, 2).token();
		this.one.revoke(share(own, 1).id());
		IntStream.range(1, SharedProjects.MOST_OF_PERSON).forEach((i) -> share(own, 1));
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> share(own, 1))
			.withMessageStartingWith("alice has 50 shares");
	}

}
