package com.deblox.dockermod.features.compose;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.server.web.BadRequests;

/**
 * Finds the settings of a project that cannot work in the node's sandbox.
 */
record ModelCheck(List<ComposeService> services) {

	private static final int MOST_CONTAINERS = 500;

	/** These keys need another program, or the socket and the logins of the host. */
	private static final List<String> REFUSED = List.of("provider", "models", "use_api_socket");

	/**
	 * Refuses a project that cannot work here, and returns warnings.
	 * @param isBuilt whether a client builds its images
	 */
	List<String> run(boolean isBuilt) {
		if (services().isEmpty()) {
			throw BadRequests
				.badRequest("The project has no service: add one, or choose a profile with COMPOSE_PROFILES in .env, "
						+ "or with 'dockermod secret set -p PROJECT --plain COMPOSE_PROFILES=NAME'");
		}
		if (services().stream().mapToLong(ComposeService::replicas).sum() > MOST_CONTAINERS) {
			throw BadRequests.badRequest("The project has more than " + MOST_CONTAINERS
					+ " containers: split it, or start it with the docker command");
		}
		List<String> warnings = new ArrayList<>();
		services().forEach((service) -> {
			String name = service.name();
			for (String key : REFUSED) {
				if (service.has(key)) {
					throw BadRequests.badRequest("The service " + name + " has \"" + key
							+ ":\", which needs programs or files of the host: remove it, or start the project with the docker command");
				}
			}
			if (service.mounts().anyMatch((mount) -> (mount.source() + "/").contains("/~/"))) {
				throw BadRequests.badRequest("The service " + name
						+ " mounts a path with ~, and compose has no home folder here: write the whole path");
			}
			if (service.has("build") && !isBuilt) {
				warnings.add("The service " + name
						+ " has \"build:\", and nothing is built here. It starts only if its image exists.");
			}
		});
		return warnings;
	}

}
