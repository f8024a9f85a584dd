package com.deblox.dockermod.features.names;

import java.io.IOException;

import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;

/**
 * The name server reads the table of an older node, during an upgrade and after a reboot.
 */
class ReleasedNameTableTests {

	@Test
	void tableKeepsItsLines() throws IOException {
		Released.assertFormat("name-table", (text) -> NameTableFormat.read(text.lines().toList()),
				(table) -> String.join("\n", NameTableFormat.write(table)));
	}

}
