package com.deblox.dockermod.features.backups.databases;

import java.util.Map;
import java.util.TreeMap;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The container that a service will get, as far as the rules for databases read it.
 */
final class PlannedContainer {

	private PlannedContainer() {
	}

	static ContainerDetails of(ComposeService service, ImageDetails image) {
		ObjectNode json = JsonNodeFactory.instance.objectNode().put("Name", "/the service " + service.name());
		String ofImage = image.isMissing() ? "/unknown"
				: DatabasePaths.variable(image.config(), DatabasePaths.PGDATA).findFirst().orElse("");
		json.putObject("Config")
			.putArray("Env")
			.add(DatabasePaths.PGDATA + "=" + service.environment().getOrDefault(DatabasePaths.PGDATA, ofImage));
		service.labels().forEach(json.withObjectProperty("Config").putObject("Labels")::put);
		Map.of("command", "Cmd", "entrypoint", "Entrypoint", "working_dir", "WorkingDir")
			.forEach((key, field) -> json.withObjectProperty("Config")
				.set(field, service.json().hasNonNull(key) ? service.json().get(key) : image.config().get(field)));
		Map<String, Boolean> stores = new TreeMap<>();
		image.volumePaths().forEach((path) -> stores.put(UnixPaths.clean(path), true));
		service.tmpfsPaths().forEach((path) -> stores.put(path, false));
		service.mounts()
			.forEach((mount) -> stores.put(mount.destination(),
					!mount.isReadOnly() && (mount.isVolume() || mount.isBind())));
		stores.forEach((path, isWritable) -> json.withArrayProperty("Mounts")
			.addObject()
			.put("Type", "volume")
			.put("Destination", path)
			.put("RW", isWritable));
		return new ContainerDetails(json);
	}

}
