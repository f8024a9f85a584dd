package com.deblox.dockermod.frontends.dockerapi;

import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.TaskClock;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.placement.Locations;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.projects.ProjectDirectory;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.provisioning.NetworkSupply;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.rights.UserImageNames;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.builds.UserBuilds;
import com.deblox.dockermod.features.failover.ComposeUpFilter;
import com.deblox.dockermod.features.git.ComposeUpPause;
import com.deblox.dockermod.features.recovery.LostDataGuard;
import com.deblox.dockermod.features.secrets.SecretRoutes;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.OpenStreams;
import com.deblox.dockermod.server.web.ShutdownFilter;
import com.deblox.dockermod.server.web.WaitingClients;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import(DockerApiConfiguration.Features.class)
class DockerApiConfiguration {

	/** After Spring Security's chain. */
	private static final int AFTER_SECURITY = 0;

	@Bean
	SupportedVersions supportedVersions(Cluster cluster, Nodes nodes) {
		AtomicInteger changes = new AtomicInteger();
		nodes.addListener(changes::incrementAndGet);
		return new SupportedVersions(cluster, changes::get);
	}

	@Bean
	ImageRoutes imageRoutes(Cluster cluster, OperationDeadlines deadlines, Placement placement, NetworkSupply networks,
			ImageIndex images, ImageResolver resolver, UserImageNames names) {
		ClusterRequests requests = new ClusterRequests(cluster, deadlines::quick);
		return new ImageRoutes(requests, new NetworkNames(requests, networks.use()), placement::choose,
				images::isOutdated, images::onlyHolders, resolver, names.areBuildsAllowed());
	}

	@Bean
	ClusterRequests clusterRequests(Cluster cluster, OperationDeadlines deadlines) {
		return new ClusterRequests(cluster, deadlines::quick);
	}

	@Bean
	RouteTable routeTable(ClusterRequests requests, ContainerCreator creator, ImageRoutes images, Locations locations,
			NetworkSupply networks, SupportedVersions versions, Departures departures, ProjectDirectory projects) {
		return RouteTable.of(requests, creator::create, images, locations, networks, versions, departures, projects);
	}

	@Bean
	ShutdownFilter shutdownFilter() {
		return new ShutdownFilter(DockerPathReader::isDockerPath);
	}

	/**
	 * Runs after authentication: during shutdown, unauthenticated clients still get 401.
	 */
	@Bean
	FilterRegistrationBean<ShutdownFilter> shutdownFilterRegistration(ShutdownFilter filter) {
		FilterRegistrationBean<ShutdownFilter> registration = new FilterRegistrationBean<>(filter);
		registration.setOrder(AFTER_SECURITY - 1);
		return registration;
	}

	@Bean
	FilterRegistrationBean<DockerApiFilter> dockerApiFilter(Nodes nodes, RouteTable routes, SupportedVersions versions,
			RoleRights rights, OpenStreams streams, Observations observations, Features features) {
		DockerPathReader paths = new DockerPathReader(
				(name) -> NodeName.isValid(name) && nodes.find(new NodeName(name)) != null);
		FilterRegistrationBean<DockerApiFilter> registration = new FilterRegistrationBean<>(
				new DockerApiFilter(paths, features.addTo(routes), versions, new RequestReader(), rights, streams,
						new WaitingClients(new TaskClock()), observations));
		registration.setOrder(AFTER_SECURITY);
		return registration;
	}

	/** The features that answer or watch some operations. */
	record Features(UserBuilds builds, ComposeUpFilter deploys, LostDataGuard lostData, SecretRoutes secrets,
			ComposeUpPause branches) {

		RouteTable addTo(RouteTable routes) {
			return routes.withBuildsOfUsers(this.builds::execute)
				.with(this.secrets.handlers())
				.behind(this.branches)
				.behind(this.lostData)
				.behind(this.deploys);
		}

	}

}
