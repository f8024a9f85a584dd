package com.deblox.dockermod.dockerapi;

import java.util.concurrent.atomic.AtomicInteger;

import com.deblox.dockermod.builds.UserBuilds;
import com.deblox.dockermod.cluster.Nodes;
import com.deblox.dockermod.engine.NodeName;
import com.deblox.dockermod.images.ImageIndex;
import com.deblox.dockermod.observability.Observations;
import com.deblox.dockermod.placement.Locations;
import com.deblox.dockermod.placement.Placement;
import com.deblox.dockermod.provisioning.ContainerCreator;
import com.deblox.dockermod.provisioning.NetworkSupply;
import com.deblox.dockermod.restarts.ComposeDeploys;
import com.deblox.dockermod.rights.ImageNames;
import com.deblox.dockermod.rights.ImageResolver;
import com.deblox.dockermod.routing.Cluster;
import com.deblox.dockermod.routing.OperationDeadlines;
import com.deblox.dockermod.security.RoleRights;
import com.deblox.dockermod.web.OpenStreams;
import com.deblox.dockermod.web.ShutdownFilter;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans of this package.
 */
@Configuration(proxyBeanMethods = false)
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
			ImageIndex images, ImageResolver resolver, ImageNames names) {
		ClusterRequests requests = new ClusterRequests(cluster, deadlines::quick);
		return new ImageRoutes(requests, new NetworkNames(requests, networks.use()), placement::choose,
				images::isOutdated, images::onlyHolders, resolver, names.areBuildsAllowed());
	}

	@Bean
	RouteTable routeTable(Cluster cluster, OperationDeadlines deadlines, ContainerCreator creator, ImageRoutes images,
			Locations locations, NetworkSupply networks, SupportedVersions versions, UserBuilds builds) {
		return RouteTable
			.of(new ClusterRequests(cluster, deadlines::quick), creator::create, images, locations, networks, versions)
			.withBuildsOfUsers(builds::execute);
	}

	@Bean
	ShutdownFilter shutdownFilter() {
		return new ShutdownFilter(DockerPathReader::isDockerPath);
	}

	/**
	 * Runs after authentication: during shutdown, unauthenticated callers still get 401.
	 */
	@Bean
	FilterRegistrationBean<ShutdownFilter> shutdownFilterRegistration(ShutdownFilter filter) {
		FilterRegistrationBean<ShutdownFilter> registration = new FilterRegistrationBean<>(filter);
		registration.setOrder(AFTER_SECURITY - 1);
		return registration;
	}

	@Bean
	FilterRegistrationBean<DockerApiFilter> dockerApiFilter(Nodes nodes, RouteTable routes, SupportedVersions versions,
			RoleRights rights, OpenStreams streams, Observations observations, ComposeDeploys deploys) {
		DockerPathReader paths = new DockerPathReader(
				(name) -> NodeName.isValid(name) && nodes.find(new NodeName(name)) != null);
		FilterRegistrationBean<DockerApiFilter> registration = new FilterRegistrationBean<>(new DockerApiFilter(paths,
				routes.behind(deploys), versions, new RequestReader(), rights, streams, observations));
		registration.setOrder(AFTER_SECURITY);
		return registration;
	}

}
