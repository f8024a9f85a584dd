package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.function.Consumer;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import tools.jackson.databind.JsonNode;

/** One restore on the node that has unpacked its archive. */
record RestoreOrder(HelperContainer unpacked, String work, JsonNode manifest, ProjectRestore saved,
		RestoreSelection choice, RestoreReport report, Consumer<JsonNode> progress, RequestContext context) {

	BackupFilter.Services services() {
		return this.saved.services();
	}

	NodeName home() {
		return this.unpacked.host().name();
	}

	DataHost open(NodeName node) {
		return services().hosts().open(node, RequestContext.ofNode());
	}

	/** Returns the folders of the archive that the client wants. */
	List<String> folders() {
		return DockerFormat.texts(this.manifest.path("folders"))
			.stream()
			.filter((path) -> !UnixPaths.isIn(path, this.choice.leave()))
			.toList();
	}

	/** Whether containers could write to a folder of the archive. */
	boolean wasWritten(String folder) {
		return DockerFormat.texts(this.manifest.path(BackupPlan.WRITTEN)).contains(folder);
	}

}
