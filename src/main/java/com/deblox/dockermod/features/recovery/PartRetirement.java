package com.deblox.dockermod.features.recovery;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.base.tasks.Concurrently;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.routing.PlaceClaims;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.ToolContainers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retires the containers, volumes and networks of this host that were replaced while it
 * was gone. It deletes no data, and each step can be repeated after a crash.
 */
record PartRetirement(LostParts parts, DataHosts hosts, ToolContainers tools, ContainerIndex index,
		PlaceClaims claims) {

	private static final Logger logger = LoggerFactory.getLogger(PartRetirement.class);

	private static final String SUFFIX = ".dockermod-replaced-";

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss")
		.withZone(ZoneOffset.UTC);

	void stop(LostPart part) {
		EngineClient client = this.hosts.self(RequestContext.ofNode()).client();
		stop(findOld(part, client), client);
	}

	private static void stop(List<ContainerSummary> old, EngineClient client) {
		Concurrently.forEach(old, (row) -> new Retirement(client).retire(row.id()));
	}

	/** Returns the part with the data that it has set aside. */
	LostPart retire(LostPart part) {
		DataHost self = this.hosts.self(RequestContext.ofNode());
		EngineClient client = self.client();
		List<ContainerSummary> old = findOld(part, client);
		stop(old, client);
		// no file describes a container outside projects, so it stays, with its volumes
		List<ContainerSummary> removed = part.name().isEmpty() ? List.of() : old;
		List<String> ids = removed.stream().map(ContainerSummary::id).toList();
		Map<Boolean, List<VolumeDetails>> isFree = Stream
			.concat(replaced(part).filter(LostPart.Data::isNamedVolume).map(LostPart.Data::source),
					removed.stream()
						.filter((row) -> !Project.isOneOff(row))
						.flatMap(ContainerSummary::volumes)
						.filter(DockerFormat::isId))
			.distinct()
			.flatMap((name) -> Stream.ofNullable(client.findVolume(name)))
			.collect(Collectors.groupingBy((volume) -> client.list("volume", volume.name())
				.stream()
				.allMatch((row) -> ids.contains(row.id()))));
		List<VolumeDetails> free = isFree.getOrDefault(true, List.of());
		List<VolumeDetails> moved = free.stream().filter(HostVolumes::hasOwnData).toList();
		UnaryOperator<String> newName = (name) -> name + SUFFIX + TIME.format(Instant.ofEpochMilli(part.lost()));
		List<String> aside = Stream
			.of(part.setAside().stream(), moved.stream().map(VolumeDetails::name).map(newName),
					isFree.getOrDefault(false, List.of()).stream().map(VolumeDetails::name),
					free.stream().map((volume) -> volume.option("device")).filter((path) -> path.startsWith("/")),
					replaced(part).filter((data) -> data.isFolder() && !part.name().isEmpty())
						.map(LostPart.Data::source))
			.flatMap(Function.identity())
			.distinct()
			.toList();
		LostPart noted = this.parts.observe(part, part.withSetAside(aside));
		if (!noted.setAside().containsAll(aside)) {
			return noted;
		}
		if (!moved.isEmpty()) {
			this.tools.use((work) -> {
				new HostVolumes(self, work).setAside(moved, newName);
				return moved;
			});
		}
		if (part.home() && part.otherHomes().isEmpty() && !part.name().isEmpty()
				&& !(old.isEmpty() && free.isEmpty())) {
			// or this node's clients would mean a copy of their own, and start it empty
			this.claims.moved(part.project().key(), self.name(), client.context());
		}
		old.forEach((row) -> discard(row, part, client));
		free.forEach((volume) -> client.executeIfFound("DELETE", DockerPath.of("volumes", volume.name())));
		if (part.state() == LostPart.State.REPLACED) {
			removeNetworks(part, client);
		}
		return noted;
	}

	private Stream<LostPart.Data> replaced(LostPart part) {
		return part.data().stream().filter((data) -> this.parts.isReplaced(part, data));
	}

	/** Also finds the containers that this host has created while it was cut off. */
	private List<ContainerSummary> findOld(LostPart part, EngineClient client) {
		List<LostPart.Container> replaced = part.containers().stream().filter(LostPart.Container::replaced).toList();
		if (part.name().isEmpty()) {
			return replaced.stream()
				.flatMap((one) -> client.list("id", one.id()).stream())
				.filter((row) -> !TemporaryName.isRetired(row.name()))
				.toList();
		}
		List<String> volumes = replaced(part).filter(LostPart.Data::isNamedVolume).map(LostPart.Data::source).toList();
		return client.list("label", Labels.PROJECT + "=" + part.name())
			.stream()
			.filter((row) -> row.volumes().anyMatch(volumes::contains)
					|| (Project.isOneOff(row) && part.state() == LostPart.State.REPLACED && this.parts.competes(part))
					|| replaced.stream()
						.anyMatch((one) -> one.id().equals(row.id())
								|| (one.name().equals(row.name()) && runsElsewhere(row, part))))
			.filter((row) -> Stream.ofNullable(client.find(row.id()))
				.anyMatch((one) -> one.owner().equals(part.owner())))
			.toList();
	}

	private boolean runsElsewhere(ContainerSummary row, LostPart part) {
		return this.index.byName(row.name())
			.stream()
			.anyMatch((other) -> other.isRunning() && other.projectName().equals(part.project())
					&& this.hosts.nodes().up().contains(other.node()) && !other.node().equals(this.hosts.nodes().self())
					&& !part.otherHomes().contains(other.home().value()));
	}

	private static void discard(ContainerSummary old, LostPart part, EngineClient client) {
		if (part.name().isEmpty()) {
			client.rename(old.id(), TemporaryName.retired(old.name(), old.id()));
		}
		else {
			new Retirement(client).discard(old.id());
		}
		logger.info("This host has retired {}, which was replaced while the host was gone", old.name());
	}

	/**
	 * The project can have new networks of these names. A host gets one again when a
	 * container needs it.
	 */
	private static void removeNetworks(LostPart part, EngineClient client) {
		client.get(DockerPath.of("networks").withFilter("label", List.of(Labels.PROJECT + "=" + part.name())))
			.valueStream()
			.map(NetworkDetails::new)
			.filter((network) -> network.label(Caller.OWNER).equals(part.owner())
					&& client.list("network", network.name()).isEmpty())
			.forEach((network) -> client.executeIfFound("DELETE", DockerPath.of("networks", network.name())));
	}

}
