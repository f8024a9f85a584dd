package com.deblox.dockermod.core.provisioning;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.Engines;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.images.ImageTagFilter;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.placement.Placement;
import com.deblox.dockermod.core.routing.FanOut;
import com.deblox.dockermod.core.routing.NameClaims;
import com.deblox.dockermod.core.routing.NetworkUse;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.PlaceClaims;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.node.MissingNode;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RegistryProperties.class)
@Import({ ImageSupply.Sources.class, UserOrders.class, ContainerCreator.class })
class ProvisioningConfiguration {

	@Bean
	ImageCopier imageCopies(Engines engines, OperationDeadlines deadlines, RegistryLogins logins) {
		return new ImageCopier(engines::of, deadlines::pull, logins::addTo);
	}

	@Bean(initMethod = "start")
	ImageReconciler imageReconciler(NodeName self, ImageIndex index, ImageCopier copies, ImageTagFilter images) {
		ImageReconciler reconciler = new ImageReconciler(self, index, copies, images::isReceiving, System::nanoTime);
		index.onChange(reconciler::reconcileSoon);
		return reconciler;
	}

	@Bean
	BuildPreparation buildPreparation(ImageReconciler reconciler, ImageTagFilter images) {
		BuildPreparation preparation = new BuildPreparation(reconciler);
		images.beforeBuild(preparation::prepare);
		return preparation;
	}

	@Bean
	SingleCreate singleCreate(FanOut fanOut, NameClaims names, ContainerIndex index, OperationDeadlines deadlines,
			ResourceIndex resources) {
		return new SingleCreate(fanOut, names, index, deadlines, new VolumeSupply(resources, fanOut, deadlines));
	}

	@Bean
	OverlayPlanner overlayPlanner(Nodes nodes, FanOut fanOut, OperationDeadlines deadlines, ResourceIndex resources,
			NetworkUse networks, PlaceClaims claims, OverlayProperties properties, Placement placement) {
		return new OverlayPlanner(new OverlayPlanner.Hosts(nodes, fanOut, deadlines), resources, networks, claims,
				properties, placement::spreads);
	}

	@Bean
	NetworkSupply networkSupply(FanOut fanOut, NetworkUse networks, OperationDeadlines deadlines,
			OverlayPlanner overlays) {
		return new NetworkSupply(fanOut::askNames, networks, deadlines::quick, overlays);
	}

	@Bean
	RegistryLogins registryLogins(RegistryProperties properties, NodeName self, RegistryLogins.Stored stored) {
		return new RegistryLogins(properties.credentials(), self, MissingNode.getInstance(), stored);
	}

}
