package com.deblox.dockermod.features.problems;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.cluster.membership.MirroredMap;
import com.deblox.dockermod.cluster.membership.TestNode;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.core.tokens.TokenFixtures;
import com.deblox.dockermod.server.security.SecurityFixtures;
import com.deblox.dockermod.server.security.SignedToken;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Tests for {@link ExpiringTokens}. */
class ExpiringTokensTests {

	@Test
	void problemsNameOnlyTokensInUseThatEndWithinTwoWeeks() {
		try (TestNode node = TestNode.start("node1", null, TokenFixtures.onTheWire())) {
			IssuedTokens tokens = TokenFixtures.on(node.hazelcast, SecurityFixtures.signedTokens());
			Clock clock = mock();
			Consumer<Integer> setDay = (days) -> {
				Instant now = Instant.now().plus(Duration.ofDays(days));
				given(clock.instant()).willReturn(now);
				given(clock.millis()).willReturn(now.toEpochMilli());
			};
			ExpiringTokens expiring = new ExpiringTokens(tokens, new MirroredMap<>(node.hazelcast, "uses"), node.nodes,
					clock);
			tokens.onUse(expiring::noteUse);
			tokens.issue(Caller.ofOwner("unused"), 30);
			SignedToken used = tokens.issue(Caller.ofOwner("ci"), 30).token();
			setDay.accept(0);
			tokens.admits(tokens.issue(Caller.ofOwner("brief"), 7).token());
			tokens.admits(used);
			setDay.accept(17);
			await().untilAsserted(() -> assertThat(expiring.problems()).singleElement().satisfies((problem) -> {
				assertThat(problem.summary()).isEqualTo(used.id() + " is a token that ends soon");
				assertThat(problem.owner()).isEqualTo("ci");
				assertThat(problem.isPublic()).isFalse();
			}));
			setDay.accept(15);
			assertThat(expiring.problems()).isEmpty();
			setDay.accept(17);
			tokens.revoke(used.id());
			assertThat(expiring.problems()).isEmpty();
		}
	}

}
