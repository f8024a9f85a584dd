package com.deblox.dockermod.features.backups.save;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.docker.TarHeaders;
import com.deblox.dockermod.features.backups.databases.DumpPlan;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.junit.jupiter.api.Test;
import org.mockito.MockedConstruction;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockConstruction;
import static org.mockito.Mockito.when;

/** Tests for {@link DumpFiles}. */
class DumpFilesTests {

	@Test
	void dumpAndItsSettingsBecomeNumberedPieces() throws IOException {
		assertThat(names(1_500_000, 10)).containsExactly("dumps/db/000000001", "dumps/db/000000002",
				"dumps/_db/000000001");
	}

	@Test
	void onlyTheSettingsMayBeEmpty() throws IOException {
		assertThat(names(1, 0)).containsExactly("dumps/db/000000001");
		assertThat(names(0, 10)).singleElement().asString().contains("has printed nothing");
	}

	private static List<String> names(int... sizes) throws IOException {
		SecretStore secrets = mock();
		when(secrets.concealer(any(), any())).thenReturn((text) -> text);
		BackupPlan plan = mock();
		when(plan.dumps()).thenReturn(
				List.of(new DumpPlan(new ContainerDetails(JsonNodeFactory.instance.objectNode().put("Name", "/db")),
						"dump", List.of(), "volumes/v", new SavedDump("db", "load", List.of(), List.of(), "/d"))));
		List<String> names = new ArrayList<>();
		try (MockedConstruction<HelperCommand> _ = mockConstruction(HelperCommand.class, (command, context) -> {
			InputStream output = new ByteArrayInputStream(new byte[sizes[context.getCount() - 1]]);
			when(command.within(any())).thenReturn(command);
			when(command.readNBytes(anyInt())).thenAnswer((call) -> output.readNBytes(call.getArgument(0)));
		})) {
			DumpFiles files = new DumpFiles(plan, new HelperContainer(mock(RETURNS_DEEP_STUBS), "helper"), "work",
					mock(), secrets);
			for (byte[] piece = files.next(files::close); piece != null; piece = files.next(files::close)) {
				names.add(TarHeaders.parse(piece).getName());
			}
			names.addAll(files.failures().values());
		}
		return names;
	}

}
