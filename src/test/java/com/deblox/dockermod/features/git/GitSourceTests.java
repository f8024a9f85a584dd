package com.deblox.dockermod.features.git;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.core.projects.ProjectId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link GitSource} and {@link GitAddress}. */
class GitSourceTests {

	private static GitSource read(String field, String value) {
		return GitSource.read(new ProjectId("shop", "", "a"),
				JsonNodeFactory.instance.objectNode().put("url", "git@host:shop").put(field, value), Caller.TOKEN);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			git@git.example.com:team/shop.git     | true  | git.example.com | 22
			ssh://git@[fd00::1]:2222/~ann/shop    | true  | fd00::1         | 2222
			git@ssh.dev.azure.com:v3/o/A%20B/shop | true  | ssh.dev.azure.com | 22
			https://ann@git.example.com/team/shop | false | git.example.com | 443
			""")
	void parseFindsTheServer(String url, boolean isSsh, String host, int port) {
		assertThat(GitAddress.parse(url)).isEqualTo(new GitAddress(isSsh, host, port));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			url    | http://host/shop
			url    | git://host/shop
			url    | file:///etc
			url    | /etc
			url    | ext::sh
			url    | git@-host:shop
			url    | git@host:-shop
			url    | ssh://host/shop
			url    | ssh://git@host:70000/shop
			url    | git@host://shop
			url    | https://ann:hunter2@host/shop
			branch | -main
			branch | release/*
			path   | ../other
			path   | /etc
			files  | no-list
			token  | hunter2
			""")
	void readRefusesWithoutShowingAPassword(String field, String value) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> read(field, value))
			.withMessageNotContaining("hunter2");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			https://github.com/team/shop                  | /tree/main/app
			https://github.com/team/shop                  | ?tab=readme
			https://gitlab.com/team/group/shop            | /-/tree/main?ref_type=heads
			https://bitbucket.org/team/shop               | /src/main/
			https://git.example.com:3000/team/shop        | /src/branch/main
			https://dev.azure.com/org/My%20Team/_git/shop | ?path=/app&version=GBmain
			""")
	void readNamesTheRepositoryOfAPage(String repository, String page) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> read("url", repository + page))
			.withMessageContaining("connect " + repository + ",");
		assertThat(read("url", repository).url()).isEqualTo(repository);
		assertThat(read("url", repository + "/").url()).startsWith(repository);
	}

	@Test
	void readCleansThePath() {
		assertThat(read("path", "./services//shop/").path()).isEqualTo("services/shop");
		assertThat(read("path", "./").path()).isEqualTo(".");
	}

}
