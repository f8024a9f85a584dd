package com.deblox.dockermod.features.overlay;

import com.deblox.dockermod.base.bytes.Sha256;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;

/**
 * A container as the choice of addresses sees it. It need not exist yet.
 *
 * @param name its name, or an empty string if the daemon will choose one
 * @param labelled its spec, its row in a list, or its details
 */
record Applicant(String name, DockerObject labelled) {

	static Applicant of(ContainerSummary row) {
		return new Applicant(row.name(), row);
	}

	/**
	 * Returns a word that it shares with its replicas and replacements. An image that
	 * compose has built has the label of a service, too, but not that of one-offs.
	 */
	String service() {
		String service = this.labelled.hasLabel(Labels.ONE_OFF)
				? LocalNetwork.projectOf(this.labelled) + "/" + this.labelled.label(Labels.SERVICE)
				: TemporaryName.lasting(this.name);
		return Sha256.hex(service).substring(0, DockerFormat.SHORT_ID);
	}

	boolean isOneOff() {
		return this.labelled.label(Labels.ONE_OFF).equals("True");
	}

	/**
	 * Whether it starts only after another container has stopped for it, as in an update
	 * or in compose's recreate. A replica that starts first lacks compose's label.
	 */
	boolean succeeds(ContainerSummary old) {
		boolean isOfCompose = this.labelled.hasLabel(Labels.COMPOSE_REPLACE)
				&& this.name.startsWith(old.id().substring(0, DockerFormat.SHORT_ID) + "_");
		return (isOfCompose || this.name.equals(TemporaryName.NEW.of(old.name())))
				&& service().equals(of(old).service());
	}

	/** Whether one of the two replaces the other, or both are the same container. */
	boolean hasPlaceOf(ContainerSummary other) {
		return TemporaryName.lasting(this.name).equals(TemporaryName.lasting(other.name()));
	}

}
