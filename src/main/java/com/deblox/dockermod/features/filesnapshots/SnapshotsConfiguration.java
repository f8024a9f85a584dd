package com.deblox.dockermod.features.filesnapshots;

import java.time.Clock;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.core.routing.Cluster;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.function.SingletonSupplier;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SnapshotProperties.class)
@Import({ SnapshotFilter.class, SnapshotEditor.class })
class SnapshotsConfiguration {

	@Bean
	BlobStore blobStore(NodeName self, StateFiles files, Clock clock) {
		return new BlobStore(self, files.inState("snapshots").path(), clock);
	}

	@Bean
	Snapshots snapshots(BlobStore blobs, ObjectProvider<Cluster> cluster) {
		return new Snapshots(blobs, SingletonSupplier.of(cluster::getObject));
	}

}
