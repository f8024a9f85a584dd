package com.deblox.dockermod.features.backups;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.projectfiles.ProjectId;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Carries out a {@link RestorePlan} when the deploy asks for its steps. */
final class RestoredData implements DeployData {

	/** Marks the manifest of the data that a restore has set aside. */
	static final String FORMER = "former";

	private final RestoreOrder order;

	private final RestorePlan plan;

	private final SavedProject project;

	private final DataSwap swap;

	private final List<HostSwap> hosts;

	private final JsonNode former;

	private final Map<NodeName, VolumeDetails> staged = new HashMap<>();

	private final List<String> loaded = new CopyOnWriteArrayList<>();

	RestoredData(RestoreOrder order, SavedProject project, RestorePlan plan, List<ContainerSummary> current) {
		this.order = order;
		this.plan = plan;
		this.project = project;
		RequestId request = RequestId.random();
		// no host sweeps the helpers with such an id, because the deploy's journal
		// removes them
		this.swap = new DataSwap(request.spanId(), request.value(), project.name(), project.owner(), false,
				plan.parts());
		this.hosts = this.swap.on(order.services().hosts());
		this.former = formerVolume().isPresent() ? describeFormer(project, current)
				: JsonNodeFactory.instance.objectNode();
	}

	/**
	 * Describes the project as it is now, so that a restore of the former data brings it
	 * back.
	 */
	private JsonNode describeFormer(SavedProject project, List<ContainerSummary> current) {
		BackupFilter.Services services = this.order.services();
		ObjectNode manifest = ((ObjectNode) this.order.manifest()).deepCopy()
			.retain("format", "kind", "name", "mounts")
			.put(FORMER, true);
		SavedProject files = Objects.requireNonNullElse(services.catalog().filesOf(project.name(), project.owner()),
				project);
		List<ContainerDetails> inspected = current.stream()
			.map((row) -> this.order.open(ProjectCatalog.nodeOf(row)).client().inspect(row.id()))
			.toList();
		manifest.putPOJO(ProjectRestore.PROJECT, files);
		manifest.putPOJO(BackupTrailer.DRIFT,
				services.expected()
					.findDrift(new ProjectId(project.name(), project.owner(), this.order.home().value()), files,
							inspected.stream(), this.order.context()));
		List<SavedContainer> containers = new ArrayList<>(services.images().describe(inspected));
		this.order.saved()
			.containers()
			.stream()
			.filter((one) -> current.stream().noneMatch(one::hasPlaceOf))
			.map(SavedContainer::absent)
			.forEach(containers::add);
		manifest.putPOJO(ProjectRestore.CONTAINERS, containers);
		for (DataSwap.Part part : this.swap.parts()) {
			part.replaced()
				.stream()
				.flatMap((name) -> Stream.ofNullable(this.plan.specs().get(name)))
				.forEach((volume) -> manifest.withArrayProperty("volumes").add(volume.json()));
			part.replacedPaths().forEach(manifest.withArrayProperty("folders")::add);
			part.left().forEach((path) -> manifest.withArrayProperty("leftOut").addObject().put("path", path));
		}
		return manifest;
	}

	/** Returns the name of the volumes that get the former data, if there is any. */
	Optional<String> formerVolume() {
		return this.hosts.stream()
			.filter((host) -> !host.part().replaced().isEmpty())
			.map(HostSwap::former)
			.findFirst();
	}

	String work() {
		return this.swap.work();
	}

	List<String> loaded() {
		return this.loaded;
	}

	List<SavedDump> unloaded() {
		return this.plan.dumps().keySet().stream().filter((dump) -> !this.loaded.contains(dump.container())).toList();
	}

	@Override
	public boolean outlastsFailedDump() {
		return this.plan.outlastsFailedDump();
	}

	@Override
	public void removeUnloaded() {
		for (SavedDump dump : unloaded()) {
			this.order.services()
				.projectBackups()
				.containersOf(this.project)
				.stream()
				.filter(Objects.requireNonNull(this.plan.dumps().get(dump))::hasPlaceOf)
				.forEach((row) -> this.order.open(ProjectCatalog.nodeOf(row)).client().remove(row.id()));
		}
	}

	@Override
	public JsonNode journal(boolean isUsed) {
		return JsonMapper.shared().valueToTree(this.swap.withUse(isUsed));
	}

	@Override
	public Map<String, Map<String, String>> anonymousVolumes() {
		return this.plan.anonymousVolumes();
	}

	@Override
	public void stage() {
		this.hosts.forEach((host) -> this.staged.put(host.host().name(), host.stage(this.order.unpacked())));
	}

	@Override
	public void write(Consumer<String> output) {
		for (HostSwap host : this.hosts) {
			host.write(Objects.requireNonNull(this.staged.get(host.host().name())), this.plan.specs(),
					this.order.home(), this.former);
			output.accept("Data on " + host.host().name() + "  Restored");
		}
		// the unpacked archive goes with its request, and could have lost files meanwhile
		if (!this.order.unpacked().host().client().inspect(this.order.unpacked().name()).isRunning()) {
			throw DataHost.refusal("The restore was given up while it wrote its data: repeat it");
		}
	}

	@Override
	public void checkHost(String service, NodeName host) {
		List<NodeName> planned = this.plan.hostsWithFolders(service);
		if (!planned.isEmpty() && !planned.contains(host)) {
			throw DataHost
				.refusal("The service " + service + " would start on " + host + ", and its folders are restored on "
						+ planned.getFirst() + ": change its affinities, or name another node after the file");
		}
	}

	@Override
	public Set<String> loaders() {
		return this.plan.loaders();
	}

	@Override
	public boolean load(ContainerSummary container, NodeName host, Consumer<String> output) {
		boolean restarts = false;
		for (Map.Entry<SavedDump, SavedContainer> dump : this.plan.dumps().entrySet()) {
			if (dump.getValue().hasPlaceOf(container)) {
				output.accept("Container " + container.name() + "  Loading its dump");
				restarts |= new DumpRestore(this.order).load(dump.getKey(), container.id(), this.order.open(host));
				this.loaded.add(dump.getKey().container());
			}
		}
		return restarts;
	}

}
