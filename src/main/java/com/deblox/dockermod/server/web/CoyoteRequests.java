package com.deblox.dockermod.server.web;

import java.io.IOException;

import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import org.apache.catalina.connector.Response;
import org.apache.catalina.valves.ValveBase;
import org.apache.coyote.Request;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;

/**
 * Gives each request Tomcat's own object for it, which can act on the connection in ways
 * that the servlet API lacks.
 */
public final class CoyoteRequests implements WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> {

	private static final String ATTRIBUTE = CoyoteRequests.class.getName();

	/** Returns {@code null} in a server without this customizer. */
	static @Nullable Request of(HttpServletRequest request) {
		return (Request) request.getAttribute(ATTRIBUTE);
	}

	@Override
	public void customize(ConfigurableTomcatWebServerFactory factory) {
		factory.addEngineValves(new ValveBase(true) {

			@Override
			public void invoke(org.apache.catalina.connector.Request request, Response response)
					throws IOException, ServletException {
				request.setAttribute(ATTRIBUTE, request.getCoyoteRequest());
				getNext().invoke(request, response);
			}

		});
	}

}
