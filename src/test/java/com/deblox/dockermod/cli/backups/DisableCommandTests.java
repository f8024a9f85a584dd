package com.deblox.dockermod.cli.backups;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import com.deblox.dockermod.cli.FakeNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests {@code dockermod backups disable} in a cluster that never had a setup. */
@EnabledOnOs(OS.LINUX)
class DisableCommandTests {

	@Test
	void clusterWithoutASetupLearnsThatItWantsNoBackups(@TempDir Path home) throws IOException {
		List<String> changes = new CopyOnWriteArrayList<>();
		try (FakeNode node = new FakeNode().on("/cluster/backups/nightly", (exchange) -> {
			if (exchange.getRequestMethod().equals("POST")) {
				changes.add(exchange.getRequestURI().getQuery());
			}
			FakeNode.answer(exchange, 200, "{\"cluster\": \"\"}");
		})) {
			BackupHost host = new BackupHost(home);
			host.env.put("DOCKERMOD_NODE", node.url());
			host.run(0, "backups disable --dry-run");
			assertThat(changes).isEmpty();
			assertThat(host.run(0, "backups disable")).contains("expects no nightly backup").doesNotContain("cron");
			assertThat(changes).containsExactly("expected=false");
		}
	}

}
