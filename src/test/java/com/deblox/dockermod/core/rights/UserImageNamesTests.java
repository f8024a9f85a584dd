package com.deblox.dockermod.core.rights;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Requests;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that owners never share a name, whatever they are called and whatever they write.
 */
class UserImageNamesTests {

	private static final List<String> OF_OWNERS = List.of("a", "A", "b", "dev", "groups", ".", "-", "_", "__", "@", "é",
			"0");

	private static final List<String> OF_NAMES = List.of("docker.io/", "index.docker.io/", "library/", "localhost/",
			"user.localhost/", "group.localhost/", "USER.localhost/", "reg.example/", "reg.example:443/", "alice/",
			"bob/", "dev/", "groups/", "../", "/", "web", "web", ":1", ":", "@sha256:ab", "sha256:", " ", "\n", "%2F",
			"-");

	private final UserImageNames names = new UserImageNames(
			new UsersProperties(List.of(), List.of(), List.of(), true, List.of("reg.example")));

	private final Random random = new Random(34);

	private String some(List<String> parts) {
		return this.random.ints(1 + this.random.nextInt(4), 0, parts.size())
			.mapToObj(parts::get)
			.collect(Collectors.joining());
	}

	@Slow
	@Test
	void twoOwnersNeverShareAPrefix() {
		List<String> owners = Stream
			.concat(Stream.of("groups", "dev"), Stream.generate(() -> some(OF_OWNERS)).limit(100))
			.filter((name) -> !name.startsWith(Caller.GROUP))
			.flatMap((name) -> Stream.of(name, UserImageNames.pathOf(name)))
			.flatMap((name) -> Stream.of(name, Caller.GROUP + name))
			.distinct()
			.toList();
		for (String owner : owners) {
			boolean isGroup = owner.startsWith(Caller.GROUP);
			Caller member = isGroup
					? new Caller("member", Caller.Role.USER, Set.of(owner.substring(1)), owner.substring(1), null)
					: Requests.ofUser(owner).caller();
			String pushed = "reg.example/" + (isGroup ? "groups/" : "") + UserImageNames.pathOf(owner) + "/dev/web";
			for (String name : List.of(this.names.ofNew("dev/web", member), this.names.ofNew(pushed, member))) {
				assertThat(owners).filteredOn((other) -> this.names.isOf(name, other)).containsExactly(owner);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "docker.io/", "index.docker.io/", "library/", "docker.io/library/" })
	void checkPushWhenANameAtDockerHubEndsLikeAnOwnOneRefuses(String hub) {
		Caller ada = Requests.ofUser("ada").caller();
		this.names.checkPush("reg.example/ada/b:1", ada);
		assertThatThrownBy(() -> this.names.checkPush(hub + "reg.example/ada/b:1", ada))
			.hasMessageContaining("You may not push");
	}

	@Test
	void ofNewWhenANameAtDockerHubEndsLikeAnOwnOneRefuses() {
		assertThatThrownBy(() -> this.names.ofNew("docker.io/reg.example/ada/b:1", Requests.ofUser("ada").caller()))
			.hasMessageContaining("You may not use the name");
	}

	@Slow
	@Test
	void noInputGivesANameOfOthers() {
		Caller alice = Requests.ofUser("alice", "dev").caller();
		String own = "(user\\.localhost/alice|group\\.localhost/dev|reg\\.example/(alice|groups/dev))/";
		int accepted = 0;
		for (int i = 0; i < 20_000; i++) {
			String name = some(OF_NAMES);
			for (String candidate : this.names.candidates(name, alice)) {
				assertThat(candidate).matches((found) -> UserImageNames.isOwn(found, alice)
						|| (found.equals(name) && !UserImageNames.isPrivate(name)));
			}
			try {
				String full = this.names.ofNew(name, alice);
				assertThat(full).as(name).matches(own + "[a-z0-9][a-z0-9._/-]*:\\w[\\w.-]*").doesNotContain("..", "//");
				assertThat(this.names.ofNew(full, alice)).isEqualTo(full);
				accepted++;
			}
			catch (EngineException ex) {
				assertThat(ex.errorCode()).isIn(ErrorCode.BAD_REQUEST, ErrorCode.FORBIDDEN);
			}
		}
		assertThat(accepted).isGreaterThan(500);
	}

}
