package com.deblox.dockermod.features.overlay;

import java.nio.file.Path;
import java.time.Clock;

import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.storage.StateFiles;
import com.deblox.dockermod.cluster.membership.HostNotices;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.BrokenPaths;
import com.deblox.dockermod.core.networks.ChosenAddresses;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ OverlayDirectory.class, OverlayFilter.class, NeighbourClient.class, Attachments.class, OverlayCheck.class,
		NameTables.class, PathProblems.class, LookedUpAddresses.class })
class OverlayConfiguration {

	@Bean
	ChangeSignal overlaySignal(Nodes nodes, ResourceIndex resources) {
		ChangeSignal signal = new ChangeSignal();
		nodes.addListener(signal::send);
		resources.onNetworkChange(signal::send);
		return signal;
	}

	@Bean
	LocalSegments localSegments(DockerEngine daemon, DaemonSubscription events, ChangeSignal signal) {
		LocalSegments local = new LocalSegments(daemon, signal);
		events.addListener(local);
		return local;
	}

	@Bean
	Neighbours neighbours(OverlayDirectory directory, NeighbourClient wire, ChangeSignal signal, StateFiles files) {
		return new Neighbours(directory, wire, signal, files.inCache("neighbours"));
	}

	@Bean(initMethod = "start")
	NamePublisher namePublisher(NameTables tables, StateFiles files, HostNotices notices) {
		NamePublisher publisher = new NamePublisher(tables, files, notices);
		tables.departures().addListener(publisher);
		return publisher;
	}

	@Bean(initMethod = "start")
	Overlays overlays(LocalSegments local, Neighbours neighbours, OverlayDirectory directory, ChangeSignal signal,
			NamePublisher names) {
		return new Overlays(local, neighbours, directory, signal, names);
	}

	@Bean
	DockerRules dockerRules(StateFiles files, DaemonSubscription events) {
		DockerRules rules = DockerRules.ofThisHost(files.inCache("docker-rules"));
		events.addListener(rules);
		return rules;
	}

	@Bean(initMethod = "start")
	PathWatch pathWatch(Attachments attachments, NeighbourClient wire, DockerRules rules, BrokenPaths cluster,
			Clock clock) {
		return new PathWatch(attachments::paths, wire, rules::areLost, attachments::isForwardingDropped, cluster::share,
				clock);
	}

	@Bean
	HostResolvers hostResolvers() {
		return new HostResolvers(Path.of("/"));
	}

	@Bean
	LastingAddresses lastingAddresses(DockerEngine daemon, OverlayDirectory directory, LocalSegments local,
			ChosenAddresses chosen, StateFiles files) {
		return new LastingAddresses(daemon, directory.self(), local, chosen,
				new AddressLedger(files.inCache("addresses")));
	}

	@Bean
	NameMasks nameMasks(Attachments attachments, LastingAddresses addresses, DockerEngine daemon) {
		return new NameMasks(attachments, addresses, daemon);
	}

}
