package com.deblox.dockermod.server.security;

import java.io.IOException;

import com.deblox.dockermod.server.web.ErrorWriter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.web.filter.GenericFilterBean;

/**
 * Refuses requests that a page of another site makes a browser send. The browser adds the
 * user's credentials, and it may run on this host, so neither a token nor the loopback
 * address protects against such requests.
 */
final class CrossOriginFilter extends GenericFilterBean {

	private static final String HEALTH = "/actuator/health";

	private static final String FOREIGN = CrossOriginFilter.class.getName();

	private final RequestMatcher openPaths;

	private final OwnOrigin own;

	private final RefusedCallers refused;

	/**
	 * Creates the filter.
	 * @param openPaths the requests that any page may send
	 */
	CrossOriginFilter(RequestMatcher openPaths, OwnOrigin own, RefusedCallers refused) {
		this.openPaths = openPaths;
		this.own = own;
		this.refused = refused;
	}

	/** Whether a page of another site caused a request, so that it has no caller. */
	static boolean isForeign(HttpServletRequest request) {
		return request.getAttribute(FOREIGN) != null;
	}

	@Override
	public void doFilter(ServletRequest servletRequest, ServletResponse servletResponse, FilterChain chain)
			throws IOException, ServletException {
		HttpServletRequest request = (HttpServletRequest) servletRequest;
		HttpServletResponse response = (HttpServletResponse) servletResponse;
		response.setHeader("X-Content-Type-Options", "nosniff");
		response.setHeader("X-Frame-Options", "DENY");
		response.setHeader("Cache-Control", "no-store");
		String refusal = whyCrossOrigin(request);
		if (refusal != null) {
			// other sites may link to pages that are open to everybody
			if (!this.openPaths.matches(request)) {
				this.refused.count(RefusedCallers.Reason.FOREIGN_PAGE);
				ErrorWriter.sendToAnyClient(response, HttpServletResponse.SC_FORBIDDEN, refusal);
				return;
			}
			request.setAttribute(FOREIGN, true);
			if (request.getRequestURI().equals(HEALTH)) {
				// the web UI of another node looks for a node that answers
				response.setHeader("Access-Control-Allow-Origin", "*");
			}
		}
		chain.doFilter(request, response);
	}

	private @Nullable String whyCrossOrigin(HttpServletRequest request) {
		String origin = request.getHeader("Origin");
		if (origin != null && !this.own.is(origin, request)) {
			return "This came from a page of another site (Origin): only this node's own pages may send requests "
					+ "from a browser. If that is the web UI behind a proxy or under a name, set dockermod.page.address to its address";
		}
		String site = request.getHeader("Sec-Fetch-Site");
		if (site != null && !site.equals("same-origin") && !site.equals("none")) {
			return "This came from a page of another site (Sec-Fetch-Site): only this node's own pages may send "
					+ "requests from a browser";
		}
		return null;
	}

}
