package com.deblox.dockermod.base.engine;

import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the form in which nodes send a {@link Caller} to each other, and what it owns.
 */
class CallerTests {

	private static final Caller CAROL = new Caller("carol", Caller.Role.USER, Set.of("dev", "ops"), "dev", null);

	static List<Caller> callers() {
		return List.of(Caller.TOKEN, Caller.METRICS, CAROL, new Caller("bob", Caller.Role.USER, Set.of()),
				Caller.reader("carol", new Caller.Share("@dev", "web")),
				Caller.reader("token", new Caller.Share("", "web")));
	}

	@ParameterizedTest
	@MethodSource("callers")
	void textGivesTheSameCaller(Caller caller) {
		assertThat(Caller.parse(caller.toText())).isEqualTo(caller);
	}

	@Test
	void readerIsSentAsAUserWhoOwnsNothing() {
		assertThat(Caller.reader("carol", new Caller.Share("carol", "web")).toText()).startsWith("user/~carol//");
	}

	@Test
	void readerSeesOneProjectAndOwnsNothing() {
		Caller reader = Caller.reader("carol", new Caller.Share("carol", "web"));
		assertThat(reader.sees("carol", "web")).isTrue();
		assertThat(List.of(reader.sees("carol", "shop"), reader.sees("carol", null), reader.sees("bob", "web"),
				reader.sees(null, "web"), reader.sees("carol"), reader.owns("carol")))
			.containsOnly(false);
	}

	@ParameterizedTest
	@CsvSource({ ", @dev", "carol, carol", "@ops, @ops", "bob, @dev", "@other, @dev" })
	void defaultGroupOwnsUnlessTheUserNamesAnotherOwnOwner(@Nullable String requested, String owner) {
		assertThat(CAROL.ownerOfNew(requested)).isEqualTo(owner);
	}

}
