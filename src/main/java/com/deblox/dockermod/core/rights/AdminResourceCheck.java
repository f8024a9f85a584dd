package com.deblox.dockermod.core.rights;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks that an administrator's container does not use a volume or network of a user by
 * accident. Docker uses any volume that has the right name, and compose also any network.
 * A user can create one before the administrator does, and could then read or write the
 * data of the container.
 */
record AdminResourceCheck(UserObjects objects, EngineRequest request) {

	/**
	 * Returns the error if a create spec names a volume or a network of a user, or else
	 * {@code null}.
	 */
	@Nullable String findOfUser(JsonNode spec) {
		CreateRequest create = new CreateRequest(spec);
		// the administrator knows of the owner, even if the label is empty
		if (create.hasLabel(Caller.OWNER)) {
			return null;
		}
		// without compose, the administrator has named the network, which must exist
		Set<String> networks = create.label(Labels.PROJECT).isEmpty() ? Set.of() : networks(create);
		return Stream
			.concat(volumes(create.settings()).stream().map((name) -> find("volume", name)),
					networks.stream().map((name) -> find("network", name)))
			.filter((error) -> !error.isEmpty())
			.findFirst()
			.orElse(null);
	}

	private static Set<String> volumes(HostConfig hostConfig) {
		Set<String> names = new LinkedHashSet<>();
		hostConfig.binds().forEach((bind) -> names.add(bind.replaceFirst(":.*", "")));
		hostConfig.mounts().stream().filter(MountRequest::isVolume).map(MountRequest::source).forEach(names::add);
		names.removeIf((name) -> !UserObjects.isName(name));
		return names;
	}

	private static Set<String> networks(CreateRequest create) {
		Set<String> names = new LinkedHashSet<>(create.endpoints().propertyNames());
		names.add(create.settings().networkMode());
		names.removeIf((name) -> !UserObjects.isName(name) || UserObjects.COMMON_NETWORKS.contains(name));
		return names;
	}

	private String find(String kind, String name) {
		JsonNode found = this.objects.get(DockerPath.of(kind + "s", name), this.request);
		String owner = (found != null) ? UserObjects.ownerIn(found) : null;
		return (owner == null) ? ""
				: "The " + kind + " " + name + " belongs to " + owner + ", and this container does not: choose another "
						+ "name (with compose: another name for the project, by -p), or allow it with the label '"
						+ Caller.OWNER + "=' of the container";
	}

}
