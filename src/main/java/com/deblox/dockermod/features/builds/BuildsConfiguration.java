package com.deblox.dockermod.features.builds;

import java.nio.file.Path;

import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.core.images.ImageIndex;
import com.deblox.dockermod.core.rights.ImageResolver;
import com.deblox.dockermod.core.rights.UserImageNames;
import com.deblox.dockermod.core.routing.Cluster;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.util.FileSystemUtils;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(BuildersProperties.class)
@Import({ BuildersCheck.class, BuildsFilter.class })
class BuildsConfiguration {

	/** The cluster depends on the filters of this host, so it is looked up lazily. */
	@Bean
	Builders builders(BuildersProperties settings, UserImageNames names, ImageResolver resolver, ImageIndex images,
			ObjectProvider<Cluster> cluster, StateFiles files) {
		Path cache = files.inCache("base-images").path();
		if (cache != null) {
			// left over if the node was killed during a build
			FileSystemUtils.deleteRecursively(cache.toFile());
		}
		Path folder = (cache != null) ? cache : Path.of(System.getProperty("java.io.tmpdir"));
		BaseImages bases = new BaseImages(resolver, images, cluster::getObject);
		return new Builders(settings, names, (address) -> new RegistryMirror(bases, address, folder));
	}

	@Bean
	UserBuilds userBuilds(Cluster cluster, UserImageNames names) {
		return new UserBuilds(cluster, names);
	}

}
