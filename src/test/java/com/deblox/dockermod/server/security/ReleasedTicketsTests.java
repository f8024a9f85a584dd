package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;
import org.springframework.security.core.context.SecurityContextHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;

/** A ticket takes a session of the web UI between a released node and today's. */
class ReleasedTicketsTests {

	private static final String ORIGIN = "https://node1.example";

	@AfterEach
	void forgetCaller() {
		SecurityContextHolder.clearContext();
	}

	@Test
	void ticketKeepsItsClaimsAndItsSession() throws IOException {
		SessionSeal seal = new SessionSeal(Released.SECRET);
		for (Sample sample : Released.samples("ticket")) {
			WebUiSessions sessions = mock();
			SessionTickets tickets = new SessionTickets(sessions, seal, new OwnOrigin(URI.create(ORIGIN)),
					Released.CLOCK);
			WebUiSession session = Objects.requireNonNull(seal.openSession(sample.text("session")));
			MockHttpServletRequest request = new MockHttpServletRequest();
			request.addHeader("Origin", ORIGIN);
			CurrentCaller.set(request, CurrentCaller.authentication(Caller.TOKEN, session));
			String today = tickets.issue(request);
			sample.pin("written", () -> today);
			sample.assertSimilar("claims", Objects.requireNonNull(seal.open("ticket", today)).toString(), "ticket");

			List<String> used = new ArrayList<>();
			MockHttpServletResponse response = new MockHttpServletResponse();
			tickets.redeem(request, response, sample.written(), used::add);
			verify(sessions).continueWithNewKey(request, response, session);
			assertThat(used).as(sample.origin()).containsExactly(sample.json().at("/claims/ticket").asString());
			sample.assertKept("cookie", SessionCredentials.cookieName(request));
		}
	}

}
