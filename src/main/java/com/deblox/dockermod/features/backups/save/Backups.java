package com.deblox.dockermod.features.backups.save;

import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.StreamOptions;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.records.BackupRecords;
import com.deblox.dockermod.features.backups.records.BackupSubjects;
import com.deblox.dockermod.features.deploys.extensions.TaskMount;
import com.deblox.dockermod.features.filesnapshots.SnapshotId;
import com.deblox.dockermod.features.filesnapshots.Snapshots;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.moves.MoveSelection;
import com.deblox.dockermod.features.moves.Moves;
import com.deblox.dockermod.features.moves.SourceFinder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.server.security.RoleRights;
import com.deblox.dockermod.server.web.BadRequests;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves backups on the node that received the request. The nodes that have the data do
 * the work.
 */
public final class Backups {

	private static final Duration PLAN_TIME = Duration.ofMinutes(2);

	private static final DockerPath PLAN = DockerPath.of("host", "move", "plan-backup");

	private final Cluster cluster;

	private final RoleRights rights;

	private final SourceFinder sources;

	private final Holds holds;

	private final BusyProjects busy;

	private final Snapshots snapshots;

	private final BackupSubjects subjects;

	private final ExpectedData expected;

	private final BackupImages images;

	private final BackupRecords records;

	private final LostData lostData;

	Backups(Cluster cluster, RoleRights rights, SourceFinder sources, Holds holds, BusyProjects busy,
			Snapshots snapshots, BackupSubjects subjects, ExpectedData expected, BackupRecords records,
			BackupImages images, LostData lostData) {
		this.lostData = lostData;
		this.images = images;
		this.records = records;
		this.expected = expected;
		this.subjects = subjects;
		this.snapshots = snapshots;
		this.cluster = cluster;
		this.rights = rights;
		this.sources = sources;
		this.holds = holds;
		this.busy = busy;
	}

	/** Lists what a backup of the whole cluster saves, and what the list can lack. */
	public Map<String, List<?>> list(RequestContext context) {
		checkRights(context);
		List<String> errors = new ArrayList<>(this.records.findLost());
		List<BackupSubject> all = this.subjects.list(context, errors::add)
			.stream()
			.filter((one) -> !this.records.isCopy(one))
			.toList();
		return Map.of("subjects", all, "changing", this.busy.changing(all), "withCommands",
				this.busy.withCommands(all, context), "withRuns", this.busy.withRuns(all), "errors", errors);
	}

	public void checkRights(RequestContext context) {
		this.rights.checkAdministration(context, Moves.USE);
	}

	/**
	 * Streams the volumes and folders of a project, a container or a volume, from each
	 * host that has some.
	 * @param output the identity of the file into which the client writes the archive
	 * @param mayBeEmpty whether a project without data gets an archive, too
	 * @param listener learns how the archive ends
	 * @return a tar archive. The caller closes it
	 */
	public EngineResponse backup(MoveOrder order, BackupMode mode, @Nullable String output, boolean mayBeEmpty,
			boolean withImages, RequestContext context, MergedBackup.Listener listener) {
		List<SourceFinder.Found> found = find(order, context);
		MoveOrder subject = found.getFirst().order();
		List<String> errors = new ArrayList<>();
		BackupManifest fields = BackupManifest.empty();
		Map<NodeName, BackupPlan.Summary> summaries = plan(found, mode, context, errors, fields);
		Map<NodeName, MoveOrder> orders = divide(subject, summaries, mayBeEmpty, errors);
		PlannedFields.addMounts(found, summaries, fields);
		PlannedFields.addProject(summaries, fields);
		fields.addContainers(this.expected.describeTasks(summaries));
		InputStream blobs = new SequenceInputStream(
				Objects.requireNonNullElse(openSnapshots(summaries, errors), InputStream.nullInputStream()),
				(withImages && fields.hasProject()) ? this.images.save(fields.containers(), fields, errors::add)
						: InputStream.nullInputStream());
		MergedBackup archive = new MergedBackup(
				orders.entrySet()
					.stream()
					.<Supplier<EngineResponse>>map((part) -> () -> Moves.execute(this.cluster, part.getKey(),
							request(mode.addTo(DockerPath.of("host", "backup")).with("output", output), part.getValue(),
									context)
								.withStreaming(StreamOptions.ANSWER)))
					.toList(),
				blobs, fields, errors, listener,
				(mode == BackupMode.STOP && found.size() > 1) ? reserve(summaries, context) : null);
		Map<String, List<String>> headers = new HashMap<>(Map.of("Content-Type", List.of("application/x-tar")));
		if (!errors.isEmpty() || !listener.deferred().isEmpty()) {
			headers.put(EngineResponse.INCOMPLETE, List.of("see manifest.json"));
		}
		return new EngineResponse(orders.keySet().iterator().next(), 200, headers, archive, archive::close);
	}

	/** Returns the blobs of the project's snapshots. */
	private @Nullable TarStream openSnapshots(Map<NodeName, BackupPlan.Summary> plans, List<String> errors) {
		List<SnapshotId> all = plans.values()
			.stream()
			.flatMap((plan) -> Stream.ofNullable(plan.project()))
			.findFirst()
			.map(SavedProject::snapshots)
			.orElse(List.of());
		if (all.isEmpty()) {
			return null;
		}
		try {
			List<String> ids = all.stream()
				.flatMap((one) -> this.snapshots.provide(one).stream())
				.distinct()
				.sorted()
				.toList();
			return TarStream.ofBlobs("snapshots/", ids, (id) -> this.snapshots.read(all.getFirst(), id)).withoutEnd();
		}
		catch (EngineException ex) {
			errors.add("The backup lacks files of the project. " + ex.getMessage() + ".");
			return null;
		}
	}

	/** Keeps other changes from falling between the parts of two hosts. */
	private Hold reserve(Map<NodeName, BackupPlan.Summary> plans, RequestContext context) {
		List<HoldScope> scopes = plans.values().stream().flatMap((plan) -> plan.holds().stream()).toList();
		return this.holds.take(ProjectChange.of(ProjectChange.Kind.BACKUP, context, scopes).asReservation());
	}

	/**
	 * Tells what a backup would save and stop, and throws if the backup would be refused.
	 */
	public JsonNode preview(MoveOrder order, BackupMode mode, boolean mayBeEmpty, RequestContext context) {
		List<SourceFinder.Found> found = find(order, context);
		MoveOrder subject = found.getFirst().order();
		List<String> errors = new ArrayList<>();
		ObjectNode preview = JsonNodeFactory.instance.objectNode()
			.put("kind", subject.kind())
			.put("name", subject.name());
		// a preview has the fields of a manifest that the plans give
		BackupManifest fields = new BackupManifest(preview);
		Map<NodeName, BackupPlan.Summary> plans = plan(found, mode, context, errors, fields);
		this.busy.findDisturbed(plans.values()).forEach(preview.putArray("disturbedRuns")::add);
		ArrayNode nodes = preview.putArray("nodes");
		divide(subject, plans, mayBeEmpty, errors).forEach((node, part) -> {
			BackupPlan.Summary plan = Objects.requireNonNull(plans.get(node));
			ObjectNode entry = nodes.addObject().put("dockerInstance", node.value()).put("stops", plan.stops());
			plan.sources()
				.keySet()
				.stream()
				.filter((source) -> !part.leave().contains(source))
				.forEach(entry.putArray("sources")::add);
			plan.stopped().forEach(entry.putArray("stopped")::add);
			Objects.requireNonNullElse(plan.notes(), List.<String>of()).forEach(fields::addNote);
		});
		PlannedFields.addMounts(found, plans, fields);
		PlannedFields.addSplit(plans.values(), preview);
		fields.setErrors(errors);
		return preview;
	}

	private List<SourceFinder.Found> find(MoveOrder order, RequestContext context) {
		checkRights(context);
		if (order.to() != null) {
			throw BadRequests.badRequest("A backup has no target: leave out the field \"to\"");
		}
		return this.sources.findAll(order, context);
	}

	private Map<NodeName, BackupPlan.Summary> plan(List<SourceFinder.Found> found, BackupMode mode,
			RequestContext context, List<String> errors, BackupManifest manifest) {
		Map<NodeName, String> lost = new LinkedHashMap<>();
		Map<NodeName, BackupPlan.Summary> plans = summaries(askForPlans(found, mode, context), lost);
		lost.forEach((node, reason) -> {
			if (this.expected.needsNothingFrom(node, plans.values(), context)) {
				manifest.addNote(node
						+ " did not answer, and has no data of the project. If a service runs only there, a restore needs its image from a registry or a build.");
			}
			else {
				errors.add("The backup lacks the data on " + node + ", if it has any: " + reason);
			}
		});
		errors.addAll(this.expected.findMissing(found.getFirst().order(), plans, context,
				(drift) -> manifest.addDrift(List.of(drift))));
		MoveOrder subject = found.getFirst().order();
		if (subject.kind().equals(MoveOrder.PROJECT)
				&& plans.values().stream().noneMatch(BackupPlan.Summary::hasContainers)
				&& found.getFirst().expectsContainers()) {
			errors.add(MoveSelection.withoutContainers(subject.name()));
		}
		this.lostData.findErrors(found.getFirst()).forEach(errors::add);
		for (TaskMount mount : this.expected.findUnsavedOfTasks(subject, plans)) {
			// projects have had complete backups beside such a task, which may never have
			// run
			Consumer<String> report = mount.scheduled() ? errors::add : manifest::addNote;
			report.accept("The backup lacks " + mount.describe()
					+ ": use a volume of the project, or name that mount in the label " + Labels.BACKUP_LEAVE + ".");
		}
		this.busy.findDisturbed(plans.values())
			.forEach((run) -> manifest.addNote("The backup stops containers while " + run
					+ " runs, which can fail that run: give their services the label " + Labels.BACKUP
					+ ", or run it at another time."));
		return plans;
	}

	private List<NodeResponse> askForPlans(List<SourceFinder.Found> found, BackupMode mode, RequestContext context) {
		return this.cluster.executeOn(found.stream().map(SourceFinder.Found::node).toList(),
				request(mode.addTo(PLAN), found.getFirst().order(), context));
	}

	/**
	 * Collects the plans. A lost host is only noted, because the data of the others is
	 * still worth saving.
	 */
	private static Map<NodeName, BackupPlan.Summary> summaries(List<NodeResponse> plans, Map<NodeName, String> lost) {
		Map<NodeName, BackupPlan.Summary> summaries = new LinkedHashMap<>();
		for (NodeResponse plan : plans) {
			NodeName node = Objects.requireNonNull(plan.node());
			if (plan instanceof NodeResponse.Failed failed) {
				if (!failed.failure().errorCode().isHostUnavailable()
						|| plans.stream().allMatch(NodeResponse::isError)) {
					throw failed.failure();
				}
				lost.put(node, String.valueOf(failed.errorMessage()));
			}
			else if (plan.isError()) {
				throw new EngineException(ErrorCode.INTERNAL, node, node + " has no plan: " + plan.errorMessage());
			}
			else {
				summaries.put(node, JsonMapper.shared().treeToValue(plan.json(), BackupPlan.Summary.class));
			}
		}
		return summaries;
	}

	/** Gives each volume and folder to one host, and leaves out the hosts without any. */
	static Map<NodeName, MoveOrder> divide(MoveOrder subject, Map<NodeName, BackupPlan.Summary> plans,
			boolean mayBeEmpty, List<String> errors) {
		// a name to leave out that matches nothing here can exist on a lost host
		if (errors.isEmpty()) {
			MoveOrder.checkMatched(subject.leave()
				.stream()
				.filter((left) -> plans.values().stream().allMatch((plan) -> plan.unmatched().contains(left)))
				.toList(), subject.name());
		}
		Map<NodeName, MoveOrder> orders = new LinkedHashMap<>();
		Map<String, NodeName> holders = new HashMap<>();
		plans.forEach((node, plan) -> plan.sources().forEach((source, storage) -> {
			NodeName first = storage.equals(BackupPlan.Summary.READ_ONLY) ? null : holders.putIfAbsent(source, node);
			if (first != null && !storage.equals(Objects.requireNonNull(plans.get(first)).sources().get(source))) {
				throw DataHost.refusal(first + " and " + node + " each have their own " + source
						+ ": make one backup for each host (--from)");
			}
			if (first != null && plan.stops()) {
				throw DataHost.refusal("Containers on " + first + " and " + node + " share " + source
						+ ", and a backup stops those of one host at a time: stop them yourself, or name its mounts in the label "
						+ Labels.BACKUP_LEAVE);
			}
		}));
		plans.forEach((node, plan) -> {
			errors.addAll(plan.errors());
			List<String> taken = plan.sources()
				.keySet()
				.stream()
				.filter((source) -> !holders.computeIfAbsent(source, (same) -> node).equals(node))
				.toList();
			if (taken.size() < plan.sources().size()) {
				orders.put(node, subject.leaving(taken));
			}
		});
		if (orders.isEmpty() && !mayBeEmpty) {
			throw BackupPlan.isEmpty(subject.name(), errors);
		}
		return orders.isEmpty() ? Map.of(plans.keySet().iterator().next(), subject) : orders;
	}

	private static EngineRequest request(DockerPath path, MoveOrder order, RequestContext context) {
		return EngineRequest.of("POST", path, context, Deadline.in(PLAN_TIME))
			.withBody(JsonMapper.shared().writeValueAsBytes(order.toJson()));
	}

}
