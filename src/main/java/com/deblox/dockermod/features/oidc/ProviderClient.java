package com.deblox.dockermod.features.oidc;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.base.settings.WrongSettingException;
import com.deblox.dockermod.server.security.SignInException;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCode;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import net.minidev.json.JSONObject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the provider as the OAuth client of this cluster, and turns each failure into a
 * {@link SignInException}. Only the nodes know the client's secret. Thread-safe.
 */
final class ProviderClient {

	/** Everybody may start a sign-in, and a provider can hang. */
	private static final int MOST_REQUESTS = 32;

	private static final Duration QUIET = Duration.ofMinutes(1);

	private static final Logger logger = LoggerFactory.getLogger(ProviderClient.class);

	private final Semaphore permits = new Semaphore(MOST_REQUESTS);

	private final AtomicReference<Deadline> quietUntil = new AtomicReference<>(Deadline.in(Duration.ZERO));

	private final OidcProperties settings;

	private final MetadataCache metadata;

	private final ProviderHttp http;

	private final Duration patience;

	ProviderClient(OidcProperties settings, MetadataCache metadata, ProviderHttp http, Duration patience) {
		this.settings = settings;
		this.metadata = metadata;
		this.http = http;
		this.patience = patience;
	}

	/** Returns the address that the browser opens. */
	URI authorization(URI redirect, boolean isRenewable, State state, Nonce nonce, CodeVerifier verifier) {
		return new ProviderRequests(this.settings, metadata()).authorization(redirect, isRenewable, state, nonce,
				verifier);
	}

	OIDCTokens redeem(String code, URI redirect, CodeVerifier verifier) {
		return tokens(call((requests) -> requests
			.token(new AuthorizationCodeGrant(new AuthorizationCode(code), redirect, verifier), Map.of())));
	}

	/** Returns {@code null} if the device flow is not offered, or fails in any way. */
	@Nullable DeviceAuthorizationSuccessResponse beginOnDevice(CodeVerifier verifier) {
		URI endpoint = this.settings.deviceFlow() ? metadata().device() : null;
		if (endpoint == null) {
			return null;
		}
		try {
			JSONObject answer = call((requests) -> requests.device(endpoint, verifier, true));
			if (error(answer).equals("invalid_scope")) {
				// Spring Authorization Server refuses openid in this flow
				answer = call((requests) -> requests.device(endpoint, verifier, false));
			}
			// Google's name
			answer.putIfAbsent("verification_uri", answer.get("verification_url"));
			return DeviceAuthorizationSuccessResponse.parse(require(answer));
		}
		catch (SignInException | ParseException | IllegalArgumentException ex) {
			// Nimbus throws the last one at a value that it does not allow
			warn("The device flow fails, so 'dockermod login' needs a browser on its machine. If that is intended, set "
					+ OidcProperties.PREFIX + "device-flow to false. " + ex.getMessage());
			return null;
		}
	}

	Polled poll(String deviceCode, String verifier) {
		JSONObject answer = call((requests) -> requests.token(new DeviceCodeGrant(new DeviceCode(deviceCode)),
				Map.of("code_verifier", verifier)));
		return switch (error(answer)) {
			case "authorization_pending" -> new Polled(null, false);
			case "slow_down" -> new Polled(null, true);
			default -> new Polled(tokens(answer), false);
		};
	}

	OIDCTokens refresh(String refreshToken) {
		return tokens(
				call((requests) -> requests.token(new RefreshTokenGrant(new RefreshToken(refreshToken)), Map.of())));
	}

	/** Does nothing if the provider offers no revocation. */
	void revoke(String refreshToken) {
		URI endpoint = metadata().revocation();
		if (endpoint != null) {
			require(call((requests) -> requests.revocation(endpoint, new RefreshToken(refreshToken))));
		}
	}

	/**
	 * Returns {@code null} if the provider has no UserInfo for this token. An outage is a
	 * failure instead, because a person would get a lower role without a word.
	 */
	@Nullable HTTPResponse userInfo(AccessToken token) {
		URI endpoint = metadata().userInfo();
		if (endpoint == null) {
			return null;
		}
		HTTPResponse response = send((requests) -> new UserInfoRequest(endpoint, token).toHTTPRequest());
		if (response.getStatusCode() != HTTPResponse.SC_OK) {
			warn("The provider's UserInfo endpoint answers with status " + response.getStatusCode()
					+ ", so only the claims of its token count: if one is missing, add it to the ID token");
			return null;
		}
		return response;
	}

	private ProviderMetadata metadata() {
		try {
			return this.metadata.get();
		}
		catch (ProviderException ex) {
			throw ex.forCaller();
		}
	}

	/** Returns a success or an OAuth error. */
	private JSONObject call(Function<ProviderRequests, HTTPRequest> request) {
		HTTPResponse response = send(request);
		JSONObject answer = ProviderHttp.json(response);
		if (response.getStatusCode() != HTTPResponse.SC_OK && error(answer).isEmpty()) {
			throw unexpected(response).forCaller();
		}
		return answer;
	}

	private HTTPResponse send(Function<ProviderRequests, HTTPRequest> request) {
		ProviderRequests requests = new ProviderRequests(this.settings, metadata());
		if (!this.permits.tryAcquire()) {
			throw SignInException.unavailable("Too many sign-ins wait for the provider: try again in some seconds");
		}
		try {
			HTTPResponse response = this.http.send(request.apply(requests), Deadline.in(this.patience));
			if (response.getStatusCode() >= 500 || response.getStatusCode() == 429) {
				throw unexpected(response);
			}
			return response;
		}
		catch (ProviderException ex) {
			throw ex.forCaller();
		}
		catch (WrongSettingException ex) {
			logger.warn("{}", ex.getMessage());
			throw new ProviderException("this node cannot read the secret of its client", "").forCaller();
		}
		finally {
			this.permits.release();
		}
	}

	private static ProviderException unexpected(HTTPResponse response) {
		return new ProviderException("the provider answers with status " + response.getStatusCode(), "read its log");
	}

	private OIDCTokens tokens(JSONObject answer) {
		require(answer);
		try {
			return OIDCTokens.parse(answer);
		}
		catch (ParseException | RuntimeException ex) {
			// the JWT parser also throws the latter. Either message can quote a token
			throw new ProviderException("the tokens of the provider cannot be read", "").forCaller();
		}
	}

	private static String error(JSONObject answer) {
		return Objects.requireNonNullElse(ErrorObject.parse(answer).getCode(), "");
	}

	/** Returns the answer if it is a success. */
	private JSONObject require(JSONObject answer) {
		String error = error(answer);
		if (error.isEmpty()) {
			return answer;
		}
		String description = ErrorObject.parse(answer).getDescription();
		String reason = ProviderMetadata.printable(error + ((description != null) ? ", " + description : ""));
		if (Set.of("invalid_client", "unauthorized_client", "invalid_scope").contains(error)) {
			// the person has done nothing wrong, and keeps the refresh token
			throw SignInException.unavailable(
					"The provider refuses the client of this cluster (" + reason + "): ask " + this.settings.contact()
							+ " to compare the settings " + OidcProperties.PREFIX + "* with those of the provider");
		}
		throw SignInException
			.unproven("The provider refused the sign-in (" + reason + ")" + MatchedPhrases.SIGN_IN_AGAIN);
	}

	/** Everybody can cause a warning, so the log gets one a minute. */
	private void warn(String text) {
		Deadline quiet = this.quietUntil.get();
		if (quiet.isExpired() && this.quietUntil.compareAndSet(quiet, Deadline.in(QUIET))) {
			logger.warn("{}", text.replaceAll("\\p{C}", "?"));
		}
	}

	/**
	 * The answer to a poll of the device flow.
	 *
	 * @param tokens the result, or {@code null} while the provider waits for the person
	 * @param isTooFast whether the provider wants fewer polls
	 */
	record Polled(@Nullable OIDCTokens tokens, boolean isTooFast) {

		/** Never shows the tokens. */
		@Override
		public String toString() {
			return "Polled";
		}

	}

}
