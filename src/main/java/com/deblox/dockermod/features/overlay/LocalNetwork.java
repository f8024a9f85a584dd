package com.deblox.dockermod.features.overlay;

import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.networks.Overlay;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * An overlay that this host's daemon has.
 *
 * @param idOfDaemon the id that the daemon gave it
 * @param mtu the size of its largest packet
 * @param project its compose project, or an empty string
 * @param isolates whether Docker drops the packets between its containers
 * @param overlay its addresses
 */
record LocalNetwork(String name, String idOfDaemon, int mtu, String project, boolean isInternal, boolean isolates,
		Overlay overlay) {

	/** Reads a network of the daemon, or returns {@code null} if it is no overlay. */
	static @Nullable LocalNetwork of(JsonNode network) {
		Overlay overlay = Overlay.of(network);
		NetworkDetails details = new NetworkDetails(network);
		// the id becomes the name of the bridge in rules and commands
		if (overlay == null || !DockerFormat.isId(details.id())) {
			return null;
		}
		return new LocalNetwork(details.exactName(), details.id(),
				details.options().path(Overlay.MTU).asInt(overlay.mtu()), projectOf(details), details.isInternal(),
				details.options().path("com.docker.network.bridge.enable_icc").asString("").matches("(?i)0|f|false"),
				overlay);
	}

	/** Returns the compose project of a network or a container, or an empty string. */
	static String projectOf(DockerObject object) {
		return ProjectName.of(object.labels().path(Caller.OWNER).asString(null), object.label(Labels.PROJECT)).key();
	}

	String bridge() {
		return "br-" + this.idOfDaemon.substring(0, DockerFormat.SHORT_ID);
	}

	String id() {
		return this.overlay.id();
	}

	String gateway() {
		return this.overlay.gateway();
	}

}
