package com.deblox.dockermod.cli.backups.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.ClusterHosts;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.archives.BackupOutput;
import com.deblox.dockermod.cli.backups.repository.ClusterSide;
import com.deblox.dockermod.cli.backups.repository.Fence;
import com.deblox.dockermod.cli.backups.repository.Repository;
import com.deblox.dockermod.cli.backups.repository.RepositoryContents;
import com.deblox.dockermod.cli.backups.repository.Restic;
import com.deblox.dockermod.cli.backups.repository.StoredBackup;

/**
 * Keeps the {@link Fence}s of a repository in line with what the cluster knows. Only a
 * loss that the cluster has recorded makes one, because a host that runs apart also
 * misses the others.
 */
public final class Fencing {

	/** Linux limits the length of each argument. */
	private static final int TAGS_AN_ARGUMENT = 200;

	private static final String FORMER = "a former host";

	private final NightlyClient client;

	private final Repository repository;

	private final RepositoryContents snapshots;

	private final ClusterHosts hosts;

	/** The time up to which a restore of the cluster has taken its backups. */
	private final Instant restored;

	/**
	 * Asks the cluster.
	 * @param snapshots what still counts if a fence is new
	 */
	public Fencing(NightlyClient client, Repository repository, RepositoryContents snapshots) {
		this.client = client;
		this.repository = repository;
		this.snapshots = snapshots;
		this.hosts = client.clusterHosts();
		this.restored = client.findRestoreTime().orElse(Instant.EPOCH);
	}

	/** Adds the fences after a restore, which has worked also if this fails. */
	public static void afterRestore(NightlyClient client, Repository repository, RepositoryContents before,
			BackupOutput output) {
		try {
			String cluster = client.clusterId();
			if (before.all().stream().allMatch((one) -> one.value("cluster").equals(cluster))) {
				new Fencing(client, repository, before).addForLosses();
			}
		}
		catch (CommandException ex) {
			warnOfMissing(repository, ex, output);
		}
	}

	public static void warnOfMissing(Object repository, CommandException cause, BackupOutput output) {
		output.warning("Until the next backup, or 'dockermod backups fence', " + repository
				+ " does not know that the data of a lost host is replaced, so keep that host off. "
				+ cause.getMessage());
	}

	/** Adds the fences for the lost hosts whose data the cluster has replaced. */
	public void addForLosses() {
		add(ofLosses());
	}

	public ClusterSide side() {
		List<Fence> own = this.snapshots.fences().stream().filter((fence) -> isLiving(fence.daemon())).toList();
		return new ClusterSide(this.client.host(), this.hosts.daemons(),
				own.stream().filter(this::hasReturned).map(Fence::loss).distinct().toList(),
				own.stream().filter((fence) -> !hasReturned(fence)).toList());
	}

	private boolean isLiving(String daemon) {
		return this.hosts.daemons().containsValue(daemon);
	}

	/** A host that runs apart has never heard of its own loss. */
	private boolean hasReturned(Fence fence) {
		return this.snapshots.hasReturned(fence) || (isLiving(fence.daemon()) && (this.hosts.losses()
			.stream()
			.anyMatch((loss) -> loss.daemon().equals(fence.daemon()) && loss.lost() >= fence.lost())
				|| this.restored.toEpochMilli() >= fence.lost()));
	}

	/** Adds all missing fences, and returns whether there were any. */
	public boolean update() {
		return add(Stream.concat(ofLosses(), ofFormerCluster()));
	}

	/** Notes that replaced hosts are in service again. */
	public void lift(List<Fence> fences) {
		if (!fences.isEmpty()) {
			write(fences.stream().map((fence) -> StoredBackup.tag(Fence.RETURNED, fence.loss())).distinct().toList());
		}
	}

	/** Whether the next run replaces the cluster from whose backups this one comes. */
	public boolean replacesFormerCluster() {
		return ofFormerCluster().anyMatch((wanted) -> !tagsOf(wanted).isEmpty());
	}

	/**
	 * Takes the repository back from a cluster that has replaced this one, and returns
	 * whether there was one. The fences of this cluster go last, so it can be repeated.
	 */
	public boolean reclaim() {
		side().fences().stream().filter((fence) -> !fence.coversAll()).findFirst().ifPresent((fence) -> {
			throw new CommandException(ExitStatus.FAILED, fence.explain() + ". Nothing has changed");
		});
		List<Fence> own = this.snapshots.fences()
			.stream()
			.filter((fence) -> fence.coversAll() && this.hosts.members().contains(fence.daemon())
					&& !hasReturned(fence))
			.toList();
		Map<String, String> names = namesIn(this.snapshots.backups().stream());
		own.stream()
			.flatMap((fence) -> fence.snapshot()
				.values(Fence.HEIR)
				.stream()
				.filter((daemon) -> !this.hosts.members().contains(daemon))
				// later than the restore, which would otherwise count as the host's
				// return
				.map((daemon) -> new Wanted(names.getOrDefault(daemon, FORMER), daemon, fence.lost() + 1, false,
						List.of(Fence.ALL))))
			.distinct()
			.map(this::tagsOf)
			.filter((tags) -> !tags.isEmpty())
			.forEachOrdered(this::write);
		lift(own);
		return !own.isEmpty();
	}

	/** Tells the cluster when each replaced host has last written a backup. */
	public void report(Instant oldest) {
		Map<String, Long> last = new TreeMap<>();
		List<StoredBackup> replaced = this.snapshots.backups()
			.stream()
			.filter((one) -> one.isReplaced() && one.time().isAfter(oldest))
			.toList();
		for (Fence fence : this.snapshots.fences()) {
			if (hasReturned(fence)) {
				last.putIfAbsent(fence.host(), 0L);
			}
			else {
				replaced.stream()
					.filter((one) -> fence.excludes(one, replaced))
					.forEach((one) -> last.merge(fence.host(), one.time().toEpochMilli(), Math::max));
			}
		}
		if (!last.isEmpty()) {
			this.client.reportReplaced(last);
		}
	}

	private Stream<Wanted> ofLosses() {
		return this.hosts.losses()
			.stream()
			.filter(ClusterHosts.Loss::gone)
			.map((loss) -> new Wanted(loss.dockerInstance(), loss.daemon(), loss.lost(),
					!this.hosts.daemons().containsKey(loss.dockerInstance()),
					Stream.concat(Stream.of(StoredBackup.CLUSTER), loss.replaced().stream())
						.map(Fence::keyOf)
						.distinct()
						.toList()));
	}

	/**
	 * A restored cluster replaces the former one only with its first backup, because an
	 * exercise makes none.
	 */
	private Stream<Wanted> ofFormerCluster() {
		Map<String, String> names = namesIn(this.snapshots.backups()
			.stream()
			.filter((one) -> !this.hosts.daemons().isEmpty() && !one.time().isAfter(this.restored)));
		return names.entrySet()
			.stream()
			.filter((former) -> !this.hosts.members().contains(former.getKey()))
			.map((former) -> new Wanted(former.getValue(), former.getKey(), this.restored.toEpochMilli(), false,
					List.of(Fence.ALL)));
	}

	/** Returns the host of each daemon whose data some backups have. */
	private static Map<String, String> namesIn(Stream<StoredBackup> backups) {
		Map<String, String> names = new TreeMap<>();
		backups.forEachOrdered((one) -> {
			one.values(Fence.DAEMON).forEach((daemon) -> names.putIfAbsent(daemon, FORMER));
			if (!one.host().isEmpty() && !one.value(Fence.DAEMON).isEmpty()) {
				names.put(one.value(Fence.DAEMON), one.host());
			}
		});
		return names;
	}

	private boolean add(Stream<Wanted> wanted) {
		if (side().isReplaced()) {
			return false;
		}
		List<List<String>> missing = wanted.map(this::tagsOf).filter((tags) -> !tags.isEmpty()).toList();
		missing.forEach(this::write);
		return !missing.isEmpty();
	}

	/** Returns no tags if the repository has fences for all of it. */
	private List<String> tagsOf(Wanted wanted) {
		List<String> lacking = new ArrayList<>(wanted.subjects());
		this.snapshots.fences()
			.stream()
			.filter((fence) -> fence.daemon().equals(wanted.daemon()) && fence.lost() == wanted.lost())
			.forEach((fence) -> lacking.removeAll(fence.covered()));
		if (lacking.isEmpty()) {
			return List.of();
		}
		List<String> tags = new ArrayList<>(List.of(StoredBackup.tag("host", wanted.host()),
				StoredBackup.tag(Fence.DAEMON, wanted.daemon()), StoredBackup.tag(Fence.LOST, wanted.lost())));
		if (wanted.byName()) {
			tags.add(Fence.BY_NAME);
		}
		if (lacking.contains(Fence.ALL)) {
			this.hosts.members().forEach((daemon) -> tags.add(StoredBackup.tag(Fence.HEIR, daemon)));
		}
		lacking.forEach((subject) -> tags.add(StoredBackup.tag(Fence.COVERS, subject)));
		Fence fence = new Fence(new StoredBackup("", Instant.EPOCH, "", List.copyOf(tags)));
		this.snapshots.backups()
			.stream()
			.filter((one) -> one.hasResult() && fence.concerns(one))
			.forEach((one) -> tags.add(StoredBackup.tag(Fence.KEPT, one.key())));
		return tags;
	}

	/** It needs no second step, so the lock of a dead host's upload is not in its way. */
	private void write(List<String> tags) {
		List<String> arguments = new ArrayList<>(List.of("backup", "--json", "--stdin", "--stdin-filename", "fence.txt",
				"--tag", Fence.TAG + "," + StoredBackup.tag("cluster", this.client.clusterId())));
		tags.stream()
			.gather(Gatherers.windowFixed(TAGS_AN_ARGUMENT))
			.forEachOrdered((some) -> arguments.addAll(List.of("--tag", String.join(",", some))));
		try (Restic restic = this.repository.start(arguments)) {
			restic.input()
				.write("The tags of this snapshot say whose data the cluster has replaced. Keep it.\n"
					.getBytes(StandardCharsets.UTF_8));
			restic.finish();
		}
		catch (IOException ex) {
			throw Repository.failure(ex);
		}
	}

	/** The fence that a loss needs. */
	private record Wanted(String host, String daemon, long lost, boolean byName, List<String> subjects) {
	}

}
