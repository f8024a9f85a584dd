package com.deblox.dockermod.features.oidc;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.core.tokens.SignInTokens;
import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.SessionSeal;
import com.deblox.dockermod.server.security.SignedToken;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import org.junit.jupiter.api.Test;
import org.mockito.Answers;
import org.springframework.mock.web.MockHttpServletRequest;
import tools.jackson.databind.json.JsonMapper;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.atLeastOnce;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

/**
 * A sign-in that started at a node of a released version continues at this version, and
 * the reverse.
 */
class ReleasedSignInsTests {

	private static final URI PROVIDER = URI.create("https://provider.example");

	private final MockHttpServletRequest request = new MockHttpServletRequest();

	/** The forms that the provider has got, as JSON. */
	private final List<String> forms = new ArrayList<>();

	private final SignedToken token = new SignedToken("ann" + SignedToken.SIGN_IN + "0123abcd", new Caller("ann"),
			Released.CLOCK.instant(), Released.CLOCK.instant().plusSeconds(90));

	private final PersonResolver people = mock();

	private final SignInTokens tokens = mock();

	private final SessionSeal seal = SignInSteps.seal();

	private final SignIns signIns;

	ReleasedSignInsTests() {
		OidcProperties settings = ClaimsMapperTests.settings(PROVIDER.toString(), "users", "*", "token-life", "1h");
		ProviderHttp http = mock();
		when(http.send(any(), any())).then((call) -> {
			this.forms.add(JsonMapper.shared()
				.writeValueAsString(SignInSteps.fields(call.<HTTPRequest>getArgument(0).getBody())));
			HTTPResponse response = new HTTPResponse(HTTPResponse.SC_OK);
			response.setBody("""
					{"access_token": "the-access-token", "token_type": "Bearer", "refresh_token": "the-refresh-token",
					"device_code": "the-device-code", "user_code": "ABCD", "expires_in": 60,
					"verification_uri": "https://provider.example"}""");
			return response;
		});
		MetadataCache metadata = new MetadataCache(() -> new ProviderMetadata(PROVIDER, PROVIDER, PROVIDER, PROVIDER,
				null, List.of(), false, true, new JWKSet()), Released.CLOCK);
		ProviderClient provider = new ProviderClient(settings, metadata, http, Duration.ofMinutes(1));
		when(this.people.person(any(), any())).thenReturn(this.token.caller());
		when(this.tokens.issue(any(), any(), any())).thenReturn(new IssuedTokens.Issued("the-token", this.token));
		this.signIns = new SignIns(settings, provider, this.people, this.tokens, this.seal,
				mock(Observations.class, Answers.RETURNS_MOCKS), Released.CLOCK);
	}

	@Test
	void flowInABrowserKeepsItsClaims() throws IOException {
		for (Sample sample : Released.samples("oidc-browser")) {
			String today = this.signIns.beginInBrowser("https://node1.example/signed-in", true).flow();
			sample.pin("written", () -> today);
			sample.assertSimilar("claims", claims("sign-in", today), "state", "nonce", "code_verifier");

			this.signIns.finishInBrowser(this.request, List.of(sample.written()),
					sample.json().at("/claims/state").asString(), "the-code");
			sample.assertKept("form", this.forms.getLast());
			verify(this.people).person(any(), eq(sample.json().at("/claims/nonce").asString()));
		}
	}

	@Test
	void flowOnADeviceKeepsItsClaims() throws IOException {
		for (Sample sample : Released.samples("oidc-device")) {
			String today = beginOnDevice();
			sample.pin("written", () -> today);
			sample.assertSimilar("claims", claims("device", today), "code_verifier");

			this.signIns.pollDevice(this.request, sample.written());
			sample.assertKept("form", this.forms.getLast());
		}
	}

	@Test
	void renewalKeepsItsClaimsAndStaysRevocable() throws IOException {
		for (Sample sample : Released.samples("oidc-renewal")) {
			SignIns.Poll poll = this.signIns.pollDevice(this.request, beginOnDevice());
			String today = Objects.requireNonNull(poll.signedIn()).renewal();
			sample.pin("written", () -> today);
			sample.assertKept("claims", claims("renewal", today));

			this.signIns.renew(this.request, sample.written());
			sample.assertKept("form", this.forms.getLast());
			verify(this.tokens, atLeastOnce()).isRevoked("ann", this.token.issued());
			verify(this.tokens, atLeastOnce()).issue(this.token.caller(), Duration.ofHours(1), this.token.id());
		}
	}

	@Test
	void personKeepsTheNameThatOwnsTheirObjects() throws IOException {
		Released.assertDerived("person", PersonName::of);
	}

	private String beginOnDevice() {
		return Objects.requireNonNull(this.signIns.beginOnDevice()).flow();
	}

	private String claims(String use, String sealed) {
		return Objects.requireNonNull(this.seal.open(use, sealed), use).toString();
	}

}
