package com.deblox.dockermod.features.backups.restore;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.SavedContainer;
import com.deblox.dockermod.base.archive.SavedDump;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.features.backups.journal.DataSwap;
import com.deblox.dockermod.features.backups.journal.HostSwap;
import com.deblox.dockermod.features.backups.plan.RestorePlan;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Carries out a {@link RestorePlan} when the deploy asks for its steps. */
final class DeployDataSteps implements DeployData {

	private final RestoreRun run;

	private final RestorePlan plan;

	private final SavedProject project;

	private final DataSwap swap;

	private final List<HostSwap> swaps;

	private final BackupManifest former;

	private final DataHosts hosts;

	private final ProjectAdoption projects;

	private final DumpLoader dumps;

	private final Map<NodeName, VolumeDetails> staged = new HashMap<>();

	private final List<String> loaded = new CopyOnWriteArrayList<>();

	private final List<String> failed = new CopyOnWriteArrayList<>();

	DeployDataSteps(RestoreRun run, SavedProject project, RestorePlan plan, BackupManifest former, DataHosts hosts,
			ProjectAdoption projects, DumpLoader dumps) {
		this.run = run;
		this.plan = plan;
		this.project = project;
		RequestId request = RequestId.random();
		// no host sweeps the helpers with such an id, because the deploy's journal
		// removes them
		this.swap = new DataSwap(request.spanId(), request.value(), project.name(), project.owner(), false,
				plan.parts());
		this.swaps = this.swap.on(hosts);
		this.former = former;
		this.hosts = hosts;
		this.projects = projects;
		this.dumps = dumps;
	}

	/** Returns the name of the volumes that get the former data, if there is any. */
	Optional<String> formerVolume() {
		return this.swaps.stream()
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
			this.projects.containersOf(this.project)
				.stream()
				.filter(Objects.requireNonNull(this.plan.dumps().get(dump))::hasPlaceOf)
				.forEach((row) -> open(ProjectCatalog.nodeOf(row)).client().remove(row.id()));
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
		this.swaps.forEach((host) -> this.staged.put(host.host().name(), host.stage(this.run.unpacked())));
	}

	@Override
	public void write(Consumer<String> output) {
		for (HostSwap host : this.swaps) {
			host.write(Objects.requireNonNull(this.staged.get(host.host().name())), this.plan.specs(), this.run.home(),
					this.former);
			output.accept("Data on " + host.host().name() + "  Restored");
		}
		// the unpacked archive goes with its request, and could have lost files meanwhile
		if (!this.run.unpacked().isOpen()) {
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
	public List<String> skipped() {
		return this.run.options().skipped();
	}

	@Override
	public void noteFailed(List<String> services) {
		this.failed.addAll(services);
	}

	List<String> failed() {
		return this.failed;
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
				restarts |= this.dumps.load(this.run, dump.getKey(), container.id(), open(host));
				this.loaded.add(dump.getKey().container());
			}
		}
		return restarts;
	}

	private DataHost open(NodeName node) {
		return this.hosts.open(node, RequestContext.ofNode());
	}

}
