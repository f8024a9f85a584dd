package com.deblox.dockermod.core.streams;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

import jakarta.websocket.Session;
import org.apache.tomcat.websocket.Constants;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.web.socket.CloseStatus;
import org.springframework.web.socket.adapter.NativeWebSocketSession;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.CALLS_REAL_METHODS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.withSettings;

class ClientSocketTests {

	private final Map<String, Object> properties = new HashMap<>();

	private final NativeWebSocketSession session = mock();

	private final ClientSocket socket = mock(withSettings().useConstructor().defaultAnswer(CALLS_REAL_METHODS));

	@BeforeEach
	void open() {
		Session tomcat = mock();
		given(tomcat.getUserProperties()).willReturn(this.properties);
		given(this.session.getNativeSession(Session.class)).willReturn(tomcat);
		this.socket.afterConnectionEstablished(this.session);
	}

	@AfterEach
	void finish() {
		this.socket.finish();
	}

	@Test
	void openLetsTheStatusOfAFailureWaitForAnEarlierMessage() {
		assertThat(this.properties).containsEntry(Constants.ABNORMAL_SESSION_CLOSE_SEND_TIMEOUT_PROPERTY, 1000L);
	}

	@Test
	void closeWhenASenderClosesMeanwhileSendsOnlyTheFirstStatus() throws IOException {
		willAnswer((call) -> {
			this.socket.close(CloseStatus.SESSION_NOT_RELIABLE);
			return null;
		}).given(this.session).close(CloseStatus.BAD_DATA);
		this.socket.close(CloseStatus.BAD_DATA);
		verify(this.session).close(any());
	}

}
