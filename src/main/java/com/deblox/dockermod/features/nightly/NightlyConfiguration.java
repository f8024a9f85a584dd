package com.deblox.dockermod.features.nightly;

import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ NightlyBackups.class, BackupSetups.class, ReplacedHosts.class, RunLease.class, CopyRemoval.class,
		NightlyController.class })
class NightlyConfiguration {

}
