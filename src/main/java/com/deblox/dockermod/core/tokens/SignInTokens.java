package com.deblox.dockermod.core.tokens;

import java.time.Duration;
import java.time.Instant;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.server.security.SignedToken;
import org.jspecify.annotations.Nullable;

/**
 * The tokens of people who sign in with an OpenID Connect provider. They are many and
 * short-lived, so they get no records. The revocation of a name ends them. Thread-safe.
 */
public final class SignInTokens {

	private static final String MARK = SignedToken.SIGN_IN;

	private final IssuedTokens tokens;

	public SignInTokens(IssuedTokens tokens) {
		this.tokens = tokens;
	}

	/**
	 * Issues a token. All nodes accept it at once.
	 * @param life the time for which it is valid
	 * @param formerId the id of the token that it renews, or {@code null}. With the same
	 * id, a docker context keeps its key
	 */
	public IssuedTokens.Issued issue(Caller person, Duration life, @Nullable String formerId) {
		String digits = (formerId != null) ? formerId.substring(formerId.indexOf(MARK) + MARK.length())
				: TokenRecord.randomId();
		Instant issued = this.tokens.nextIssue(person.name());
		return this.tokens.sign(describe(person, digits, issued, issued.plusSeconds(life.toSeconds())));
	}

	/**
	 * Builds the claims of a sign-in token.
	 * @param digits tell this token from others
	 */
	public SignedToken describe(Caller person, String digits, Instant issued, Instant expires) {
		// no token may outlive the revocation of its name
		Instant last = issued.plus(Duration.ofDays(IssuedTokens.MOST_DAYS));
		return new SignedToken(person.name() + MARK + digits, person, issued, expires.isAfter(last) ? last : expires);
	}

	/**
	 * Whether an administrator has revoked a name since a sign-in.
	 * @param issued the time of the sign-in
	 */
	public boolean isRevoked(String name, Instant issued) {
		return !this.tokens.admits(new SignedToken(name + MARK, new Caller(name), issued, issued));
	}

}
