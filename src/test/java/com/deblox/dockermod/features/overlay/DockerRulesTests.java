package com.deblox.dockermod.features.overlay;

import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.storage.DurableFile;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class DockerRulesTests {

	private static final String NAT = """
			*nat
			:DOCKER - [0:0]
			-A PREROUTING -m addrtype --dst-type LOCAL -j DOCKER
			-A POSTROUTING -s 172.17.0.0/16 ! -o docker0 -j MASQUERADE
			COMMIT
			""";

	private static final String FILTER_OF_26 = """
			*filter
			-A FORWARD -j DOCKER-USER
			-A FORWARD -o docker0 -j DOCKER
			-A FORWARD -i docker0 ! -o docker0 -j ACCEPT
			COMMIT
			""";

	private static final String FILTER_OF_28 = """
			*filter
			-A FORWARD -j DOCKER-FORWARD
			-A DOCKER-FORWARD -i docker0 -j ACCEPT
			COMMIT
			""";

	private static final String WHOLE = NAT + FILTER_OF_28;

	@TempDir
	private Path folder;

	private @Nullable String saved = WHOLE;

	@ParameterizedTest
	@ValueSource(strings = { WHOLE, NAT + FILTER_OF_26, "", "*filter\n-A FORWARD -j DOCKER-USER\n",
			"table ip docker-bridges\n" })
	void rulesAreNotLostIfTheyAreWholeOrTheDaemonWritesNone(String saved) {
		this.saved = saved;
		assertThat(rules("boot").areLost()).isFalse();
	}

	@Slow
	@Test
	void rulesAreLostIfAPartIsLeftOrOnlyANewNetworkHasThem() {
		for (String left : List.of(NAT, FILTER_OF_28, NAT + FILTER_OF_26.replace("docker0", "br-0123456789ab"))) {
			this.saved = left;
			assertThat(rules(left.hashCode() + "").areLost()).as(left).isTrue();
		}
	}

	@Test
	void emptyRulesetCountsOverARestartOfTheNodeButNotOfTheHostOrTheDaemon() {
		assertThat(rules("boot").areLost()).isFalse();
		this.saved = "";
		assertThat(rules("next boot").areLost()).isFalse();
		DockerRules rules = rules("boot");
		rules.subscribed();
		assertThat(rules.areLost()).isTrue();
		rules.broken("It restarts.");
		assertThat(rules.areLost()).isFalse();
		rules.subscribed();
		assertThat(rules.areLost()).isFalse();
	}

	private DockerRules rules(String boot) {
		return new DockerRules(() -> this.saved, new DurableFile(this.folder.resolve("seen")), boot);
	}

}
