package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.util.Objects;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.FakeEngine;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.released.Released;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** A node can repair an update that a release has started, and knows its failed ones. */
class ReleasedUpdatesTests {

	@Test
	void failedUpdateKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("failed-update", FailedUpdate.class);
	}

	@Test
	void storedLoginKeepsItsFieldsAndKey() throws IOException {
		Released.assertRecord("registry-login", StoredLogins.Login.class);
	}

	@Test
	void labelOfTheNewContainerKeepsItsFormat() throws IOException {
		FakeEngine daemon = new FakeEngine("node1");
		daemon.answers(200, "{\"Id\":\"the-id\",\"Name\":\"/web.dockermod-old\"}");
		EngineClient client = new EngineClient(daemon, Requests.ORIGIN);
		Released.assertLabels("update-label",
				(spec) -> Objects.requireNonNull(ReplacesLabel.of(
						new ContainerDetails(
								JsonMapper.shared().createObjectNode().put("Name", "/web").set("Config", spec)),
						client)),
				ReplacesLabel::write);
	}

}
