package com.deblox.dockermod.released;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import com.deblox.dockermod.DockerModApplication;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.Operation;
import com.deblox.dockermod.base.engine.Operations;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.core.events.EventKind;
import org.junit.jupiter.api.Test;

/** Each name that a release offered to users or to other nodes still exists. */
class ReleasedNamesTests {

	@Test
	void settingsExist() throws IOException {
		Released.assertListed("settings", Inventory.settings());
	}

	@Test
	void parametersAndFieldsOfTheApiExist() throws IOException {
		Released.assertListed("api", Inventory.api());
	}

	@Test
	void operationsOfDockerAndBetweenNodesExist() throws IOException {
		Released.assertListed("operations",
				Operations.all()
					.stream()
					.filter((operation) -> !operation.rule().equals("refused"))
					.map(Operation::name));
	}

	@Test
	void eventsExist() throws IOException {
		Released.assertListed("events", Stream.of(EventKind.values()).map(EventKind::label));
	}

	@Test
	void kindsOfObjectionsExist() throws IOException {
		Released.assertListed("objections", FindingKind.objections().map(FindingKind::label));
	}

	@Test
	void errorCodesBetweenNodesExist() throws IOException {
		Released.assertListed("error-codes", Stream.of(ErrorCode.values()).map(ErrorCode::name));
	}

	@Test
	void labelsHeadersAndPrefixesAreInTheCode() throws Exception {
		Released.assertListed("constants", Inventory.constants(classes()),
				(text) -> text.matches("X-DockerMod(-\\w+)+"));
	}

	@Test
	void settingsKeepTheirDefaults() throws Exception {
		Released.assertListed("defaults", Inventory.defaults(classes()), (setting) -> setting.startsWith("dockermod."));
	}

	private static Path classes() throws Exception {
		return Path.of(DockerModApplication.class.getProtectionDomain().getCodeSource().getLocation().toURI());
	}

}
