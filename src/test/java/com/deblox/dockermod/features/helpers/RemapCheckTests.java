package com.deblox.dockermod.features.helpers;

import java.util.List;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.IdMapping;
import com.deblox.dockermod.base.engine.NodeName;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class RemapCheckTests {

	private static final RemapCheck PLAIN = new RemapCheck(new NodeName("a"), IdMapping.NONE);

	private static final RemapCheck REMAPPED = new RemapCheck(new NodeName("b"), new IdMapping(100_000, 100_000));

	private static final List<MovedFolder> FOLDERS = List.of(new MovedFolder("/srv/a", true),
			new MovedFolder("/srv/b", true));

	@Test
	void moveOfFoldersNeedsTheSameIds() {
		assertThatNoException().isThrownBy(() -> {
			REMAPPED.checkMove(new RemapCheck(new NodeName("c"), REMAPPED.ids()), List.of(), FOLDERS);
			REMAPPED.checkMove(PLAIN, List.of(), List.of());
		});
		assertThatThrownBy(() -> PLAIN.checkMove(REMAPPED, List.of(), FOLDERS))
			.hasMessageContainingAll("a and b differ in userns-remap", "(--leave /srv/a --leave /srv/b)");
	}

	@Test
	void backupAndRestoreOfFoldersNeedAPlainHost() {
		assertThatNoException().isThrownBy(() -> {
			PLAIN.checkBackup(List.of(), FOLDERS);
			PLAIN.checkRestore(List.of("/srv/a"));
			REMAPPED.checkRestore(List.of());
		});
		assertThatThrownBy(() -> REMAPPED.checkBackup(List.of(), FOLDERS)).hasMessageContaining("--leave /srv/a");
		assertThatThrownBy(() -> REMAPPED.checkRestore(List.of("/srv/a"))).hasMessageContaining("--leave /srv/a");
	}

	@Test
	void containerOutsideTheUserNamespaceNeedsPlainHosts() {
		List<ContainerDetails> containers = List.of(new ContainerDetails(
				JsonMapper.shared().readTree("{\"Name\": \"/vpn\", \"HostConfig\": {\"UsernsMode\": \"host\"}}")));
		String reason = "vpn has --userns host, and b uses userns-remap";
		assertThatNoException().isThrownBy(() -> PLAIN.checkMove(PLAIN, containers, FOLDERS));
		assertThatThrownBy(() -> PLAIN.checkMove(REMAPPED, containers, List.of())).hasMessageContaining(reason);
		assertThatThrownBy(() -> REMAPPED.checkMove(PLAIN, containers, List.of())).hasMessageContaining(reason);
		assertThatThrownBy(() -> REMAPPED.checkBackup(containers, List.of())).hasMessageContaining(reason);
	}

}
