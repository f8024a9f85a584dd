package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.ErrorCause;
import com.deblox.dockermod.server.web.ErrorWriter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;

/**
 * Answers clients without valid credentials with 401. It slows down clients that guess
 * credentials: after many wrong ones, the next refusals come later. Clients with valid
 * ones never wait, even from the same address.
 */
final class CallerEntryPoint implements AuthenticationEntryPoint {

	private static final String SEND_TOKEN = "send a token of the cluster, as 'Authorization: Bearer <token>' or as "
			+ "the password of HTTP Basic with any user name";

	private static final String USE_CERTIFICATE = "use a client certificate from a certificate authority in "
			+ SecurityProperties.CLIENT_CA;

	private static final String SET_TOKEN = "set " + SecurityProperties.TOKEN_FILE
			+ " on the node, and send a token from it";

	private static final String SIGN_IN = "sign in with a token of the cluster";

	private static final String FOR_BUILDS = ". A docker build sends no token, so run 'dockermod context' with a "
			+ "personal token, and build in that context";

	/** The requests with which buildx finds and uses a builder. */
	private static final Pattern OF_BUILDX = Pattern
		.compile("(?:/v[\\d.]+)?/(?:_ping|version|info|grpc|session|containers/buildx_buildkit_.*)");

	private static final long WINDOW = Duration.ofSeconds(10).toNanos();

	/** Users make typos, and clients with an old token retry a few times. */
	private static final int FREE_IN_WINDOW = 20;

	private static final Duration DELAY = Duration.ofSeconds(1);

	/** Delayed requests hold memory, so further refusals come at once. */
	private final Semaphore delayed = new Semaphore(100);

	private final RefusedCallers refused;

	private final boolean asksForCredentials;

	private final String remedy;

	private long windowStart = System.nanoTime();

	private int wrongInWindow;

	CallerEntryPoint(SecurityProperties properties, RefusedCallers refused) {
		this.refused = refused;
		this.asksForCredentials = properties.asksForCredentials();
		this.remedy = (properties.clientCa() == null) ? SEND_TOKEN
				: properties.hasTokens() ? SEND_TOKEN + ", or " + USE_CERTIFICATE : USE_CERTIFICATE;
	}

	@Override
	public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException ex)
			throws IOException {
		CurrentCaller.refuse(request, ex);
		if (ex instanceof SignInException failure) {
			refuse(response, failure);
			return;
		}
		boolean ofPage = SessionCredentials.areAskedByPage(request);
		boolean wrong = ex instanceof BadCredentialsException;
		LocalCallers.Refusal local = LocalCallers.refusal(request);
		if (local != null && !wrong && !this.asksForCredentials) {
			this.refused.count(RefusedCallers.Reason.NOT_DOCKER_USER);
			ErrorWriter.sendToAnyClient(response, HttpServletResponse.SC_FORBIDDEN,
					local.reason() + ": " + local.remedy() + ", or " + SET_TOKEN);
			return;
		}
		if (wrong) {
			delayIfFrequent();
		}
		this.refused.count(wrong ? RefusedCallers.Reason.WRONG_TOKEN : RefusedCallers.Reason.NO_TOKEN);
		nameCause(response, ex);
		if (!ofPage && !isScript(request)) {
			// makes a browser prompt for a password
			response.setHeader("WWW-Authenticate", "Basic realm=\"DockerMod\"");
		}
		ErrorWriter.sendToAnyClient(response, HttpServletResponse.SC_UNAUTHORIZED,
				((wrong || ex instanceof CredentialsExpiredException) ? ex.getMessage()
						: (local != null) ? local.reason() + ": " : "Credentials are missing: ")
						+ (ofPage ? SIGN_IN : this.remedy) + (wrong ? "" : adviceForBuilds(request)));
	}

	private static void nameCause(HttpServletResponse response, AuthenticationException refusal) {
		if (refusal instanceof CallerAuthenticationManager.EndedTokenException) {
			response.setHeader(ErrorCause.HEADER, ErrorCause.ENDED_TOKEN.name());
		}
	}

	/** The client of a build may have a token already, which buildx does not send. */
	private String adviceForBuilds(HttpServletRequest request) {
		return (!this.remedy.equals(USE_CERTIFICATE) && OF_BUILDX.matcher(request.getRequestURI()).matches())
				? FOR_BUILDS : "";
	}

	private void refuse(HttpServletResponse response, SignInException failure) throws IOException {
		if (failure.status() == HttpServletResponse.SC_UNAUTHORIZED) {
			delayIfFrequent();
			this.refused.count(RefusedCallers.Reason.WRONG_TOKEN);
			response.setHeader("WWW-Authenticate", "Bearer error=\"invalid_token\"");
		}
		ErrorWriter.sendToAnyClient(response, failure.status(), failure.getMessage());
	}

	private static boolean isScript(HttpServletRequest request) {
		String mode = request.getHeader("Sec-Fetch-Mode");
		return mode != null && !mode.equals("navigate");
	}

	private void delayIfFrequent() {
		if (isFrequent() && this.delayed.tryAcquire()) {
			try {
				Thread.sleep(DELAY);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
			finally {
				this.delayed.release();
			}
		}
	}

	private synchronized boolean isFrequent() {
		long now = System.nanoTime();
		if (now - this.windowStart > WINDOW) {
			this.windowStart = now;
			this.wrongInWindow = 0;
		}
		return ++this.wrongInWindow > FREE_IN_WINDOW;
	}

}
