package com.deblox.dockermod.server.security;

import java.time.Clock;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonMonitor;
import com.deblox.dockermod.base.docker.DockerUsers;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.linux.ControlGroups;
import com.deblox.dockermod.server.web.UnixSocket;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.security.authentication.AuthenticationManager;
import org.springframework.security.authorization.AuthorizationManager;
import org.springframework.security.authorization.SingleResultAuthorizationManager;
import org.springframework.security.config.observation.SecurityObservationSettings;
import org.springframework.security.web.DefaultSecurityFilterChain;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.security.web.access.ExceptionTranslationFilter;
import org.springframework.security.web.access.intercept.AuthorizationFilter;
import org.springframework.security.web.access.intercept.RequestMatcherDelegatingAuthorizationManager;
import org.springframework.security.web.firewall.HttpFirewall;
import org.springframework.security.web.savedrequest.NullRequestCache;
import org.springframework.security.web.servlet.util.matcher.PathPatternRequestMatcher;
import org.springframework.security.web.servletapi.SecurityContextHolderAwareRequestFilter;
import org.springframework.security.web.util.matcher.RequestMatcher;
import org.springframework.util.function.SingletonSupplier;

/**
 * Authenticates clients over HTTP. The filter chain is built by hand, since each request
 * passes it: it has the filters that are needed, and no others.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
@Import({ WebUiSessions.class, SessionTickets.class, RefusedCallers.class, RejectedRequests.class,
		UnauthenticatedConnections.class, ControlGroups.class })
class CallerConfiguration {

	@Bean
	CallerCertificates callerCertificates(SecurityProperties properties, ClusterSecret secret, Clock clock) {
		return new CallerCertificates(properties.clientCa(), secret, clock);
	}

	@Bean
	TlsPort tlsPort(TlsProperties properties, ServerProperties server, ClusterSecret secret,
			CallerCertificates certificates, UnauthenticatedConnections connections, ObjectProvider<NodeName> self,
			ObjectProvider<DaemonMonitor> daemon, Clock clock) {
		List<String> names = Stream.concat(properties.names().stream(), self.stream().map(NodeName::value)).toList();
		NodeCertificate certificate = new NodeCertificate(secret, new NodeNames(server.getAddress(), names),
				new CallerTls.AnyCertificate(certificates::allAuthorities), clock);
		TlsPort port = new TlsPort(server.getAddress(), TlsPort.wanted(properties, server, secret.isSet()), certificate,
				connections);
		daemon.ifAvailable((monitor) -> monitor.addListener(port));
		return port;
	}

	@Bean
	AuthenticationManager authenticationManager(SecurityProperties properties, MetricsProperties metrics,
			SignedTokens signedTokens, ObjectProvider<TokenRegister> register, CallerCertificates certificates,
			ValidSessions validSessions, ObjectProvider<ProviderTokens> provider, Clock clock) {
		return new CallerAuthenticationManager(
				Tokens.of(SecurityProperties.TOKEN_FILE, properties.tokenFile(), properties.token(), clock),
				Tokens.of(MetricsProperties.TOKEN_FILE, metrics.metricsTokenFile(), metrics.metricsToken(), clock),
				signedTokens, SingletonSupplier.of(register::getIfAvailable), certificates, validSessions,
				provider.getIfAvailable(() -> (token) -> null));
	}

	@Bean
	OwnOrigin ownOrigin(WebUiProperties properties) {
		return new OwnOrigin(properties.address());
	}

	@Bean
	WebServerFactoryCustomizer<TomcatServletWebServerFactory> callerConnector(UnauthenticatedConnections connections,
			CallerCertificates certificates) {
		return (factory) -> CallerConnector.use(factory, connections, certificates);
	}

	@Bean
	LoopbackPort loopbackPort(SecurityProperties properties, TlsProperties tls, UnixSocket socket,
			UnauthenticatedConnections connections) {
		return new LoopbackPort(properties.asksForCredentials() && !socket.isSwitchedOff(), tls.only(), connections);
	}

	@Bean
	DockerUsers dockerUsers(Environment environment, Clock clock) {
		return DockerUsers.of(environment, clock);
	}

	@Bean
	LocalCallers localCallers(SecurityProperties properties, LoopbackPort port, DockerUsers users,
			ControlGroups groups) {
		return new LocalCallers(properties.asksForCredentials(), port, users, groups);
	}

	/** Filters requests only: forwards and error pages belong to an admitted request. */
	@Bean
	SecurityFilterChain callerFilters(SecurityProperties properties, AuthenticationManager manager,
			CallerCertificates certificates, RefusedCallers refused, UnauthenticatedConnections connections,
			OwnOrigin ownOrigin, RoleRights rights, LocalCallers localCallers) throws ServletException {
		RequestMatcher openPaths = openPaths();
		// tells the health endpoint whether to show its details
		SecurityContextHolderAwareRequestFilter principal = new SecurityContextHolderAwareRequestFilter();
		principal.afterPropertiesSet();
		return new DefaultSecurityFilterChain((request) -> request.getDispatcherType() == DispatcherType.REQUEST,
				new CrossOriginFilter((request) -> openPaths.matches(request) || SessionCredentials.haveTicket(request),
						ownOrigin, refused),
				new ExceptionTranslationFilter(new CallerEntryPoint(properties, refused), new NullRequestCache()),
				new CallerFilter(properties.asksForCredentials(), localCallers, manager, certificates, refused,
						connections),
				principal, new AuthorizationFilter(authorization(openPaths)), new ActuatorAccess(rights));
	}

	/**
	 * Everybody may read the response at {@code /}, the health of the node, the CA
	 * certificate, and the web UI's files, which hold no data.
	 */
	private static RequestMatcher openPaths() {
		RequestMatcher page = PathPatternRequestMatcher.pathPattern("/");
		RequestMatcher authority = PathPatternRequestMatcher.pathPattern("/cluster/{file:authority|authority\\.pem}");
		RequestMatcher health = PathPatternRequestMatcher.pathPattern("/actuator/health/**");
		return (request) -> (request.getMethod().equals("GET") || request.getMethod().equals("HEAD"))
				&& (page.matches(request) || health.matches(request) || authority.matches(request)
						|| SessionCredentials.areNotNeeded(request));
	}

	private static AuthorizationManager<HttpServletRequest> authorization(RequestMatcher openPaths) {
		return RequestMatcherDelegatingAuthorizationManager.builder()
			.add(openPaths, SingleResultAuthorizationManager.permitAll())
			.add(SessionCredentials::areNotNeeded, SingleResultAuthorizationManager.permitAll())
			.anyRequest()
			.authenticated()
			.build();
	}

	@Bean
	HttpFirewall firewall() {
		return RejectedRequests.firewall();
	}

	@Bean
	SecurityObservationSettings observeNoFilters() {
		return SecurityObservationSettings.noObservations();
	}

}
