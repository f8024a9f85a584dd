package com.deblox.dockermod.features.backups.databases;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.features.helpers.DataHost;

/** Reads the labels with which a container asks for the way in which it is saved. */
public final class BackupLabels {

	private BackupLabels() {
	}

	/** Returns a label's value, or an empty string if only the image has the label. */
	public static String read(String label, ContainerDetails container, DataHost host) {
		return (!container.label(label).isBlank() && Provenance.isRequested(label, container, host.client()))
				? container.label(label).strip() : "";
	}

}
