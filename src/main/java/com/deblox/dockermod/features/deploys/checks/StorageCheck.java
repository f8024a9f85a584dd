package com.deblox.dockermod.features.deploys.checks;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.findings.FindingKind;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.checks.MountedStorage.Kind;
import com.deblox.dockermod.features.deploys.checks.ServiceMounts.Evidence;
import com.deblox.dockermod.features.deploys.checks.ServiceMounts.Replica;
import com.deblox.dockermod.features.deploys.history.Deploy;
import com.deblox.dockermod.features.deploys.plan.DeployPlan;
import com.deblox.dockermod.features.deploys.plan.DeployStep.Action;
import com.deblox.dockermod.features.projectfiles.Findings;
import org.jspecify.annotations.Nullable;

/**
 * Compares where each service had its data with where it will have it. A service must
 * find the same files at each of these paths, unless somebody has moved them. Each
 * instance serves one check.
 */
final class StorageCheck {

	private final DeployPlan plan;

	private final ServiceMounts mounts;

	private final StorageSearch search;

	private final Function<String, ImageDetails> images;

	/** The deploy to which a rollback returns. */
	private final @Nullable Deploy target;

	private final Map<String, Map<String, String>> takenAlong = new HashMap<>();

	private final List<StorageChange> changes = new ArrayList<>();

	StorageCheck(DeployPlan plan, ServiceMounts mounts, StorageSearch search, Function<String, ImageDetails> images,
			@Nullable Deploy target) {
		this.plan = plan;
		this.mounts = mounts;
		this.search = search;
		this.images = images;
		this.target = target;
	}

	/**
	 * Reports each service that would start on other or empty storage.
	 * @return the volumes that new replicas get in the place of new anonymous ones, by
	 * service and number, as in {@code db/1}, and by their paths
	 */
	Map<String, Map<String, String>> run() {
		compareAll();
		this.changes.forEach(this::judge);
		if (!this.mounts.unknown().isEmpty()) {
			this.plan.findings()
				.report(FindingKind.EMPTY_STORAGE,
						"Compose can no longer read the files of the last deploy, so nothing tells where "
								+ String.join(", ", this.mounts.unknown())
								+ " had data: compare your mounts with the volumes that 'docker volume ls' lists.");
		}
		return this.takenAlong;
	}

	/**
	 * Reports only what a new image can have changed, by the volumes that it declares.
	 */
	void runAfterPull() {
		compareAll();
		this.changes.stream()
			.filter((change) -> change.before().kind() == Kind.VOLUME || change.after().kind() == Kind.ANONYMOUS)
			.forEach(this::judge);
	}

	private void compareAll() {
		ComposeModel model = this.plan.model();
		Set<String> former = this.mounts.formerServices();
		Set<String> wanted = new TreeSet<>(model.services().keySet());
		wanted.addAll(model.tasks().keySet());
		List<String> added = wanted.stream().filter((name) -> !former.contains(name)).toList();
		wanted.stream()
			.filter((name) -> !model.keeps(name) && !this.plan.services(Action.WAIT).contains(name))
			.forEach((name) -> this.mounts.former(name).forEach(this::compare));
		former.stream()
			.filter((name) -> !added.isEmpty() && !wanted.contains(name) && !model.keeps(name))
			.forEach((name) -> this.mounts.former(name).forEach((replica) -> compareRemoved(replica, added)));
		this.search.expect(this.changes.stream().flatMap((change) -> Stream.of(change.before(), change.after())));
	}

	private void compare(Replica replica) {
		String service = replica.service();
		boolean stays = replica.hasContainer() && !this.plan.replaced().contains(service);
		Map<String, MountedStorage> wanted = stays ? replica.mounts() : wanted(service, replica);
		ComposeService settings = this.plan.model().service(service);
		boolean isSurplus = isSurplus(replica);
		Set<String> paths = new TreeSet<>(replica.mounts().keySet());
		// a new mount can hide a part of the data
		wanted.forEach((path, storage) -> {
			if (storage.isWritable() && !this.search.isSent(storage)) {
				paths.add(path);
			}
		});
		for (String path : paths) {
			MountedStorage before = MountedStorage.at(path, replica.mounts());
			MountedStorage after = MountedStorage.at(path, wanted);
			boolean isBorrowed = settings.has("volumes_from") && !wanted.containsKey(path);
			boolean isOfReplica = before.isAnonymousVolume() || after.kind() == Kind.ANONYMOUS;
			if (before.holdsData() && !isBorrowed && !(isOfReplica && isSurplus)) {
				this.changes.add(new StorageChange(replica, service, path, before, after));
			}
		}
	}

	/** Whether the files ask for too few replicas to give this one a successor. */
	private boolean isSurplus(Replica replica) {
		ComposeModel model = this.plan.model();
		return model.tasks().containsKey(replica.service())
				|| (!replica.hasContainer() && replica.number().matches("\\d{1,9}")
						&& Long.parseLong(replica.number()) > model.service(replica.service()).replicas());
	}

	/**
	 * A new service takes the place of a removed one if it keeps data at the same path,
	 * or writes to the same storage.
	 */
	private void compareRemoved(Replica replica, List<String> added) {
		replica.mounts().forEach((path, before) -> {
			List<StorageChange> heirs = new ArrayList<>();
			for (String service : before.holdsData() ? added : List.<String>of()) {
				Map<String, MountedStorage> wanted = withImage(service, Set.of());
				if (wanted.getOrDefault(path, MountedStorage.NONE).isWritable()
						|| wanted.values().stream().anyMatch((one) -> one.holdsData() && one.showsSameFiles(before))) {
					heirs.add(new StorageChange(replica, service, path, before, MountedStorage.at(path, wanted)));
				}
			}
			this.changes.addAll(heirs.stream()
				.filter((heir) -> heir.after().showsSameFiles(before))
				.findFirst()
				.map(List::of)
				.orElse(heirs));
		});
	}

	/** Returns the mounts of a replica's successor, and chooses its anonymous volumes. */
	private Map<String, MountedStorage> wanted(String service, Replica replica) {
		Map<String, String> ofTarget = (this.target == null) ? Map.of()
				: ServiceMounts.anonymousOf(this.target, service).getOrDefault(replica.number(), Map.of());
		Set<String> known = new TreeSet<>(ofTarget.keySet());
		replica.mounts().forEach((path, storage) -> {
			if (storage.isAnonymousVolume()) {
				known.add(path);
			}
		});
		Map<String, MountedStorage> wanted = withImage(service, known);
		wanted.replaceAll((path, storage) -> (storage.kind() != Kind.ANONYMOUS) ? storage
				: choose(replica, path, ofTarget.get(path)).orElse(storage));
		return wanted;
	}

	/**
	 * Adds the volumes that the image declares to the mounts of the files.
	 * @param known their paths, for as long as no host has that image
	 */
	private Map<String, MountedStorage> withImage(String service, Set<String> known) {
		Map<String, MountedStorage> wanted = new TreeMap<>(this.mounts.of(this.plan.model(), service));
		if (this.plan.model().tasks().containsKey(service)) {
			// the anonymous volumes of a task end with its run
			wanted.values().removeIf((storage) -> storage.kind() == Kind.ANONYMOUS);
			return wanted;
		}
		ImageDetails image = this.images.apply(this.plan.model().imageOf(service));
		(image.isMissing() ? known : image.volumePaths())
			.forEach((path) -> wanted.putIfAbsent(UnixPaths.clean(path), MountedStorage.ANONYMOUS));
		return wanted;
	}

	/**
	 * As with compose, a replica keeps the volume that it has at a path. Only a rollback
	 * returns from other storage to the anonymous volume of its deploy.
	 */
	private Optional<MountedStorage> choose(Replica replica, String path, @Nullable String ofTarget) {
		MountedStorage had = replica.mounts().getOrDefault(path, MountedStorage.NONE);
		Optional<MountedStorage> earlier = Optional.ofNullable(ofTarget)
			.map((name) -> MountedStorage.volume(name, "", Map.of(), true))
			.filter((volume) -> !volume.showsSameFiles(had) && this.search.exists(volume));
		Optional<MountedStorage> own = Optional.of(had)
			.filter((volume) -> volume.kind() == Kind.VOLUME)
			.map((volume) -> new MountedStorage(Kind.VOLUME, volume.source(), "", volume.device(), true))
			.filter((volume) -> replica.hasContainer() || this.search.hasVolume(volume.source()));
		if (own.isPresent() && had.isAnonymousVolume()) {
			earlier.ifPresent((volume) -> this.plan.findings()
				.report(FindingKind.FORMER_VOLUME, "The service " + replica.service() + " keeps its current " + path
						+ ". Its data from the time of that deploy is in the volume " + volume.source() + "."));
			if (replica.hasContainer()) {
				return own;
			}
		}
		Optional<MountedStorage> chosen = had.isAnonymousVolume() ? own.or(() -> earlier) : earlier.or(() -> own);
		chosen.ifPresent((volume) -> this.takenAlong
			.computeIfAbsent(replica.service() + "/" + replica.number(), (key) -> new HashMap<>())
			.put(path, volume.source()));
		return chosen;
	}

	private void judge(StorageChange change) {
		if (isOfSentFile(change) || isLostWithHost(change)) {
			return;
		}
		MountedStorage before = change.before();
		MountedStorage after = change.after();
		String loss = change.explainLoss(this.plan.project().node());
		boolean mayBeGone = mayBeGone(change);
		if (before.showsSameFiles(after)) {
			if (mayBeGone && !this.search.exists(after)) {
				report(change, loss);
			}
		}
		else if (!(mayBeGone || change.replica().evidence() == Evidence.FILES) || this.search.exists(before)) {
			report(change, (change.isOfFolders() && !this.search.exists(after)) ? loss : change.explainChange());
		}
		else if (mayBeGone && change.replica().mounts().containsKey(change.path()) && !this.search.isFound(after)) {
			report(change, loss);
		}
	}

	private boolean isOfSentFile(StorageChange change) {
		return (change.after().kind() == Kind.FILES)
				? change.before().kind() == Kind.FOLDER && this.plan.request().origin().isApply()
				: this.search.isText(change.before());
	}

	private boolean isLostWithHost(StorageChange change) {
		return !change.replica().hasContainer()
				&& this.search.isLostWithHost(change.replica().service(), change.before())
				&& !this.search.isFound(change.before());
	}

	/** A container keeps its volumes, but not its folders. */
	private boolean mayBeGone(StorageChange change) {
		MountedStorage before = change.before();
		Evidence evidence = change.replica().evidence();
		return evidence == Evidence.DEPLOY || (evidence == Evidence.CONTAINER && before.kind() == Kind.FOLDER
				&& (!before.showsSameFiles(change.after()) || this.search.isInProject(before)));
	}

	private void report(StorageChange change, String text) {
		this.plan.findings().reportEmptied(new Findings.Emptied(change.replica().service(), change.path()), text);
	}

}
