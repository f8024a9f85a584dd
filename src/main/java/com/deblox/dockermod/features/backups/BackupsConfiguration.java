package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.moves.SourceFinder;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ BackupsController.class, BackupFilter.Services.class, BackupImages.class, Restores.class })
class BackupsConfiguration {

	@Bean
	BackupFilter backupFilter(NodeName self, RoleRights rights, ObjectProvider<BackupFilter.Services> services) {
		return new BackupFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

	@Bean
	Backups backups(Cluster cluster, RoleRights rights, ContainerIndex containers, ResourceIndex resources) {
		return new Backups(cluster, rights, new SourceFinder(cluster, containers, resources));
	}

}
