package com.deblox.dockermod.features.backups.unpacked;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.CheckedBackup;
import com.deblox.dockermod.base.archive.PieceFiles;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.storage.FullDisk;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.server.web.BadRequests;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * A backup in the volume of a helper, with the commands of {@code copy.sh} that work on
 * it.
 */
public record UnpackedArchive(HelperContainer helper) {

	/** Starts a helper with an empty volume, which goes with the helpers of its work. */
	public static UnpackedArchive create(DataHost host, String work) {
		return new UnpackedArchive(
				HelperContainer.start(host, work, "restore", List.of(HelperContainer.Mount.writableRoot(""))));
	}

	public DataHost host() {
		return this.helper.host();
	}

	public VolumeDetails volume() {
		EngineClient client = host().client();
		return client.volume(client.inspect(this.helper.name()).volumes().findFirst().orElseThrow());
	}

	public boolean isOpen() {
		return host().client().inspect(this.helper.name()).isRunning();
	}

	/** Unpacks and checks the upload of a client, and closes it. */
	public BackupManifest unpack(InputStream tar, boolean withFolders) {
		CheckedBackup checked = new CheckedBackup(tar);
		try (tar) {
			BackupManifest manifest = read(
					this.helper.feed(checked, withFolders ? List.of("folders") : List.of(), "restore"));
			manifest.checkFormat();
			return manifest;
		}
		catch (JacksonException ex) {
			throw BadRequests.badRequest("The manifest.json of the archive is no JSON: send a backup of DockerMod");
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(host().name(), ex);
		}
		catch (EngineException ex) {
			if (checked.damage() != null) {
				throw BadRequests.badRequest("Nothing was restored. " + checked.damage());
			}
			throw (ex.errorCode() != ErrorCode.CONFLICT || FullDisk.isCause(ex.getMessage())) ? ex : BadRequests
				.badRequest(
						"Nothing was restored: send a whole backup, as a tar without compression. " + ex.getMessage());
		}
	}

	/** Adds what a node has packed from another unpacked archive. */
	public BackupManifest add(InputStream tar) {
		return read(this.helper.feed(tar, List.of("folders"), "restore"));
	}

	/** Copies some trees and the manifest to another host. */
	public void copyTo(UnpackedArchive other, List<String> trees) {
		other.helper.feed(this.helper.open(trees, "pick", BackupManifest.FILE), List.of("folders"), "restore");
	}

	/** Returns those of some trees that it lacks. */
	public List<String> absent(List<String> trees) {
		return Stream.of(this.helper.open(trees, "absent").text().split("\0", -1))
			.filter((tree) -> !tree.isEmpty())
			.toList();
	}

	/** Tells of each tree whether it is a folder, and fails if one is absent. */
	public List<Boolean> areFolders(List<String> trees) {
		return this.helper.open(trees, "types").text().lines().map("d"::equals).toList();
	}

	public boolean hasFiles(String tree) {
		return this.helper.open(List.of(tree), "empty").text().isBlank();
	}

	/** Joins the {@link PieceFiles} of a tree. */
	public HelperCommand openPieces(String tree) {
		return this.helper.open(List.of(tree), "dump");
	}

	/** Packs the blobs of the project's snapshots. */
	InputStream openBlobs() {
		return this.helper.open(List.of(), "blobs");
	}

	/** Gives some trees new names. */
	public void regroup(Map<String, String> trees) {
		this.helper
			.open(trees.entrySet().stream().flatMap((tree) -> Stream.of(tree.getKey(), tree.getValue())).toList(),
					"regroup")
			.text();
	}

	private static BackupManifest read(String manifest) {
		return BackupManifest.of(JsonMapper.shared().readTree(manifest));
	}

}
