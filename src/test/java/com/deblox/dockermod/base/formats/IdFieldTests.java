package com.deblox.dockermod.base.formats;

import java.util.Map;

import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.Requests;
import com.deblox.dockermod.base.engine.StreamOptions;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class IdFieldTests {

	private static final String BEFORE = "a".repeat(IdField.LENGTH);

	private static final String AFTER = "b".repeat(IdField.LENGTH);

	@Test
	void replaceInWhenAListIsStreamedReplacesEachIdPieceByPiece() {
		String row = "{\"NetworkID\":\"" + BEFORE + "\"}";
		String list = "[" + (row + ",").repeat(5000) + "\"" + "x".repeat(100_000) + "\"," + row + "]\n";
		IdField field = new IdField("NetworkID");
		EngineResponse replaced = IdField.replaceIn(
				EngineResponse.of(new NodeName("a"), 200, Map.of(), Requests.bytes(list)),
				Requests.get("containers", "json").withStreaming(StreamOptions.ANSWER),
				(piece) -> field.replace(piece, 0, piece.length, (id) -> AFTER));
		assertThat(replaced.bodyInMemory()).isNull();
		assertThat(Requests.text(replaced).equals(list.replace(BEFORE, AFTER))).isTrue();
	}

}
