package com.deblox.dockermod.features.backups;

import java.time.Clock;
import java.time.Duration;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.tasks.BackgroundTask;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.server.security.RoleRights;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(BackupProperties.class)
@Import({ BackupSubjects.class, BackupsController.class, BackupFilter.Services.class, BackupImages.class,
		BackupJournals.class, Backups.class, ExpectedData.class, RestoreCheck.class, Restores.class,
		UnpackedBackups.class, DataSwap.Settlement.class, ProjectBackups.class })
class BackupsConfiguration {

	@Bean
	BackupRecords backupRecords(DurableMaps maps, BackupSubjects subjects, BackupProperties properties, Clock clock) {
		return new BackupRecords(maps.openBackedUp("backups", BackupRecord.class, BackupSubject.CLUSTER.key()::equals),
				subjects, properties.maxAge(), clock);
	}

	@Bean
	BackgroundTask backedUpProjects(BackupRecords records) {
		return BackgroundTask.of("backed-up-projects", records::followProjects).every(Duration.ofSeconds(5)).start();
	}

	@Bean
	BackupFilter backupFilter(NodeName self, RoleRights rights, ObjectProvider<BackupFilter.Services> services) {
		return new BackupFilter(self, rights, SingletonSupplier.of(services::getObject));
	}

}
