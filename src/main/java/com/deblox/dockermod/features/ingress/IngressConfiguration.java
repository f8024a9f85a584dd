package com.deblox.dockermod.features.ingress;

import java.time.Clock;

import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.IdentityGuard;
import com.deblox.dockermod.cluster.replication.DurableMaps;
import com.deblox.dockermod.core.traffic.Departures;
import com.deblox.dockermod.features.ingress.certificates.AcmeIssuer;
import com.deblox.dockermod.features.ingress.certificates.DnsOrders;
import com.deblox.dockermod.features.ingress.certificates.LegoHelper;
import com.deblox.dockermod.features.ingress.certificates.Renewals;
import com.deblox.dockermod.features.ingress.checks.DeploySites;
import com.deblox.dockermod.features.ingress.checks.OpenSiteCheck;
import com.deblox.dockermod.features.ingress.checks.SitePlans;
import com.deblox.dockermod.features.ingress.checks.SiteRisks;
import com.deblox.dockermod.features.ingress.checks.SiteTraffic;
import com.deblox.dockermod.features.ingress.proxy.IngressHost;
import com.deblox.dockermod.features.ingress.proxy.ProxyContainer;
import com.deblox.dockermod.features.ingress.proxy.ProxySupply;
import com.deblox.dockermod.features.ingress.replicas.LocalReplicas;
import com.deblox.dockermod.features.ingress.replicas.NamespaceRules;
import com.deblox.dockermod.features.ingress.replicas.RoutePorts;
import com.deblox.dockermod.features.ingress.requests.AccessLog;
import com.deblox.dockermod.features.ingress.requests.LogCollector;
import com.deblox.dockermod.features.ingress.settings.ImagePulls;
import com.deblox.dockermod.features.ingress.settings.IngressProperties;
import com.deblox.dockermod.features.ingress.store.IngressEntry;
import com.deblox.dockermod.features.ingress.store.IngressStore;
import com.deblox.dockermod.features.ingress.store.Sites;

import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(IngressProperties.class)
@Import({ Sites.class, SitePlans.class, LocalReplicas.class, RoutePorts.class, NamespaceRules.class,
		ProxyContainer.class, ProxySupply.class, IngressHost.class, AcmeIssuer.class, Renewals.class, ImagePulls.class,
		LegoHelper.class, DnsOrders.class, IngressTasks.Parts.class, LabelWarnings.class, DeploySites.class,
		SiteRisks.class, OpenSiteCheck.class, SiteCheck.class, IngressFilter.class, AccessLog.class,
		LogCollector.class })
class IngressConfiguration {

	@Bean
	DomainProblems domainProblems(Sites sites) {
		return new DomainProblems(sites);
	}

	@Bean
	IngressStore ingressStore(DurableMaps maps, NodeName self, Clock clock) {
		return new IngressStore(maps.openBackedUp("ingress", IngressEntry.class, IngressStore::outlivesHosts), self,
				clock);
	}

	@Bean
	SiteTraffic siteTraffic(IngressStore store, Sites sites) {
		return new SiteTraffic(store, sites, SitePlans.START_TIME);
	}

	@Bean(initMethod = "start")
	IngressTasks ingressTasks(IngressTasks.Parts parts, IngressStore store, IdentityGuard identity, NodeName self,
			DaemonSubscription events, Departures departures) {
		IngressTasks tasks = new IngressTasks(parts, store, identity, self);
		events.addListener(tasks);
		departures.addListener(tasks);
		return tasks;
	}

}
