package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.storage.ClusterState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The cluster's secret and its shared tokens in the backup of the cluster. A node cannot
 * write its settings, so the command does that before the first new node starts.
 */
record SavedCredentials(SecurityProperties properties) implements ClusterState {

	@Override
	public String name() {
		return "credentials";
	}

	@Override
	public JsonNode save() {
		return JsonMapper.shared()
			.valueToTree(Map.of("secrets", secrets(), "tokens",
					Tokens.read(SecurityProperties.TOKEN_FILE, this.properties.tokenFile(), this.properties.token())));
	}

	private List<String> secrets() {
		Path file = this.properties.secretFile();
		try {
			return (file != null) ? SecretFile.lines(file)
					: Optional.ofNullable(this.properties.secret()).map(String::strip).stream().toList();
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					SecurityProperties.SECRET_FILE + " is " + file + ", " + ex.getMessage() + ": repair that file", ex);
		}
	}

	@Override
	public void check(JsonNode saved) {
		List<String> former = saved.path("secrets").valueStream().map((secret) -> secret.asString("")).toList();
		if (!former.isEmpty() && Collections.disjoint(former, secrets())) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"Nothing was restored, because this node lacks the secret of the backup, on which people's tokens depend. "
							+ "Run 'dockermod cluster restore' with --interface, on a host that is in no cluster");
		}
	}

	@Override
	public void restore(JsonNode saved, Consumer<String> lacks) {
		// the check has found the secret, and the shared tokens may have changed on
		// purpose
	}

}
