package com.deblox.dockermod.features.updates;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.server.rest.ApiController;
import com.deblox.dockermod.server.rest.ObservedRequests;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import com.deblox.dockermod.server.web.BodyReader;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import tools.jackson.databind.JsonNode;

/**
 * Stores, lists and removes the cluster's registry logins, and never reveals a password.
 */
@ApiController
class RegistriesController {

	private static final int MAX_BODY = 16 * 1024;

	private final StoredLogins logins;

	private final RoleRights rights;

	RegistriesController(StoredLogins logins, RoleRights rights) {
		this.logins = logins;
		this.rights = rights;
	}

	@GetMapping("/cluster/registries")
	Logins list(HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "list the logins for registries");
		return new Logins(this.logins.all()
			.stream()
			.map((login) -> new Login(login.registry(), Instant.ofEpochMilli(login.changed()).toString()))
			.toList());
	}

	@PutMapping("/cluster/registries/{registry}")
	Logins store(@PathVariable String registry, HttpServletRequest request) throws IOException {
		String name = check(registry, request);
		byte[] body = BodyReader.read(request.getInputStream(), MAX_BODY + 1,
				ObservedRequests.context(request).caller());
		// Parse leniently, because a strict parser's error could quote the password.
		JsonNode entry = DockerFormat.readLeniently(body);
		if (body.length > MAX_BODY || RegistryLogins.header(entry, name) == null) {
			throw BadRequests.badRequest(
					"The body is no login of at most 16 KiB: write it as in {\"username\": \"ada\", \"password\": \"secret\"}");
		}
		this.logins.put(name, entry.toString());
		return list(request);
	}

	@DeleteMapping("/cluster/registries/{registry}")
	Logins remove(@PathVariable String registry, HttpServletRequest request) {
		String name = check(registry, request);
		if (this.logins.find(name) == null) {
			throw new EngineException(ErrorCode.NOT_FOUND, null,
					"The cluster has no login for " + name + ": 'dockermod registry list' shows those that it has");
		}
		this.logins.put(name, "");
		return list(request);
	}

	private String check(String registry, HttpServletRequest request) {
		this.rights.checkAdministration(ObservedRequests.context(request), "change the logins for registries");
		String name = registry.toLowerCase(Locale.ROOT);
		if (!name.matches("[a-z0-9.:\\[\\]-]{1,260}") || !ImageReference.registry(name + "/image").equals(name)) {
			throw BadRequests.badRequest("\"" + BadRequests.shown(registry)
					+ "\" is no registry: write it as in the name of an image, such as registry.example.com:5000 or docker.io");
		}
		return name;
	}

	/** The stored logins. */
	record Logins(List<Login> registries) {
	}

	/** A stored login, without its credentials. */
	record Login(String registry, String stored) {
	}

}
