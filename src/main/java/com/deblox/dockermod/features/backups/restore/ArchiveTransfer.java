package com.deblox.dockermod.features.backups.restore;

import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.tasks.RunOnce;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.plan.RestoreRefusals;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.moves.Moves;
import tools.jackson.databind.JsonNode;

/**
 * Copies a backup that lies unpacked in volumes: the data that a restore has set aside,
 * or an upload that has turned out to belong to another host.
 */
public record ArchiveTransfer(Cluster cluster, DataHosts hosts, ToolContainers tools) {

	/** Answers with an archive of this host's volume. */
	public EngineResponse send(String volume) {
		DataHost self = this.hosts.self(RequestContext.ofNode());
		String work = this.tools.begin();
		try {
			// by its folder, so that Docker can still remove the volume with its own
			// helper
			HelperCommand tar = HelperContainer
				.start(self, work, "backup",
						List.of(new HelperContainer.Mount(self.client().volume(volume).mountpoint(), "", false)))
				.open(List.of("."), "pick");
			return new EngineResponse(self.name(), 200, Map.of("Content-Type", List.of("application/x-tar")), tar,
					new RunOnce(() -> {
						tar.close();
						Thread.ofVirtual().name("backup-end").start(() -> this.tools.end(work));
					}));
		}
		catch (RuntimeException ex) {
			this.tools.end(work);
			throw ex;
		}
	}

	/**
	 * Gives a helper the content of all volumes with a name, and returns the manifest.
	 */
	BackupManifest gather(String volume, UnpackedArchive target, RequestContext context) {
		RestoreRefusals.checkName("volume", volume);
		BackupManifest manifest = null;
		for (NodeName node : this.hosts.nodes().up()) {
			VolumeDetails found = this.hosts.open(node, RequestContext.ofNode()).client().findVolume(volume);
			// a user could give any content this name
			if (found != null && found.owner().isEmpty()) {
				try (EngineResponse tar = Moves.execute(this.cluster, node,
						EngineRequest
							.of("POST", DockerPath.of("host", "backup").with(RestoreOptions.UNPACKED, volume), context,
									Deadline.whileActive(HelperCommand.SILENCE))
							.withStreaming(StreamOptions.ANSWER))) {
					manifest = target.add(tar.body());
				}
			}
		}
		if (manifest == null) {
			throw DataHost
				.refusal("No available host has the volume " + volume + ": name one that a restore has printed");
		}
		if (manifest.isFormerData()) {
			checkWhole(manifest, volume, target);
		}
		return manifest;
	}

	private static void checkWhole(BackupManifest manifest, String volume, UnpackedArchive target) {
		List<String> absent = target.absent(
				Stream
					.concat(manifest.volumes().stream().map((one) -> HostVolumes.tree(one.name())),
							MovedFolder.treesOf(manifest.folders()).stream())
					.toList());
		if (!absent.isEmpty()) {
			throw RestoreRefusals.because("the available volumes " + volume + " lack " + String.join(" ", absent)
					+ ": bring their host back, or copy the rest by hand");
		}
	}

	/** Lets another node restore what a helper of this one has unpacked. */
	JsonNode passOn(UnpackedArchive unpacked, NodeName home, RestoreOptions options, Consumer<JsonNode> progress,
			RequestContext context) {
		return RestoreForwarder.send(this.cluster, home,
				options.from(unpacked.volume().name()).addTo(RestoreForwarder.PATH), InputStream.nullInputStream(),
				progress, context);
	}

}
