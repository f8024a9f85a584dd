package com.deblox.dockermod.core.tokens;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import com.deblox.dockermod.base.storage.DurableFile;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class RevocationFileTests {

	private static final String REST = " 2026-01-01T00:00:00Z 2026-02-01T00:00:00Z user/alice/";

	@ParameterizedTest
	@ValueSource(strings = { "", "alice:2 2026-01-0", "alice:2 yesterday today user/alice/" })
	void readWhenOneLineIsDamagedKeepsTheLaterOnes(String damaged, @TempDir Path folder) throws IOException {
		Path file = Files.write(folder.resolve("revoked-tokens"), List.of("alice:1" + REST, damaged, "alice:3" + REST));
		assertThat(new RevocationFile(new DurableFile(file)).read()).extracting((revoked) -> revoked.token().id())
			.containsExactly("alice:1", "alice:3");
	}

}
