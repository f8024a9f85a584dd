package com.deblox.dockermod.features.backups.plan;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.features.compose.ComposeModel;

/**
 * The services that a restore leaves stopped. They get their data and their containers
 * like all others, so no other decision of the plan depends on them.
 */
record SkippedServices(List<String> names, ComposeModel model) {

	/** Refuses a choice with which the other services cannot start. */
	void check(RestoreNotes notes) {
		RestoreRequest.checkKnown("--skip", this.names, this.model.services().keySet().stream());
		this.model.allServices()
			.filter((other) -> !this.names.contains(other.name()) && other.replicas() > 0)
			.forEach((other) -> this.names.forEach((skipped) -> checkWithout(other, skipped, notes)));
	}

	private void checkWithout(ComposeService other, String skipped, RestoreNotes notes) {
		if (Stream.of("network_mode", "ipc", "pid")
			.anyMatch((key) -> other.json().path(key).asString("").equals("service:" + skipped))) {
			throw RestoreRefusals.because("the service " + other.name() + " shares a namespace with " + skipped
					+ ", and cannot start without it: add --skip " + other.name());
		}
		if (this.model.dependencies(other.name()).stream().anyMatch((needed) -> needed.service().equals(skipped))) {
			notes.warn("The service " + other.name() + " depends on " + skipped + ", and starts without it.");
		}
	}

}
