package com.deblox.dockermod.frontends.actions;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.provisioning.ContainerCreator;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.core.routing.NodeAdministration;
import com.deblox.dockermod.core.routing.OperationDeadlines;
import com.deblox.dockermod.core.routing.RoutingProperties;
import com.deblox.dockermod.core.templates.Templates;
import com.deblox.dockermod.features.moves.MoveActions;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.features.updates.ContainerUpdater;
import com.deblox.dockermod.server.observability.Observations;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ActionsConfiguration {

	@Bean
	CreateActions createActions(Cluster cluster, ContainerCreator creator, Templates templates,
			RoutingProperties properties, RoleRights rights) {
		return new CreateActions(cluster, creator::create, templates, properties.maxInstances(), rights);
	}

	@Bean
	PlacementPreview placementPreview(ActionTable actions, CreateActions creates, ContainerCreator creator,
			ConcurrencyLimit actionLimit) {
		return new PlacementPreview(actions, creates, creator::preview, actionLimit);
	}

	@Bean
	ActionTable actionTable(CreateActions creates, Cluster cluster, OperationDeadlines deadlines, ContainerIndex index,
			NodeAdministration nodes, ContainerUpdater updater, Moves moves, ImageResolver names) {
		return new ActionTable(creates, new ContainerActions(cluster, deadlines, updater::update),
				new LogsAction(cluster, deadlines), new ListActions(cluster, deadlines),
				new ImageActions(cluster, deadlines, names),
				new NodeActions(cluster, index::load, nodes::register, nodes::unregister), new MoveActions(moves));
	}

	@Bean
	ConcurrencyLimit actionLimit() {
		return new ConcurrencyLimit(ConcurrencyLimit.LIMIT);
	}

	@Bean
	ActionService actionService(IdentityGuard identity, ActionTable actions, ConcurrencyLimit actionLimit,
			Observations observations) {
		return new ActionService(identity::check, actions, actionLimit, observations);
	}

	@Bean
	ActionController actionController(ActionService actions, NodeName self) {
		return new ActionController(actions, self, ProgramVersion.current());
	}

}
