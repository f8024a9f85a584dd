package com.deblox.dockermod.server.web;

import com.deblox.dockermod.base.engine.NodeName;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.tomcat.ConfigurableTomcatWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.servlet.ServletContextInitializer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SocketProperties.class)
@Import({ UnhandledErrors.class, Connectors.class, CoyoteRequests.class, PrivateSockets.class })
class WebConfiguration {

	/** Runs after Spring Boot's own customizer, so that this valve reports first. */
	@Bean
	@Order
	WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> errorsOfTomcat() {
		return (factory) -> factory.addContextCustomizers(
				(context) -> context.getParent().getPipeline().addValve(new UnhandledErrors.OfTomcat()));
	}

	/** The first valve, so that the log lines of all others carry the id. */
	@Bean
	@Order(Ordered.HIGHEST_PRECEDENCE)
	WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> requestIds(ObjectProvider<NodeName> self) {
		return (factory) -> factory.addEngineValves(new RequestIds(self.getIfAvailable()));
	}

	@Bean(initMethod = "start")
	OpenStreams openStreams() {
		return new OpenStreams();
	}

	@Bean
	ServletContextInitializer openStreamsInContext(OpenStreams streams) {
		return streams::storeIn;
	}

	@Bean
	WebServerFactoryCustomizer<ConfigurableTomcatWebServerFactory> connectorLimits() {
		return (factory) -> factory.addConnectorCustomizers((connector) -> Connectors.configure(connector, "request-"));
	}

	@Bean
	UnixSocket unixSocket(SocketProperties properties) {
		return new UnixSocket(properties.socket());
	}

}
