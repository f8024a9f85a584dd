package com.deblox.dockermod.features.oidc;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for {@link ClaimsMapper} and {@link PersonName}.
 */
class ClaimsMapperTests {

	private static final String LDAP = "cn=Dev Team,ou=groups";

	private final ClaimsMapper mapper = mapper("admins", "ops", "users[0]", LDAP, "users[1]", "qa", "viewers", "*",
			"groups.dev", LDAP, "groups.qa", "qa", "groups.all", "*", "default-groups", "qa,dev");

	@Test
	void ofGivesTheHighestRole() {
		assertThat(this.mapper.of(claims("qa", "ops"))).isEqualTo(new Caller("ann@oidc"));
		assertThat(this.mapper.of(claims("qa")).role()).isEqualTo(Caller.Role.USER);
		assertThat(this.mapper.of(claims("OPS", "ops/interns", "dev")))
			.isEqualTo(new Caller("ann@oidc", Caller.Role.VIEWER, Set.of()));
	}

	@Test
	void ofGivesTheFirstDefaultGroupThatHasThePerson() {
		assertThat(this.mapper.of(claims(LDAP)).toText()).isEqualTo("user/ann@oidc/all,dev/dev");
		assertThat(this.mapper.of(claims(LDAP, "qa")).toText()).isEqualTo("user/ann@oidc/all,dev,qa/qa");
	}

	@Test
	void ofReadsNestedClaimsAndSingleGroups() {
		assertThat(mapper("admins", "ops", "groups-claim", "realm_access.roles")
			.of(Map.of("preferred_username", "ann", "realm_access", Map.of("roles", List.of("ops"))))
			.isAdmin()).isTrue();
		assertThat(mapper("admins", "ops", "groups-claim", "https://example.com/groups")
			.of(Map.of("preferred_username", "ann", "https://example.com/groups", "ops"))
			.isAdmin()).isTrue();
	}

	@Test
	void ofReadsTheKeysOfAnObjectBelowANameWithDots() {
		ClaimsMapper nested = mapper("admins", "ops", "users", "qa", "groups-claim", "access.my.app.roles");
		Map<String, Object> access = Map.of("my.app", Map.of("roles", Map.of("ops", false, "qa", true)));
		assertThat(nested.of(Map.of("preferred_username", "ann", "access", access)).role()).isEqualTo(Caller.Role.USER);
	}

	@Test
	void ofPrefersTheTokenToUserInfo() {
		assertThat(this.mapper.of(claims("qa"), Map.of("preferred_username", "bob", "groups", "ops")).toText())
			.isEqualTo("user/ann@oidc/all,qa/qa");
	}

	@Test
	void ofUsesTheFallbackOnlyForABearerTokenWithoutAName() {
		ClaimsMapper two = mapper("users", "*", "fallback-name-claim", "sub");
		assertThat(two.of(Map.of("sub", "17")).name()).isEqualTo("17@oidc");
		assertThat(two.of(Map.of("sub", "17", "preferred_username", "ann")).name()).isEqualTo("ann@oidc");
		assertThatThrownBy(() -> two.of(Map.of("sub", "17"), Map.of("sub", "17"))).hasMessageContaining("has no name");
	}

	@Test
	void ofWhenOnlyUserInfoCallsTheAddressUnverifiedRefusesIt() {
		assertThatThrownBy(() -> mapper("users", "*", "name-claim", "email").of(Map.of("email", "ann@example.com"),
				Map.of("email_verified", false)))
			.hasMessageContaining("has not verified");
	}

	@Test
	void groupsWhenNoSettingNamesOneAreNotMissed() {
		Map<String, Object> overage = Map.of("preferred_username", "ann", "hasgroups", true);
		assertThat(mapper("users", "*").lacksClaim(Map.of("preferred_username", "ann"))).isFalse();
		assertThat(mapper("users", "*").of(overage).role()).isEqualTo(Caller.Role.USER);
		assertThatThrownBy(() -> this.mapper.of(overage)).hasMessageContaining("is in too many groups");
	}

	@Test
	void ofWhenAClaimIsMissingNamesIt() {
		assertThatThrownBy(() -> mapper("users", "qa").of(Map.of("preferred_username", "ann")))
			.hasMessageContaining("has no claim \"groups\": ask an administrator for access");
		assertThatThrownBy(() -> this.mapper.of(Map.of("sub", "ann")))
			.hasMessageContaining("no name in the claim \"preferred_username\"");
	}

	@Test
	void ofWhenTheAddressIsNotVerifiedRefuses() {
		ClaimsMapper byMail = mapper("users", "*", "name-claim", "email");
		assertThat(byMail.of(Map.of("email", "ann@example.com", "email_verified", true)).name())
			.isEqualTo("ann@example.com");
		assertThatThrownBy(() -> byMail.of(Map.of("email", "ann@example.com", "email_verified", false)))
			.hasMessageStartingWith("The provider has not verified the address ann@example.com");
	}

	@Test
	void ofWhenTheGroupsAreTooManyForATokenRefuses() {
		Stream<String> groups = IntStream.range(0, 21).boxed().flatMap((i) -> Stream.of("groups.g" + i, "qa"));
		ClaimsMapper many = mapper(Stream.concat(Stream.of("users", "qa"), groups).toArray(String[]::new));
		assertThatThrownBy(() -> many.of(claims("qa"))).hasMessageStartingWith("ann@oidc is in 21 groups");
	}

	@Test
	void settingsWhenAGroupIsNoNameOfTheClusterAreRefused() {
		assertThatThrownBy(() -> mapper("users", "qa", "groups.[a/b]", "qa")).rootCause()
			.hasMessageStartingWith("dockermod.oidc.groups has 'a/b: qa'");
	}

	/** Labels hold these names. */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			alice@example.com | alice@example.com
			alice | alice@oidc
			token | token@oidc
			alice@oidc | alice_oidc@3fa68e4b7108d11b3439c8f6.oidc
			@dev | x_dev@254dc44bef66a00679e09a6b.oidc
			CORP\\Jörg Müller | CORP_J_rg_M_ller@b2dea8e4fc7a50a806a69c40.oidc
			""")
	void namesNeverChange(String foreign, String name) {
		assertThat(PersonName.of(foreign)).isEqualTo(name);
	}

	@Slow
	@Test
	void namesAreDistinctAndTravelUnchanged() {
		Random random = new Random(33);
		List<String> parts = List.of("a", "A", "node", "user", "oidc", "@", "@oidc", ".", "/", ",", ":", " ", "~", "\n",
				"ö", "_", "?", "\uD83D", "\uDE00", "x".repeat(29));
		Map<String, String> seen = new HashMap<>();
		for (int i = 0; i < 10_000; i++) {
			String drawn = random.ints(1 + random.nextInt(5), 0, parts.size())
				.mapToObj(parts::get)
				.collect(Collectors.joining());
			// somebody can choose the result of another name as the own one
			for (String foreign : List.of(drawn, PersonName.of(drawn))) {
				String name = PersonName.of(foreign);
				assertThat(seen.computeIfAbsent(name, (key) -> foreign)).as(name).isEqualTo(foreign);
				assertThat(name).matches("[A-Za-z0-9][A-Za-z0-9._+-]*@[A-Za-z0-9.-]+").hasSizeLessThan(64);
				for (Caller caller : List.of(new Caller(name),
						new Caller(name, Caller.Role.USER, Set.of("dev"), "dev", null))) {
					assertThat(Caller.parse(caller.toText())).isEqualTo(caller);
				}
			}
		}
	}

	private static Map<String, Object> claims(String... groups) {
		return Map.of("preferred_username", "ann", "groups", List.of(groups));
	}

	private static ClaimsMapper mapper(String... settings) {
		return new ClaimsMapper(settings("https://login.invalid", settings));
	}

	static OidcProperties settings(String issuer, String... pairs) {
		Map<String, String> values = new HashMap<>(
				Map.of("oidc.issuer", issuer, "oidc.client-id", TestProvider.CLIENT));
		for (int i = 0; i < pairs.length; i += 2) {
			values.put("oidc." + pairs[i], pairs[i + 1]);
		}
		return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("oidc", OidcProperties.class);
	}

}
