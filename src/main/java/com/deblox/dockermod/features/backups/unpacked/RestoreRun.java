package com.deblox.dockermod.features.backups.unpacked;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import tools.jackson.databind.JsonNode;

/**
 * One restore on the node that has unpacked its archive.
 *
 * @param work the id of its helpers
 * @param progress gets the lines of its deploy
 */
public record RestoreRun(UnpackedArchive unpacked, String work, RestoreRequest request, RestoreReport report,
		Consumer<JsonNode> progress, RequestContext context) {

	public BackupManifest manifest() {
		return this.request.manifest();
	}

	public RestoreOptions options() {
		return this.request.options();
	}

	public NodeName home() {
		return this.request.home();
	}

	/**
	 * Gives the cluster the blobs of the project, without which compose cannot read it.
	 */
	public void storeBlobs(Snapshots snapshots) {
		SavedProject project = this.request.project();
		if (project != null && !project.snapshots().isEmpty()) {
			try (InputStream blobs = this.unpacked.openBlobs()) {
				snapshots.store(project.owner(), blobs);
			}
			catch (IOException ex) {
				throw EngineException.brokeOff(home(), ex);
			}
		}
	}

}
