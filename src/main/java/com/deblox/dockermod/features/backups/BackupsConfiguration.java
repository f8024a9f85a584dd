package com.deblox.dockermod.features.backups;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ BackupsController.class, BackupFilter.Services.class, BackupImages.class, BackupJournals.class, Backups.class,
		Restores.class })
class BackupsConfiguration {

	@Bean
	BackupFilter backupFilter(NodeName self, RoleRights rights, ObjectProvider<BackupFilter.Services> services) {
		return new BackupFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

}
