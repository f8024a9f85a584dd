package com.deblox.dockermod.features.audit;

import java.nio.file.Path;
import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.server.observability.AuditProperties;
import com.deblox.dockermod.server.observability.AuditSink;
import com.deblox.dockermod.server.observability.SubjectIndex;
import com.deblox.dockermod.server.security.RoleRights;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@Import({ AuditController.class, IndexedSubjects.class, ClusterAudit.class })
class AuditConfiguration {

	private static final String FOLDER = "audit";

	/**
	 * The web server needs the writer before the node joins a cluster, when the index
	 * does not exist yet. A node without a folder has no such bean.
	 */
	@Bean(initMethod = "start")
	@Nullable AuditWriter auditWriter(AuditProperties settings, StateFiles files, ObjectProvider<SubjectIndex> index,
			Clock clock) {
		Path folder = folder(settings, files);
		return (folder == null || !AuditSink.isSwitchedOn()) ? null : new AuditWriter(
				new AuditFolder(folder, settings.maxSize().toBytes(), clock), SingletonSupplier.of(index::getObject));
	}

	private static @Nullable Path folder(AuditProperties settings, StateFiles files) {
		if (settings.folder() != null) {
			return settings.folder();
		}
		String state = System.getenv("STATE_DIRECTORY");
		return (state != null) ? Path.of(state, FOLDER) : files.inCache(FOLDER).path();
	}

	@Bean
	AuditFilter auditFilter(NodeName self, RoleRights rights, ObjectProvider<AuditWriter> writer) {
		return new AuditFilter(self, rights, writer.getIfAvailable());
	}

}
