package com.deblox.dockermod.core.recreation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.client.MountRequest;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Recreates a container from its {@link CreateRecord}, for an update, a move or a
 * failover. Each of these has its own recovery after a crash.
 *
 * @param client the client of one host
 */
public record ContainerBuilder(EngineClient client) {

	/**
	 * Writes the request that recreates an inspected container of this host in its
	 * current configuration, with its owner, and without {@link TakenNames}. An inferred
	 * record has no files.
	 */
	public CreateRecord describe(ContainerDetails container) {
		return describe(container, () -> this.client.findImageOf(container));
	}

	public CreateRecord describe(ContainerDetails container, Supplier<ImageDetails> image) {
		JsonNode stored = this.client.findRecord(container.id());
		CreateRecord record = (stored != null) ? JsonMapper.shared().treeToValue(stored, CreateRecord.class)
				: RecordInference.of(container, image.get(), this.client);
		ObjectNode spec = CreateSpec.of(new TakenNames(container, this.client).removed(), record.spec());
		keepOwner(container, spec);
		keepSubpaths(container, spec, new HashSet<>());
		return record.withSpec(spec).withImage(new CreateRequest(spec).image(), record.doubts());
	}

	/**
	 * A container does not show the subpath of a mount that it has from
	 * {@code VolumesFrom}, so the container that declares the mount must tell it.
	 */
	private void keepSubpaths(ContainerDetails container, ObjectNode spec, Set<String> seen) {
		Set<String> declared = new HashSet<>();
		container.settings().binds().forEach((bind) -> declared.add(UnixPaths.clean((bind + ":").split(":", -1)[1])));
		for (MountRequest mount : container.settings().mounts()) {
			String target = UnixPaths.clean(mount.target());
			String subpath = mount.subpath();
			if (!seen.contains(target) && !subpath.isEmpty()) {
				new CreateRequest(spec).settings()
					.mounts()
					.stream()
					.filter((own) -> own.target().equals(target)
							&& own.json().path("Source").equals(mount.json().path("Source")))
					.forEach((own) -> ((ObjectNode) own.json()).withObjectProperty("VolumeOptions")
						.put("Subpath", subpath));
			}
			declared.add(target);
		}
		seen.addAll(declared);
		// the last container that has a path wins
		for (String from : container.settings().volumesFrom().reversed()) {
			ContainerDetails source = this.client.find(from.split(":", 2)[0]);
			if (source != null && seen.add(source.id())) {
				keepSubpaths(source, spec, seen);
			}
		}
	}

	/** The label in a request can have come from an image, by a tool that copied it. */
	private static void keepOwner(ContainerDetails container, ObjectNode spec) {
		String owner = container.owner();
		if (!owner.isEmpty() || spec.path(SpecValue.LABELS).has(Caller.OWNER)) {
			spec.withObjectProperty(SpecValue.LABELS).put(Caller.OWNER, owner);
		}
	}

	/**
	 * Makes the new container keep the host name of the old one, even if the daemon chose
	 * it.
	 * @param container the inspected old container
	 * @param record its record, which is changed
	 */
	public static void keepHostname(ContainerDetails container, CreateRecord record) {
		if (CreateSpec.canHaveHostname(container) && !container.networkMode().equals("host")) {
			record.spec().set(CreateSpec.HOSTNAME, container.config().path(CreateSpec.HOSTNAME));
		}
	}

	/**
	 * Finds the files that a client copied into an inspected container of this host.
	 * @param warn gets the warnings about uncertain files of a container without a record
	 */
	public CopiedFiles files(ContainerDetails container, CreateRecord record, Consumer<String> warn) {
		if (record.files() != null) {
			return record.files();
		}
		if (!container.hasLabel(Labels.PROJECT)) {
			return CopiedFiles.NONE;
		}
		ChangedFiles changes = ChangedFiles.of(container, this.client);
		Set<String> paths = new TreeSet<>(new ContainerFiles(this.client).findCopied(container, changes));
		List<String> inDoubt = changes.settings().filter((path) -> !paths.contains(path)).toList();
		paths.addAll(inDoubt);
		String remedy = "run 'docker compose up -d --force-recreate' through a node.";
		if (!inDoubt.isEmpty()) {
			warn.accept(container.name() + " keeps " + String.join(", ", inDoubt).replaceAll("\\p{Cc}", " ")
					+ ", which it has changed, because compose may have copied this in. To end the doubt, " + remedy);
		}
		if (changes.isCut()) {
			warn.accept(container.name()
					+ " has changed too many files to find all configs and secrets of compose among them. If it has any, "
					+ remedy);
		}
		return CopiedFiles.of(paths, container.id(), this.client);
	}

	/**
	 * Returns the image's name if that still points to the container's image, and
	 * otherwise the image's id.
	 */
	public String referenceToImage(ContainerDetails container, String imageName) {
		String id = container.imageId();
		try {
			return this.client.findImage(imageName).id().equals(id) ? imageName : id;
		}
		catch (EngineException ex) {
			// The lookup fails if the host with the name's newest image does not answer.
			return id;
		}
	}

	/**
	 * Removes the daemon's defaults, which a container without a create record shows as
	 * its own values. The node would refuse them from a user, and the daemon adds them
	 * again.
	 */
	public void removeDefaults(ObjectNode hostConfig) {
		if (hostConfig.path("CgroupnsMode").asString("").equals("host")) {
			hostConfig.remove("CgroupnsMode");
		}
		if (!hostConfig.path("MaskedPaths").isEmpty() && !hostConfig.path("ReadonlyPaths").isEmpty()) {
			hostConfig.remove(List.of("MaskedPaths", "ReadonlyPaths"));
		}
		String runtime = hostConfig.path("Runtime").asString("");
		if (runtime.equals("runc") || (!runtime.isEmpty() && isDefault("DefaultRuntime", runtime))) {
			hostConfig.remove("Runtime");
		}
		String driver = new HostConfig(hostConfig).logDriver();
		if (!List.of("", "json-file", "local", "none").contains(driver) && isDefault("LoggingDriver", driver)) {
			hostConfig.remove("LogConfig");
		}
	}

	private boolean isDefault(String field, String value) {
		return this.client.daemonSettings().path(field).asString("").equals(value);
	}

	/** Gives a new container the copied files of another one of this host. */
	public void copyFiles(CopiedFiles files, ContainerDetails from, String id) {
		files.write(id, this.client);
		ContainerFiles large = new ContainerFiles(this.client);
		for (String path : files.paths()) {
			large.ensureFolder(id, UnixPaths.parent(path));
			large.copy(from.id(), path, this.client, id);
		}
	}

	/**
	 * Creates a container with all its networks, and returns its id. {@link #complete}
	 * must follow.
	 */
	public String create(String name, CreateRecord record) {
		ObjectNode spec = record.spec().deepCopy();
		NetworkEndpoints endpoints = NetworkEndpoints.takeFrom(spec);
		DockerPath path = DockerPath.of("containers", "create").with("name", name).with("platform", record.platform());
		String id = DockerObject.of(this.client.post(path, spec)).id();
		try {
			endpoints.connectOthers(id, this.client);
			return id;
		}
		catch (DaemonError ex) {
			this.client.removeWithVolumes(id);
			throw ex;
		}
	}

	/**
	 * Gives a new container the parts of its record that its create does not show.
	 * @param id the container, which has its files by now
	 * @param files the files that its client once copied
	 * @return {@code false} if the container has no record: its node cannot store it
	 */
	public boolean complete(String id, CreateRecord record, CopiedFiles files) {
		try {
			this.client.privileged()
				.post(DockerPath.of("containers", id, "record"), JsonMapper.shared()
					.valueToTree(record.withFiles(files).withSpec(JsonNodeFactory.instance.objectNode())));
			return true;
		}
		catch (DaemonError ex) {
			if (ex.status() != ErrorCode.NOT_FOUND.status()) {
				throw ex;
			}
			return false;
		}
	}

}
