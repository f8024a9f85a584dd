package com.deblox.dockermod.features.oidc;

import java.util.Map;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.server.security.SignInException;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import org.jspecify.annotations.Nullable;

/**
 * Finds the person to whom the provider has issued tokens: in the ID token, and in
 * UserInfo if a claim is missing there. Thread-safe.
 */
final class PersonResolver {

	private static final String SUBJECT = "sub";

	private final ClaimsMapper mapper;

	private final ProviderJwts jwts;

	private final ProviderClient provider;

	PersonResolver(OidcProperties settings, ProviderJwts jwts, ProviderClient provider) {
		this.mapper = new ClaimsMapper(settings);
		this.jwts = jwts;
		this.provider = provider;
	}

	/**
	 * Throws a {@link SignInException} if the person may not use the cluster.
	 * @param nonce the nonce of a sign-in in a browser, else {@code null}
	 */
	Caller person(OIDCTokens tokens, @Nullable String nonce) {
		Map<String, Object> claims = claims(tokens, nonce);
		Map<String, Object> userInfo = this.mapper.lacksClaim(claims) ? userInfo(tokens) : Map.of();
		if (claims.isEmpty() && userInfo.isEmpty()) {
			throw noIdToken();
		}
		if (!claims.isEmpty() && !userInfo.isEmpty()
				&& !(claims.get(SUBJECT) instanceof String subject && subject.equals(userInfo.get(SUBJECT)))) {
			throw SignInException.unproven(
					"The provider's UserInfo is about another person than its token" + MatchedPhrases.SIGN_IN_AGAIN);
		}
		return this.mapper.of(claims, userInfo);
	}

	/** Not all providers send an ID token in the device flow, and in a renewal. */
	private Map<String, Object> claims(OIDCTokens tokens, @Nullable String nonce) {
		String idToken = tokens.getIDTokenString();
		if (idToken != null) {
			return this.jwts.idTokenClaims(idToken, nonce);
		}
		if (nonce != null) {
			throw noIdToken();
		}
		return this.jwts.accessTokenClaims(tokens.getAccessToken().getValue());
	}

	private Map<String, Object> userInfo(OIDCTokens tokens) {
		HTTPResponse response = this.provider.userInfo(tokens.getAccessToken());
		if (response == null) {
			return Map.of();
		}
		Map<String, Object> plain = ProviderHttp.json(response);
		return plain.isEmpty() ? this.jwts.userInfoClaims(response.getBody().strip()) : plain;
	}

	private static SignInException noIdToken() {
		return SignInException
			.unproven("The provider sent no ID token: ask an administrator to allow the scope openid");
	}

}
