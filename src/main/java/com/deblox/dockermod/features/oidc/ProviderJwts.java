package com.deblox.dockermod.features.oidc;

import java.text.ParseException;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.core.tokens.SignInTokens;
import com.deblox.dockermod.server.security.ProviderTokens;
import com.deblox.dockermod.server.security.SignInException;
import com.deblox.dockermod.server.security.SignedToken;
import com.deblox.dockermod.server.web.BadRequests;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.JWTParser;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtAudienceValidator;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.JwtTypeValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;

/**
 * Verifies the JWTs of the provider with Spring Security. Thread-safe.
 */
final class ProviderJwts implements ProviderTokens {

	private static final String AGAIN = ": get a new one from the provider, or use 'dockermod login'";

	private final OidcProperties settings;

	private final ClaimsMapper mapper;

	private final NimbusJwtDecoder decoder;

	private final SignInTokens tokens;

	private final Clock clock;

	ProviderJwts(OidcProperties settings, MetadataCache metadata, SignInTokens tokens, Clock clock) {
		this.tokens = tokens;
		this.settings = settings;
		this.mapper = new ClaimsMapper(settings);
		this.clock = clock;
		// only asymmetric algorithms. With HS256, everybody could sign
		this.decoder = NimbusJwtDecoder.withJwkSource((selector, context) -> metadata.keys(selector))
			.jwsAlgorithms((algorithms) -> algorithms.addAll(List.of(SignatureAlgorithm.values())))
			.build();
		// validate() does the checks, with a message for each refusal
		this.decoder.setJwtValidator((jwt) -> OAuth2TokenValidatorResult.success());
	}

	@Override
	public @Nullable SignedToken verify(String presented) {
		String issuer = claimedIssuer(presented);
		if (issuer == null || !issuer.contains("://")) {
			return null;
		}
		if (!issuer.equals(this.settings.issuer())) {
			throw SignInException.unproven("This token comes from " + BadRequests.shown(issuer)
					+ ", which is not the provider of this cluster: use one from " + this.settings.issuer());
		}
		Jwt jwt = validate(presented, this.settings.audienceOrClient());
		try {
			return this.tokens.describe(this.mapper.of(jwt.getClaims()), Sha256.hex(presented).substring(0, 12),
					Objects.requireNonNull(jwt.getIssuedAt()), Objects.requireNonNull(jwt.getExpiresAt()));
		}
		catch (EngineException ex) {
			throw SignInException.unavailable(ex.getMessage());
		}
	}

	private static @Nullable String claimedIssuer(String presented) {
		JWTClaimsSet claims = claimed(presented);
		return (claims != null) ? claims.getIssuer() : null;
	}

	private static @Nullable JWTClaimsSet claimed(String presented) {
		try {
			return JWTParser.parse(presented).getJWTClaimsSet();
		}
		catch (ParseException | RuntimeException ex) {
			// the parser also throws the latter at some malformed headers
			return null;
		}
	}

	/**
	 * Verifies an ID token.
	 * @param nonce the nonce of a sign-in in a browser, else {@code null}
	 */
	Map<String, Object> idTokenClaims(String token, @Nullable String nonce) {
		Jwt jwt = validate(token, this.settings.requiredClientId());
		if (nonce != null && !nonce.equals(jwt.getClaimAsString("nonce"))) {
			throw SignInException
				.unproven("The provider's token belongs to another sign-in" + MatchedPhrases.SIGN_IN_AGAIN);
		}
		return jwt.getClaims();
	}

	/** Verifies an access token. One that is no JWT has no claims. */
	Map<String, Object> accessTokenClaims(String token) {
		return (claimedIssuer(token) != null) ? validate(token, this.settings.audienceOrClient()).getClaims()
				: Map.of();
	}

	/** Verifies a signed answer of the UserInfo endpoint, which needs no times. */
	Map<String, Object> userInfoClaims(String answer) {
		if (!this.settings.requiredIssuer().equals(claimedIssuer(answer))) {
			throw new ProviderException("the UserInfo of the provider cannot be read", "").forCaller();
		}
		Jwt jwt = decode(answer);
		requireAudience(jwt, this.settings.requiredClientId());
		return jwt.getClaims();
	}

	private Jwt validate(String token, String audience) {
		Jwt jwt = decode(token);
		// Spring makes up a missing "iat", which would outlive a revocation
		JWTClaimsSet claimed = claimed(token);
		if (claimed == null || claimed.getIssueTime() == null) {
			throw SignInException.unproven("This token of the provider lacks the claim \"iat\"" + AGAIN);
		}
		JwtTypeValidator types = new JwtTypeValidator("JWT", "at+jwt", "application/at+jwt");
		types.setAllowEmpty(true);
		JwtTimestampValidator times = new JwtTimestampValidator();
		times.setAllowEmptyExpiryClaim(false);
		times.setClock(this.clock);
		require(jwt, new JwtIssuerValidator(this.settings.requiredIssuer()), "names another issuer" + AGAIN);
		require(jwt, types, "is neither an access token nor an ID token" + AGAIN);
		requireAudience(jwt, audience);
		Instant expires = jwt.getExpiresAt();
		require(jwt, times,
				((expires == null) ? "has no end"
						: expires.isBefore(this.clock.instant()) ? "expired at " + expires : "is not valid yet")
						+ AGAIN);
		return jwt;
	}

	private Jwt decode(String token) {
		try {
			return this.decoder.decode(token);
		}
		catch (JwtException ex) {
			if (NestedExceptionUtils.getMostSpecificCause(ex) instanceof ProviderException failure) {
				throw failure.forCaller();
			}
			throw SignInException.unproven("This token has no valid signature of the provider" + AGAIN);
		}
	}

	private static void requireAudience(Jwt jwt, String audience) {
		require(jwt, new JwtAudienceValidator(audience),
				"is for another audience: ask the provider for one with the audience " + audience);
	}

	private static void require(Jwt jwt, OAuth2TokenValidator<Jwt> validator, String otherwise) {
		if (validator.validate(jwt).hasErrors()) {
			throw SignInException.unproven("This token of the provider " + otherwise);
		}
	}

}
