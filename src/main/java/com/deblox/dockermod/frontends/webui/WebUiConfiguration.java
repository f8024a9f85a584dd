package com.deblox.dockermod.frontends.webui;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.FolderSettings;
import com.deblox.dockermod.cluster.membership.Membership;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.features.oidc.SignIns;
import com.deblox.dockermod.server.security.SessionTickets;
import com.deblox.dockermod.server.security.WebUiProperties;
import com.hazelcast.core.HazelcastInstance;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ClassPathResource;

@Configuration(proxyBeanMethods = false)
@Import({ WebUiFrameController.class, SessionController.class, WebUiErrors.class, WebUiMvc.class })
class WebUiConfiguration {

	@Bean
	WebUiAddresses webUiAddresses(WebUiProperties properties, ServerProperties server, Environment environment,
			Nodes nodes) {
		return new WebUiAddresses(properties.address(), server, FolderSettings.isTlsOnly(environment), nodes);
	}

	@Bean
	WebUiFrame webUiFrame(WebUiProperties properties, NodeName self, WebUiAddresses addresses,
			ObjectProvider<SignIns> signIns) {
		String provider = signIns.stream().map(SignIns::providerName).findFirst().orElse("");
		return new WebUiFrame(properties.enabled(), new ClassPathResource("ui/index.html"), self, addresses::others,
				provider);
	}

	/** The other nodes learn this address only if this node serves the web UI. */
	@Bean
	SmartInitializingSingleton publishedPage(WebUiFrame frame, WebUiAddresses addresses, Membership membership) {
		return () -> membership.publishPage((address) -> (frame.whyAbsent() == null) ? addresses.own(address) : "");
	}

	@Bean
	TicketController ticketController(SessionTickets tickets, WebUiFrame frame, HazelcastInstance hazelcast) {
		return new TicketController(tickets, new UsedTickets(hazelcast.getMap("page-tickets")), frame);
	}

}
