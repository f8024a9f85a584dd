package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.cli.CommandResult;
import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Files with tokens, as people save them.
 */
class TokenFilesTests {

	private static final String TOKEN = "eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0." + "x".repeat(43);

	private final FakeNode node = new FakeNode().json("/cluster/tokens", "{\"tokens\": []}");

	@TempDir
	private Path folder;

	@AfterEach
	void close() {
		this.node.close();
	}

	private CommandResult run(byte[] content) throws IOException {
		return CommandResult.at(this.node, "token", "list", "--token-file",
				Files.write(this.folder.resolve("token"), content).toString());
	}

	@Slow(sample = 1)
	@ParameterizedTest
	@ValueSource(strings = { "UTF-8", "UTF-16LE", "UTF-16BE" })
	void tokenIsFoundInEveryForm(String charset) throws IOException {
		for (String form : List.of("%s", "\ufeff%s\r\n", "\ufeff# alice\r\n\r\n \"%s\" \r\n", "'%s'\r", "Bearer %s\n",
				"\"Authorization: Bearer %s\"", "export DOCKERMOD_TOKEN='%s'", "\u00a0\u201c%s\u201d\u200b",
				"This token of alice is valid\n%s\n")) {
			byte[] content = ((charset.equals("UTF-8") ? "" : "\ufeff") + form.replace("%s", TOKEN))
				.getBytes(Charset.forName(charset));
			assertThat(run(content).err()).as(form).isEmpty();
			assertThat(this.node.headers.getLast()).as(form).containsEntry("Authorization", List.of("Bearer " + TOKEN));
		}
	}

	@Test
	void fileWhenTokenIsDamagedNamesCause() throws IOException {
		Map<String, String> causes = Map.of(TOKEN.substring(0, 50) + "\n" + TOKEN.substring(50), "is cut off, wrapped",
				"token: " + TOKEN, "other text before its token", "\ufeff\r\n", "which is empty", "# only this",
				"which contains no token", "ab\u001bc", "a control character", "x".repeat(2_000_000),
				"larger than 1 MB", "a\0b\0", "which is not UTF-8 text");
		for (Map.Entry<String, String> each : causes.entrySet()) {
			CommandResult result = run(each.getKey().getBytes(StandardCharsets.UTF_8));
			assertThat(result.status()).isEqualTo(2);
			assertThat(result.err()).contains(each.getValue()).doesNotContain("eyJ");
		}
		assertThat(this.node.requests).isEmpty();
	}

}
