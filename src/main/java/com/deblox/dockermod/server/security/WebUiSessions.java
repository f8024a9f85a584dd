package com.deblox.dockermod.server.security;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;

/**
 * Starts, renews and ends web UI sessions. No node stores a session, and each node
 * accepts it. It ends with the token that started it. Thread-safe.
 */
public final class WebUiSessions {

	static final String USE = "session";

	private static final String SIGN_IN = "dockermod-sign-in";

	private static final int KEY_SIZE = 32;

	private final AuthenticationManager manager;

	private final SessionSeal seal;

	private final ValidSessions valid;

	private final WebUiProperties properties;

	private final OwnOrigin own;

	private final Clock clock;

	private final SecureRandom random = new SecureRandom();

	WebUiSessions(AuthenticationManager manager, SessionSeal seal, ValidSessions valid, WebUiProperties properties,
			OwnOrigin own, Clock clock) {
		this.manager = manager;
		this.seal = seal;
		this.valid = valid;
		this.properties = properties;
		this.own = own;
		this.clock = clock;
	}

	/**
	 * Starts a session, and puts it into a cookie. From now on, the request has a caller.
	 * @param response the response, not yet committed
	 * @param token the token that the user entered
	 * @return the page key
	 * @throws org.springframework.security.core.AuthenticationException if the token is
	 * wrong
	 */
	public String begin(HttpServletRequest request, HttpServletResponse response, String token) {
		byte[] presented = token.strip().getBytes(StandardCharsets.UTF_8);
		Authentication authenticated = this.manager
			.authenticate(UsernamePasswordAuthenticationToken.unauthenticated("caller", presented));
		Caller caller = (Caller) Objects.requireNonNull(authenticated.getPrincipal());
		if (caller.equals(Caller.METRICS)) {
			throw new EngineException(ErrorCode.FORBIDDEN, null,
					"This token is for the metrics: sign in with another token");
		}
		SignedToken signed = (authenticated.getDetails() instanceof SignedToken details) ? details : null;
		Instant now = this.clock.instant();
		WebUiSession session = renewed(
				new WebUiSession(signed, (signed != null) ? "" : Tokens.fingerprint(presented), "", now, now));
		CurrentCaller.set(request, CurrentCaller.authentication(caller, session));
		return continueWithNewKey(request, response, session);
	}

	/** Continues a session under a new page key, which it returns. */
	String continueWithNewKey(HttpServletRequest request, HttpServletResponse response, WebUiSession session) {
		String key = newKey();
		keep(request, response, session.withKey(digest(key)));
		return key;
	}

	/**
	 * Renews the session of a request, because the user is active.
	 * @param response the response, not yet committed
	 */
	public void renew(HttpServletRequest request, HttpServletResponse response) {
		WebUiSession session = renewed(require(request));
		keep(request, response, session);
		this.valid.renew(session);
	}

	/**
	 * Removes the session from the browser.
	 * @param response the response, not yet committed
	 */
	public void end(HttpServletRequest request, HttpServletResponse response) {
		setCookie(request, response, "", Duration.ZERO);
	}

	/**
	 * Keeps a pending OpenID Connect sign-in in the browser.
	 * @param response the response, not yet committed
	 * @param path the only path that gets the cookie
	 * @param sealed the sign-in
	 * @param age the time for which the browser keeps it; zero removes it
	 */
	public void keepSignIn(HttpServletRequest request, HttpServletResponse response, String path, String sealed,
			Duration age) {
		setCookie(request, response, ResponseCookie.from(SIGN_IN, sealed).path(path).maxAge(age));
	}

	/**
	 * Returns the pending sign-ins of a browser, sealed. Another port of the host can add
	 * some.
	 */
	public List<String> signIns(HttpServletRequest request) {
		return SessionCredentials.cookies(request, SIGN_IN);
	}

	static WebUiSession require(HttpServletRequest request) {
		WebUiSession session = CurrentCaller.session(request);
		if (session == null) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"This request has no session: send the token to POST /ui/session first");
		}
		return session;
	}

	private WebUiSession renewed(WebUiSession session) {
		Instant idle = this.clock.instant().plus(this.properties.idleLimit());
		Instant last = session.begun().plus(this.properties.sessionLimit());
		SignedToken token = session.token();
		return session.until(
				Stream.of(idle, last, (token != null) ? token.expires() : last).min(Instant::compareTo).orElse(idle));
	}

	private void keep(HttpServletRequest request, HttpServletResponse response, WebUiSession session) {
		setCookie(request, response, this.seal.seal(USE, session.claims()),
				Duration.between(this.clock.instant(), session.expires()));
	}

	private void setCookie(HttpServletRequest request, HttpServletResponse response, String value, Duration age) {
		setCookie(request, response,
				ResponseCookie.from(SessionCredentials.cookieName(request), value).path("/").maxAge(age));
	}

	private void setCookie(HttpServletRequest request, HttpServletResponse response,
			ResponseCookie.ResponseCookieBuilder cookie) {
		response.addHeader(HttpHeaders.SET_COOKIE,
				cookie.httpOnly(true).secure(this.own.isSecure(request)).sameSite("Strict").build().toString());
	}

	private String newKey() {
		byte[] key = new byte[KEY_SIZE];
		this.random.nextBytes(key);
		return Base64.getUrlEncoder().withoutPadding().encodeToString(key);
	}

	static String digest(String key) {
		return Sha256.base64(key.getBytes(StandardCharsets.UTF_8));
	}

}
