package com.deblox.dockermod.frontends.api;

import java.time.Clock;
import java.util.List;

import com.deblox.dockermod.cluster.discovery.ClusterProperties;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NodeAdministration;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.tokens.IssuedTokens;
import com.deblox.dockermod.core.tokens.SharedProjects;
import com.deblox.dockermod.core.traffic.Traffic;
import com.deblox.dockermod.features.failover.FailoverJson;
import com.deblox.dockermod.features.failover.Failovers;
import com.deblox.dockermod.features.moves.Evacuation;
import com.deblox.dockermod.features.moves.MovesController;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.PersonalCertificates;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.security.TlsPort;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.node.JsonNodeFactory;

@Configuration(proxyBeanMethods = false)
@Import({ ClusterController.class, PlacementController.class, EventsController.class, TokensController.class,
		ApiErrors.class, OpenApiController.class, CommandController.class })
@EnableConfigurationProperties(ClusterProperties.class)
class ApiConfiguration {

	@Bean
	ContainersController containersController(Cluster cluster, ContainerIndex index, Failovers failovers,
			RoleRights rights, OperationDeadlines deadlines, Clock clock, HttpServletRequest request) {
		return new ContainersController(cluster, index,
				(container, row) -> FailoverJson.addSummary(failovers.find(container.node(), container.id()), row),
				rights, deadlines, clock, request);
	}

	@Bean
	DrainController drainController(Cluster cluster, NodeAdministration administration, OperationDeadlines deadlines,
			Evacuation evacuation, RoleRights rights, Traffic traffic, ContainerIndex index) {
		return new DrainController(cluster, administration,
				new DrainedContainers((node, request) -> cluster.executeOn(List.of(node), request).getFirst(),
						deadlines, traffic, index),
				(node, detach, request, response) -> {
					Evacuation.Lines lines = MovesController.lines(request, response);
					if (detach) {
						lines = lines.detached();
						// the command of the release waits for this line
						lines.write(JsonNodeFactory.instance.objectNode().put("detached", true));
					}
					evacuation.run(node, ObservedRequests.context(request), lines);
				}, evacuation::preview, rights);
	}

	@Bean
	SharesController sharesController(IssuedTokens tokens, ProjectDirectory projects, PersonalCertificates certificates,
			RoleRights rights) {
		return new SharesController(new SharedProjects(tokens), projects, certificates, rights);
	}

	@Bean
	CertificatesController certificatesController(PersonalCertificates certificates, ObjectProvider<TlsPort> port,
			ClusterProperties cluster) {
		TlsPort tls = port.getIfAvailable();
		return new CertificatesController(cluster.clusterAddress(), certificates,
				(request) -> (tls != null) ? tls.url(request) : null);
	}

	@Bean
	ApiMvc apiMvc(Observations observations, IdentityGuard identity) {
		return new ApiMvc(observations, identity::check);
	}

}
