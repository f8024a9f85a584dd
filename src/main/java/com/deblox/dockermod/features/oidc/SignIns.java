package com.deblox.dockermod.features.oidc;

import java.net.URI;
import java.net.URISyntaxException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.core.tokens.SignInTokens;
import com.deblox.dockermod.server.observability.EntryPoint;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.observability.RequestObservation;
import com.deblox.dockermod.server.security.CurrentCaller;
import com.deblox.dockermod.server.security.SessionSeal;
import com.deblox.dockermod.server.security.SignInException;
import com.deblox.dockermod.server.security.SignedToken;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.RequestIds;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

/**
 * Leads people through a sign-in with the provider, which ends with an ordinary signed
 * token of the cluster. No node stores a sign-in: the browser or the command keeps it
 * sealed, so that any node can take the next step. A step that fails throws a
 * {@link SignInException}. Thread-safe.
 */
public final class SignIns {

	/** The time that a person has at the provider. */
	static final Duration TIME = Duration.ofMinutes(15);

	/** Shorter than the time for which the revocation of a name is remembered. */
	private static final Duration UNUSED_RENEWAL = Duration.ofDays(30);

	private static final String BROWSER = "sign-in";

	private static final String DEVICE = "device";

	private static final String RENEWAL = "renewal";

	private static final String REFRESH_TOKEN = "refresh_token";

	private static final String REDIRECT = "redirect_uri";

	private static final String STATE = "state";

	private static final String NONCE = "nonce";

	private static final String VERIFIER = "code_verifier";

	private static final String DEVICE_CODE = "device_code";

	private final OidcProperties settings;

	private final ProviderClient provider;

	private final PersonResolver people;

	private final SignInTokens tokens;

	private final SessionSeal seal;

	private final Observations observations;

	private final Clock clock;

	SignIns(OidcProperties settings, ProviderClient provider, PersonResolver people, SignInTokens tokens,
			SessionSeal seal, Observations observations, Clock clock) {
		this.settings = settings;
		this.provider = provider;
		this.people = people;
		this.tokens = tokens;
		this.seal = seal;
		this.observations = observations;
		this.clock = clock;
	}

	/**
	 * Returns its argument, which is {@code null} on a node without a provider.
	 * @throws EngineException if the node has no provider
	 */
	static SignIns require(@Nullable SignIns signIns) {
		if (signIns == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null, "This node knows no provider for a sign-in: ask an "
					+ "administrator for a token, or to set " + OidcProperties.ISSUER);
		}
		return signIns;
	}

	/**
	 * Returns the provider's host name, which is shown to users.
	 */
	public String providerName() {
		return URI.create(this.settings.requiredIssuer()).getHost();
	}

	/**
	 * Starts the authorization code flow with PKCE.
	 * @param redirect the address to which the provider sends the browser back
	 * @param isRenewable whether the sign-in asks for a refresh token
	 */
	InBrowser beginInBrowser(String redirect, boolean isRenewable) {
		State state = new State();
		Nonce nonce = new Nonce();
		CodeVerifier verifier = new CodeVerifier();
		URI address = this.provider.authorization(uri(redirect), isRenewable, state, nonce, verifier);
		return new InBrowser(address.toString(), state.getValue(), seal(BROWSER, Map.of(STATE, state.getValue(), NONCE,
				nonce.getValue(), VERIFIER, verifier.getValue(), REDIRECT, redirect), TIME));
	}

	/** The web UI's address comes from a header, and Nimbus throws at an odd one. */
	private static URI uri(String redirect) {
		try {
			URI address = new URI(redirect);
			if (redirect.matches("https?://[^?#]+")) {
				return address;
			}
		}
		catch (URISyntaxException ex) {
			// refused below
		}
		throw SignInException.unproven("The provider cannot send a browser back to " + BadRequests.shown(redirect)
				+ ": open this node at another address");
	}

	/**
	 * Finishes the authorization code flow, with the state and the code that the provider
	 * sent back.
	 * @param request the request, for the audit log
	 * @param flows the sealed sign-ins that the client has
	 */
	SignedIn finishInBrowser(HttpServletRequest request, List<String> flows, String state, String code) {
		JWTClaimsSet flow = flows.stream()
			.flatMap((sealed) -> Stream.ofNullable(open(BROWSER, sealed)))
			.filter((each) -> text(each, STATE).equals(state))
			.findFirst()
			.orElseThrow(SignIns::over);
		if (code.isBlank()) {
			throw SignInException.unproven("The provider sent no code" + MatchedPhrases.SIGN_IN_AGAIN);
		}
		OIDCTokens granted = this.provider.redeem(code, uri(text(flow, REDIRECT)),
				new CodeVerifier(text(flow, VERIFIER)));
		return admit(request, this.people.person(granted, text(flow, NONCE)), refreshToken(granted, ""), null);
	}

	/** Returns {@code null} if the person must use a browser instead. */
	@Nullable OnDevice beginOnDevice() {
		CodeVerifier verifier = new CodeVerifier();
		DeviceAuthorizationSuccessResponse begun = this.provider.beginOnDevice(verifier);
		if (begun == null) {
			return null;
		}
		URI address = Objects.requireNonNullElse(begun.getVerificationURIComplete(), begun.getVerificationURI());
		return new OnDevice(address.toString(), begun.getUserCode().getValue(),
				Math.clamp(begun.getInterval(), 0, Integer.MAX_VALUE), seal(DEVICE,
						Map.of(DEVICE_CODE, begun.getDeviceCode().getValue(), VERIFIER, verifier.getValue()), TIME));
	}

	Poll pollDevice(HttpServletRequest request, String sealed) {
		JWTClaimsSet flow = open(DEVICE, sealed);
		if (flow == null) {
			throw over();
		}
		ProviderClient.Polled polled = this.provider.poll(text(flow, DEVICE_CODE), text(flow, VERIFIER));
		OIDCTokens granted = polled.tokens();
		return (granted == null) ? new Poll(null, polled.isTooFast())
				: new Poll(admit(request, this.people.person(granted, null), refreshToken(granted, ""), null), false);
	}

	/** Asks the provider again, so the person gets their current role and groups. */
	SignedIn renew(HttpServletRequest request, String sealed) {
		JWTClaimsSet renewal = open(RENEWAL, sealed);
		if (renewal == null) {
			throw over();
		}
		requireUnrevoked(renewal);
		String refreshToken = text(renewal, REFRESH_TOKEN);
		OIDCTokens granted = this.provider.refresh(refreshToken);
		Caller person = this.people.person(granted, null);
		// again: a revocation can have come during the call to the provider
		requireUnrevoked(renewal);
		return admit(request, person, refreshToken(granted, refreshToken), text(renewal, "id"));
	}

	private void requireUnrevoked(JWTClaimsSet renewal) {
		String name = text(renewal, "name");
		if (this.tokens.isRevoked(name, Instant.parse(text(renewal, "issued")))) {
			throw SignInException.forbidden(name,
					"An administrator has revoked the sign-in of " + name + MatchedPhrases.SIGN_IN_AGAIN);
		}
	}

	/** Revokes a refresh token at the provider, if the provider offers that. */
	void end(String sealed) {
		JWTClaimsSet renewal = open(RENEWAL, sealed);
		if (renewal != null) {
			this.provider.revoke(text(renewal, REFRESH_TOKEN));
		}
	}

	private static String refreshToken(OIDCTokens granted, String otherwise) {
		return (granted.getRefreshToken() != null) ? granted.getRefreshToken().getValue() : otherwise;
	}

	private SignedIn admit(HttpServletRequest request, Caller person, String refreshToken, @Nullable String formerId) {
		IssuedTokens.Issued issued = this.tokens.issue(person, this.settings.tokenLife(), formerId);
		try (RequestObservation observation = this.observations.begin(EntryPoint.API,
				new RequestContext(person, RequestIds.of(request)), CurrentCaller.from(request))) {
			String operation = request.getMethod() + " " + request.getRequestURI();
			observation.setOperation(operation, true);
			observation.setRequest(() -> operation + " role=" + person.role().label());
			observation.setResponse(null, HttpServletResponse.SC_OK, null);
		}
		return new SignedIn(issued.text(), issued.token(),
				refreshToken
					.isEmpty()
							? ""
							: seal(RENEWAL,
									Map.of(REFRESH_TOKEN, refreshToken, "id", issued.token().id(), "name",
											person.name(), "issued", issued.token().issued().toString()),
									UNUSED_RENEWAL));
	}

	private String seal(String use, Map<String, String> fields, Duration time) {
		JWTClaimsSet.Builder claims = new JWTClaimsSet.Builder().issuer(this.settings.issuer())
			.expirationTime(Date.from(this.clock.instant().plus(time)));
		fields.forEach(claims::claim);
		return this.seal.seal(use, claims);
	}

	/**
	 * After a change of the issuer, the new provider must not get the old one's tokens.
	 */
	private @Nullable JWTClaimsSet open(String use, String sealed) {
		JWTClaimsSet claims = this.seal.open(use, sealed);
		return (claims != null && claims.getIssuer().equals(this.settings.issuer())
				&& claims.getExpirationTime().toInstant().isAfter(this.clock.instant())) ? claims : null;
	}

	private static String text(JWTClaimsSet claims, String name) {
		return String.valueOf(claims.getClaim(name));
	}

	private static SignInException over() {
		return SignInException
			.unproven("This sign-in is too old, or began somewhere else" + MatchedPhrases.SIGN_IN_AGAIN);
	}

	/**
	 * A sign-in in progress in a browser.
	 *
	 * @param address the address that the browser opens
	 * @param state the provider sends this text back
	 * @param flow the sealed sign-in
	 */
	record InBrowser(String address, String state, String flow) {
	}

	/**
	 * A sign-in in progress with the device flow.
	 *
	 * @param address the address that the person opens
	 * @param code the code that the person confirms there
	 * @param interval the seconds between two polls
	 * @param flow the sealed sign-in
	 */
	record OnDevice(String address, String code, int interval, String flow) {
	}

	/**
	 * The state of a device flow.
	 *
	 * @param signedIn the result, or {@code null} while the provider waits for the person
	 * @param isTooFast whether the provider wants fewer polls
	 */
	record Poll(@Nullable SignedIn signedIn, boolean isTooFast) {
	}

	/**
	 * A finished sign-in.
	 *
	 * @param text the signed token, as its owner sends it
	 * @param token what it says
	 * @param renewal the sealed refresh token, or an empty text if the provider sent none
	 */
	record SignedIn(String text, SignedToken token, String renewal) {

		/** Never shows the tokens. */
		@Override
		public String toString() {
			return "SignedIn[" + this.token.id() + "]";
		}

	}

}
