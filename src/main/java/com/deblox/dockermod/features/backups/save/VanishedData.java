package com.deblox.dockermod.features.backups.save;

import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.SavedMount;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.labels.FileVolume;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.backups.databases.DatabaseCopy;
import com.deblox.dockermod.features.backups.databases.DumpPlan;
import com.deblox.dockermod.features.backups.records.MountFacts;
import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.extensions.FeatureCheck;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.moves.MountReport;
import com.deblox.dockermod.features.moves.MoveSelection;

/**
 * Looks at the volumes and folders of a backup, so that one without its former data does
 * not count as complete. A deploy tells it which storage is meant to start empty.
 */
public record VanishedData(MountMemory memory) implements FeatureCheck {

	/**
	 * Adds an error to a manifest for each mount whose data the backup would not have.
	 * @param helper has the mounts of the plan
	 */
	void report(BackupPlan plan, HelperContainer helper, String work, BackupManifest manifest) {
		MoveSelection selection = plan.selection();
		Map<String, String> trees = treesOf(plan);
		Map<String, MountOrigin> origins = MountOrigin.readAll(helper, trees.keySet());
		Map<String, String> servers = readServers(plan, helper);
		List<MountFacts> found = new ArrayList<>();
		trees.forEach((tree, source) -> Optional.ofNullable(origins.get(tree))
			.ifPresent((origin) -> found.add(describe(plan, tree, source, origin, servers))));
		BackupSubject subject = new BackupSubject(selection.order().kind(), selection.order().name(),
				selection.isProject() ? selection.owner() : "", "");
		List<String> left = placesOf(
				plan.reports().stream().filter((one) -> SavedMount.LEFT_BY_LABEL.equals(one.reason())));
		List<String> errors = new ArrayList<>(manifest.errors());
		for (MountMemory.Loss loss : this.memory.compare(subject, helper.host().name(), found, left)) {
			errors.add(loss.error());
			if (loss.isOnlyEmptied()) {
				manifest.addEmptied(loss.error());
			}
		}
		errors.addAll(new HiddenMounts(helper.host(), work).find(plan, origins));
		manifest.setErrors(errors);
	}

	/** Returns the id of each database server, by the tree of its data directory. */
	private static Map<String, String> readServers(BackupPlan plan, HelperContainer helper) {
		List<String> trees = Stream
			.concat(plan.copies().stream().map(DatabaseCopy::place),
					plan.dumps().stream().flatMap((dump) -> dump.replaced().stream()))
			.map(DumpPlan.Replaced::tree)
			.distinct()
			.toList();
		String[] ids = trees.isEmpty() ? new String[0] : helper.open(trees, "servers").text().split("\0", -1);
		Map<String, String> servers = new TreeMap<>();
		// the last piece is empty, or cut off
		for (int i = 0; i < Math.min(trees.size(), ids.length - 1); i++) {
			if (!ids[i].isEmpty()) {
				servers.put(trees.get(i), ids[i]);
			}
		}
		return servers;
	}

	/** Returns the volume or the path of each tree that can have the data of services. */
	private static Map<String, String> treesOf(BackupPlan plan) {
		Map<String, String> trees = new TreeMap<>();
		plan.mounts()
			.stream()
			.filter((mount) -> !mount.source().startsWith("/") && !FileVolume.isName(mount.source()))
			.forEach((volume) -> trees.put(volume.tree(), volume.source()));
		for (MountReport report : plan.reports()) {
			String tree = Objects.requireNonNullElse(report.copy(), "");
			String path = MovedFolder.pathOfTree(tree);
			if (path != null && !HostPaths.isOfSystem(path)) {
				trees.put(tree, path);
			}
		}
		return trees;
	}

	/** A checkout or a release can create any other folder anew, with all its files. */
	private static MountFacts describe(BackupPlan plan, String tree, String source, MountOrigin origin,
			Map<String, String> servers) {
		List<MountReport> mounts = plan.reports().stream().filter((one) -> tree.equals(one.copy())).toList();
		boolean isDatabase = mounts.stream().anyMatch((one) -> one.database() != null || isDumped(one, plan));
		boolean isFolder = source.startsWith("/");
		Optional<VolumeDetails> volume = plan.selection()
			.volumes()
			.stream()
			.filter((one) -> one.name().equals(source) && HostVolumes.hasOwnData(one))
			.findFirst();
		return new MountFacts(source, placesOf(mounts.stream()), isDatabase, origin.hasFiles(),
				isFolder ? origin.fileSystem() : "",
				(volume.isPresent() || (isFolder && isDatabase)) ? origin.birth() : "",
				volume.map(VanishedData::creationOf).orElse(""),
				servers.entrySet()
					.stream()
					.filter((one) -> UnixPaths.isIn(one.getKey(), List.of(tree)))
					.map(Map.Entry::getValue)
					.toList(),
				false);
	}

	private static List<String> placesOf(Stream<MountReport> mounts) {
		return mounts
			.map((one) -> MountFacts.place(one.service().isEmpty() ? one.container() : one.service(), one.path()))
			.distinct()
			.sorted()
			.toList();
	}

	private static boolean isDumped(MountReport mount, BackupPlan plan) {
		return plan.dumps()
			.stream()
			.filter((dump) -> dump.container().name().equals(mount.container()))
			.flatMap((dump) -> dump.replaced().stream())
			.anyMatch((replaced) -> replaced.mount().equals(mount.path()));
	}

	/** Docker writes that time in the zone that its host has now. */
	private static String creationOf(VolumeDetails volume) {
		String time = volume.json().path("CreatedAt").asString("");
		return time.isEmpty() ? "" : OffsetDateTime.parse(time).toInstant().toString();
	}

	@Override
	public void checkPlan(Planned deploy) {
		// the check of the storage has objected to what would start empty
	}

	@Override
	public boolean checksRestores() {
		return false;
	}

	/**
	 * Forgets the storage that starts empty on purpose, that a label leaves out, or that
	 * only removed services had.
	 */
	@Override
	public List<String> checkResult(Planned deploy, Supplier<List<ContainerSummary>> containers,
			Consumer<String> output) {
		ComposeModel model = deploy.model();
		List<String> emptied = deploy.findings()
			.emptied()
			.stream()
			.map((mount) -> MountFacts.place(mount.service(), mount.path()))
			.toList();
		BiPredicate<String, String> isRemoved = (service, path) -> !model.service(service).exists()
				&& !model.keeps(service) && !model.tasks().containsKey(service);
		BiPredicate<String, String> isLeft = (service,
				path) -> UnixPaths.split(model.service(service).label(Labels.BACKUP_LEAVE)).contains(path);
		this.memory.forget(deploy.project().projectName(), (facts) -> !Collections.disjoint(facts.places(), emptied)
				|| facts.isOnlyAt(isLeft) || (!facts.vanished() && facts.isOnlyAt(isRemoved)));
		return List.of();
	}

}
