package com.deblox.dockermod.features.overlay;

import java.nio.file.Path;

import com.deblox.dockermod.base.docker.DaemonSubscription;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.cluster.discovery.StateFiles;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.peer.PeerStreams;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.networks.FreeSubnets;
import com.deblox.dockermod.core.networks.OverlayProperties;
import com.deblox.dockermod.core.traffic.Departures;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

@Configuration(proxyBeanMethods = false)
@Import({ OverlayDirectory.class, OverlayFilter.class })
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
	NeighbourClient neighbourClient(PeerStreams streams) {
		return new NeighbourClient(streams);
	}

	@Bean
	Neighbours neighbours(OverlayDirectory directory, NeighbourClient wire, ChangeSignal signal, StateFiles files) {
		return new Neighbours(directory, wire, signal, files.inCache("neighbours"));
	}

	@Bean(initMethod = "start")
	Overlays overlays(LocalSegments local, Neighbours neighbours, OverlayDirectory directory, ChangeSignal signal,
			HostResolvers resolvers, Departures departures) {
		departures.addListener((ids) -> ids.stream().anyMatch(local::has));
		return new Overlays(local, neighbours, directory, signal, resolvers, departures);
	}

	@Bean
	HostResolvers hostResolvers() {
		return new HostResolvers(Path.of("/"));
	}

	@Bean
	Attachments attachments(LocalSegments local, Neighbours neighbours, OverlayDirectory directory,
			HostResolvers resolvers) {
		return new Attachments(local, neighbours, directory, resolvers);
	}

	@Bean
	NameMasks nameMasks(Attachments attachments, DockerEngine daemon) {
		return new NameMasks(attachments, daemon);
	}

	@Bean
	OverlayCheck overlayCheck(FreeSubnets subnets, OverlayProperties properties, Attachments attachments,
			Overlays overlays, NeighbourClient wire, NameMasks masks) {
		return new OverlayCheck(subnets, properties, attachments, overlays, wire, masks);
	}

}
