package com.deblox.dockermod.features.backups.restore;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link RestoreProgress}. */
class RestoreProgressTests {

	private static final NodeName HOME = new NodeName("home");

	private static final JsonNode LINE = JsonNodeFactory.instance.objectNode().put("line", "one");

	private static final JsonNode REPORT = JsonNodeFactory.instance.objectNode().put("started", true);

	private final CompletableFuture<JsonNode> seen = new CompletableFuture<>();

	@Test
	void lineArrivesBeforeTheRestoreEnds() throws InterruptedException {
		EngineResponse response = answer((progress) -> {
			progress.accept(LINE);
			this.seen.orTimeout(30, TimeUnit.SECONDS).join();
			return REPORT;
		});
		assertThat(RestoreProgress.read(response, this.seen::complete)).isEqualTo(REPORT);
		assertThat(this.seen).isCompletedWithValue(LINE);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void failureKeepsItsStatus(boolean hasBegun) {
		assertThatExceptionOfType(EngineException.class).isThrownBy(() -> RestoreProgress.read(answer((progress) -> {
			if (hasBegun) {
				progress.accept(LINE);
			}
			throw new EngineException(ErrorCode.BUSY, null, "later");
		}), this.seen::complete)).withMessage("later").matches((ex) -> ex.errorCode() == ErrorCode.BUSY);
	}

	@Test
	void linesWithoutAReportAreNoSuccess() {
		EngineResponse cut = EngineResponse.ndjson(HOME,
				new ByteArrayInputStream((LINE + "\n\n").getBytes(StandardCharsets.UTF_8)), () -> {
				});
		assertThatExceptionOfType(EngineException.class)
			.isThrownBy(() -> RestoreProgress.read(cut, this.seen::complete))
			.withMessageStartingWith("home was lost");
	}

	private static EngineResponse answer(Function<Consumer<JsonNode>, JsonNode> restore) throws InterruptedException {
		return RestoreProgress.answer(HOME,
				EngineRequest.of("POST", RestoreForwarder.PATH, RequestContext.ofNode(), Deadline.untilCallerLeaves()),
				restore);
	}

}
