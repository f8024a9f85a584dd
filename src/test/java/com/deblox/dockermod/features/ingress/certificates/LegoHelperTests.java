package com.deblox.dockermod.features.ingress.certificates;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.features.ingress.settings.ImagePulls;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.store.DnsOrder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

class LegoHelperTests {

	@Test
	@EnabledOnOs(OS.LINUX)
	void scriptWhenLegoFailsPrintsItsErrorWithoutItsNotice(@TempDir Path folder) throws IOException {
		Files.writeString(folder.resolve("fake"), "echo make a backup; echo \"refused $TOKEN\" >&2; exit 1");
		IngressProperties properties = new IngressProperties("traefik", "lego", URI.create("https://ca.test"),
				Files.createFile(folder.resolve("own-ca.pem")), true, true);
		DnsOrder order = new DnsOrder(List.of("shop.test"), "exec", Map.of("TOKEN", "it's $x"), List.of(), 0, "key");
		String script = new LegoHelper(new NodeName("node1"), mock(), new ImagePulls(mock(), mock(), mock()),
				properties)
			.script(order, "", order.variables())
			.replace("/lego", "sh fake")
			.replace("/tmp", folder.toString());
		assertThat(ProgramRun.of(new ProcessBuilder("sh", "-c", script), "", Duration.ofMinutes(1)).text())
			.isEqualTo("1\nrefused it's $x\n");
	}

	@Test
	void failureWhenLegoMissesAFileSaysThatItReadsNone() {
		assertThat(LegoHelper.failure("1", """
				2027/01/04 23:00:14 Failed to read the file /root/token (defined by env var TOKEN_FILE)
				2027/01/04 23:00:14 [INFO] acme: Registering account
				2027/01/04 23:00:15 refused
				""", Map.of("TOKEN_FILE", "/root/token"))).hasMessageContainingAll(
				"(Failed to read the file [TOKEN_FILE]", "TOKEN_FILE) refused)",
				"cannot read your files, so replace TOKEN_FILE");
	}

}
