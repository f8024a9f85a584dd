package com.deblox.dockermod.core.tokens;

import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.storage.ClusterState;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * The records of tokens in the backup of the cluster, as lines of a
 * {@link RevocationFile}.
 */
record SavedTokens(IssuedTokens tokens) implements ClusterState {

	@Override
	public String name() {
		return "tokens";
	}

	@Override
	public JsonNode save() {
		ArrayNode saved = JsonNodeFactory.instance.arrayNode();
		this.tokens.known()
			.forEach((record) -> saved.addObject()
				.put("token", RevocationFile.line(record))
				.put("revoked", record.revoked()));
		return saved;
	}

	@Override
	public void restore(JsonNode saved, Consumer<String> lacks) {
		List<TokenRecord> records = new ArrayList<>();
		for (JsonNode one : saved) {
			try {
				records.add(new TokenRecord(RevocationFile.parse(one.path("token").asString("")).token(),
						one.path("revoked").asBoolean(true)));
			}
			catch (DateTimeException | IllegalArgumentException | IndexOutOfBoundsException ex) {
				lacks.accept("This node cannot read the record " + one + ": install the version that made the backup");
			}
		}
		this.tokens.merge(records);
	}

}
