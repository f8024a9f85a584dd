package com.deblox.dockermod.server.web;

import java.io.IOException;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.base.engine.ErrorCode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;

class ErrorWriterTests {

	@ParameterizedTest
	@CsvSource({ "NODE_LEFT, UNKNOWN_RESULT", "TIMEOUT, UNKNOWN_RESULT", "ENGINE_DOWN,", "NODE_LOST,", "CONFLICT," })
	void sendTellsWhetherTheRequestMayHaveRun(ErrorCode code, @Nullable String cause) throws IOException {
		MockHttpServletResponse response = new MockHttpServletResponse();
		ErrorWriter.send(response, new EngineException(code, null, "It has failed"));
		assertThat(response.getHeader(ErrorCause.HEADER)).isEqualTo(cause);
	}

}
