package com.deblox.dockermod.cli.backups;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.containers.ArchiveSubject;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Brings the backups of a lost cluster into a running one that has its secret. It
 * replaces nothing, and the cluster remembers what has worked, so it can be repeated.
 */
public final class ClusterRestore {

	private static final String RESTORED = "restored";

	private static final String EARLIER = "restored earlier";

	private static final String PLANNED = "would be restored";

	private static final String LEFT_OUT = "left out";

	private static final String INCOMPLETE = "incomplete";

	private static final String FAILED = "failed";

	private static final Set<String> FINE = Set.of(RESTORED, EARLIER, PLANNED, LEFT_OUT);

	private final DockerModCommand command;

	private final Repository repository;

	private final NightlyRoutes routes;

	private final RecoveryPlan plan;

	private final Map<String, String> chosenHosts;

	private final Map<ArchiveSubject, Row> rows = new LinkedHashMap<>();

	private Map<String, String> hosts = Map.of();

	/** Reads the repository, and needs no node yet. */
	public ClusterRestore(DockerModCommand command, JobSettings settings, String at, List<String> skipped,
			Map<String, String> chosenHosts) {
		this.command = command;
		this.repository = new Repository(settings, command);
		this.routes = new NightlyRoutes(command);
		this.plan = RecoveryPlan.of(this.repository, at, skipped, command.environment().clock());
		this.chosenHosts = chosenHosts;
	}

	public ClusterBackup cluster() {
		return this.plan.cluster();
	}

	/**
	 * Shows what goes where.
	 * @param exists whether the connected node is in the new cluster already
	 * @param joining the nodes that would join it
	 */
	public int preview(boolean exists, List<String> joining) {
		if (exists) {
			this.routes.ask("POST", NightlyRoutes.path("import").with("preview", true), cluster().json().path("state"));
		}
		note(this.plan.snapshot(), PLANNED, "");
		assignHosts(joining);
		this.hosts.forEach((old, next) -> this.command.out()
			.printNow(next + " would take the place of " + old
					+ (this.plan.ingressHosts().contains(old) ? ", and serve the domains." : ".")));
		(exists ? pending() : this.plan.backups())
			.forEach((backup) -> note(backup, lacksContainers(backup) ? "would be data only" : PLANNED, ""));
		noteContainers();
		return finish();
	}

	/**
	 * Restores the secrets, the revocations of tokens, and the rest of the cluster's
	 * part.
	 */
	public void restoreState() {
		List<String> errors = CliJson
			.texts(this.routes.ask("POST", NightlyRoutes.path("import"), cluster().json().path("state")), "errors");
		note(this.plan.snapshot(), errors.isEmpty() ? RESTORED : INCOMPLETE, String.join(". ", errors));
	}

	/**
	 * Restores all the rest, ends with a table, and returns the exit status.
	 * @param joined the nodes that have just joined, and may not have reached their
	 * daemons yet
	 */
	public int restoreProjects(List<String> joined) {
		Deadline deadline = Deadline.in(Duration.ofMinutes(1));
		while ((nodes().isEmpty() || !nodes().containsAll(joined)) && !deadline.isExpired()) {
			LockSupport.parkNanos(Duration.ofMillis(500).toNanos());
		}
		assignHosts(List.of());
		return this.routes.alone(() -> {
			this.routes.ask("POST", NightlyRoutes.path("successors"), JsonMapper.shared().valueToTree(this.hosts));
			restoreNetworks();
			restoreIngress();
			List<StoredBackup> pending = pending();
			while (!pending.isEmpty()) {
				pending.forEach(this::restore);
				// a project can need the network of one that came after it
				pending = pending.reversed()
					.stream()
					.dropWhile((one) -> !has(one, RESTORED))
					.filter((one) -> has(one, FAILED))
					.toList();
			}
			noteContainers();
			return finish();
		});
	}

	private void assignHosts(List<String> joining) {
		this.hosts = this.plan.assign(Stream.concat(nodes().stream(), joining.stream()).distinct().toList(),
				this.chosenHosts, this.routes.successors());
	}

	private List<String> nodes() {
		return this.routes.usableNodes().stream().map((node) -> CliJson.text(node, "dockerInstance")).toList();
	}

	private void restoreNetworks() {
		Set<String> existing = ClusterBackup.networksOf(this.command).keySet();
		for (JsonNode network : cluster().json().path("networks")) {
			ArchiveSubject subject = new ArchiveSubject("network", CliJson.text(network, "Name"), "", "");
			try {
				if (!existing.contains(subject.name())) {
					this.command.node().exchange("POST", DockerPath.of("networks", "create"), network);
					this.rows.put(subject, new Row(this.plan.snapshot().shownTime(), Listing.NONE, RESTORED, ""));
				}
			}
			catch (CommandException ex) {
				this.rows.put(subject,
						new Row(this.plan.snapshot().shownTime(), Listing.NONE, FAILED, ex.getMessage()));
			}
		}
	}

	private void restoreIngress() {
		List<String> present = ClusterBackup.ingressHostsOf(this.command);
		List<String> wanted = present.isEmpty()
				? this.plan.ingressHosts().stream().map((old) -> this.hosts.getOrDefault(old, old)).distinct().toList()
				: present;
		if (!wanted.isEmpty()) {
			String[] words = Stream.concat(Stream.of("ingress", "add"), wanted.stream()).toArray(String[]::new);
			boolean serves = this.command.commandLine(words).execute(words) == ExitStatus.SUCCESS;
			this.rows.put(new ArchiveSubject("cluster", "ingress", "", ""),
					new Row(this.plan.snapshot().shownTime(), String.join(",", wanted), serves ? RESTORED : INCOMPLETE,
							serves ? "Point the DNS records of your domains at " + String.join(", ", wanted)
									: "Not all domains are served: 'dockermod ingress' says why"));
		}
	}

	/** Returns the backups to restore, and notes why the others are not among them. */
	private List<StoredBackup> pending() {
		List<ArchiveSubject> restored = ArchiveSubject.allOf(this.routes.show().path("restored"));
		List<ArchiveSubject> present = ArchiveSubject
			.allOf(this.routes.ask("GET", DockerPath.of("cluster", "backups"), null).path("subjects"));
		List<StoredBackup> pending = new ArrayList<>();
		for (StoredBackup backup : this.plan.backups()) {
			ArchiveSubject subject = backup.subject();
			boolean exists = present.stream()
				.anyMatch((one) -> subject
					.equals(new ArchiveSubject(one.kind(), one.name(), one.owner(), subject.from())));
			if (exists && restored.contains(subject)) {
				note(backup, EARLIER, "");
			}
			else if (exists) {
				note(backup, "exists",
						"The cluster has one of this name, which no complete restore has made. Keep it with "
								+ RecoveryPlan.skipOption(subject)
								+ (backup.starts() ? ", or run '" + commandFor(backup) + " --replace'" : ""));
			}
			else if (restored.contains(subject) && lacksContainers(backup)) {
				noteDataOnly(backup);
			}
			else {
				pending.add(backup);
			}
		}
		return pending;
	}

	private void restore(StoredBackup backup) {
		String host = this.hosts.get(backup.value("host"));
		this.command.out()
			.printNow("Restoring " + backup.subject().title() + " on " + host + " (" + TextFormat.memory(backup.size())
					+ ") …");
		DockerPath path = NightlyRoutes.path("restore")
			.with("node", host)
			.with("folders", true)
			.with("start", backup.starts() ? true : null);
		for (String volume : backup.values("volume")) {
			// the archives of all projects that share a volume have it
			if (this.plan.backups()
				.stream()
				.anyMatch((other) -> (has(other, RESTORED) || has(other, EARLIER))
						&& other.value("host").equals(backup.value("host"))
						&& other.values("volume").contains(volume))) {
				path = path.with("leave", volume);
			}
		}
		try {
			JsonNode result = this.routes.restore(this.repository.open(backup), path);
			boolean hasWorked = result.path("complete").asBoolean(false)
					&& result.path("started").asBoolean(false) == backup.starts();
			if (hasWorked) {
				this.routes.reportRestore(backup.subject(), true, "", "");
			}
			note(backup, hasWorked ? RESTORED : INCOMPLETE, String.join(" ", CliJson.texts(result, "warnings")));
			if (hasWorked && lacksContainers(backup)) {
				noteDataOnly(backup);
			}
		}
		catch (CommandException ex) {
			note(backup, FAILED, ex.getMessage() + adviceFor(backup));
		}
	}

	/** No backup has the settings of a container outside projects. */
	private void noteContainers() {
		Set<String> running = ClusterBackup.containersOf(this.command).keySet();
		this.plan.containers()
			.stream()
			.filter((one) -> !running.contains(one.name()))
			.forEach((one) -> this.rows.put(one,
					new Row(Listing.NONE, Listing.NONE, "not started",
							"It ran outside a project, so only its volumes have a backup: start it from "
									+ CliJson.text(cluster().json().path("containers"), one.name())
									+ " as you did before, or add " + RecoveryPlan.skipOption(one))));
	}

	private static boolean lacksContainers(StoredBackup backup) {
		return !backup.starts() && !backup.subject().kind().equals("volume");
	}

	private void noteDataOnly(StoredBackup backup) {
		note(backup, "data only",
				"Its data is back, but its backup has no compose files: start its containers as you did before");
	}

	private static String adviceFor(StoredBackup backup) {
		return "\nTo restore it with other options, run '" + commandFor(backup)
				+ (backup.starts() ? " --start'" : " --folders'") + (backup.tried().equals(StoredBackup.FAILED)
						? ". Its try had failed, too: 'dockermod backups' lists the ids of those that worked" : "");
	}

	private static String commandFor(StoredBackup backup) {
		return "dockermod restore " + backup.subject().name() + " --at " + backup.shortId();
	}

	private boolean has(StoredBackup backup, String result) {
		Row row = this.rows.get(backup.subject());
		return row != null && row.result().equals(result);
	}

	private void note(StoredBackup backup, String result, String message) {
		boolean isPlaced = !List.of(EARLIER, LEFT_OUT, "exists").contains(result);
		this.rows.put(backup.subject(),
				new Row(backup.shownTime(),
						isPlaced ? this.hosts.getOrDefault(backup.value("host"), Listing.NONE) : Listing.NONE, result,
						message));
	}

	/** Prints the table, and returns the exit status. */
	public int finish() {
		this.plan.missing()
			.forEach((subject) -> this.rows.put(subject, new Row(Listing.NONE, Listing.NONE, "no backup",
					"It has no complete backup. If 'dockermod backups' lists an incomplete one, restore that by its id. Then add "
							+ RecoveryPlan.skipOption(subject))));
		this.plan.leftOut().forEach((backup) -> note(backup, LEFT_OUT, ""));
		Table table = new Table("KIND", "NAME", "BACKUP", "NODE", "RESULT");
		this.rows.forEach((subject, row) -> {
			table.row(subject.kind(), subject.title(), row.time(), row.host(), row.result());
			if (!row.message().isEmpty()) {
				this.command.err()
					.printNow((FINE.contains(row.result()) ? "Note: " : "Error: ") + subject.title() + ": "
							+ row.message());
			}
		});
		table.print(this.command.out());
		if (!this.plan.leftOut().isEmpty()) {
			this.command.out()
				.printNow(
						"What is left out was skipped, or was gone before the last backup. 'dockermod restore NAME --at latest --start' brings it back.");
		}
		return this.rows.values().stream().allMatch((row) -> FINE.contains(row.result())) ? ExitStatus.SUCCESS
				: ExitStatus.PARTIAL;
	}

	private record Row(String time, String host, String result, String message) {
	}

}
