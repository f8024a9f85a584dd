package com.deblox.dockermod.cli.install;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.backups.repository.NightlySettings;
import com.deblox.dockermod.cli.backups.setup.ServersSetup;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.databind.JsonNode;

/**
 * What an installation does about backups. It changes no setup that exists, and it does
 * not begin to stop the containers of a running cluster at night unless the user names a
 * storage.
 *
 * @param location the repository, or an empty text for the one that the cluster has had
 * @param servers those that the action concerns, the one with a setup first
 */
record BackupChoice(Action action, String location, List<Facts> servers) {

	static final String DEFAULT_FOLDER = "/var/lib/dockermod-backups";

	private static final BackupChoice NONE = new BackupChoice(Action.KEEP, "", List.of());

	/** Gives each reason against the user's options to {@code refusals}. */
	static BackupChoice of(Plan.Goal goal, List<Facts> servers, Consumer<String> refusals) {
		if (goal.preparesOnly()) {
			return NONE;
		}
		Optional<Facts> member = servers.stream().filter((one) -> one.isMember() && one.has("backups")).findFirst();
		if (servers.getFirst().isMember() && member.isEmpty()) {
			if (goal.backups() != null || goal.declinesBackups()) {
				refusals.accept(
						"No node answers, so nothing tells whether the cluster has backups: first repeat this command without --backups and --no-backups.");
			}
			return NONE;
		}
		JsonNode state = CliJson.read(member.map((one) -> one.get("backups")).orElse("{}"));
		List<String> hosts = state.path("hosts")
			.valueStream()
			.map((one) -> CliJson.text(one, "dockerInstance"))
			.toList();
		boolean isUnused = member.filter((one) -> one.has("projects")).isEmpty();
		if (hosts.isEmpty()) {
			return withoutSetup(goal, servers, state, isUnused);
		}
		List<Facts> setUp = servers.stream()
			.filter((one) -> one.findOwnNode().filter((node) -> hosts.contains(node.name())).isPresent())
			.toList();
		checkFits(goal, setUp, refusals);
		// a cluster of one server grows, or a setup has ended after its first server
		boolean lacksSecond = hosts.size() == 1 && setUp.size() == 1 && servers.size() > 1
				&& (isUnused || setUp.getFirst().nodes().size() == 1);
		return lacksSecond
				? new BackupChoice(Action.EXTEND, "", enough(Stream.concat(setUp.stream(), servers.stream())))
				: new BackupChoice(Action.KEEP, "", setUp);
	}

	private static BackupChoice withoutSetup(Plan.Goal goal, List<Facts> servers, JsonNode state, boolean isUnused) {
		// an older node has no state
		boolean isDecided = state.has("state") ? !CliJson.text(state, "state").equals("undecided")
				: !CliJson.text(state, "cluster").isEmpty();
		if (goal.declinesBackups()) {
			return new BackupChoice(Action.DECLINE, "", List.of(servers.getFirst()));
		}
		if (goal.backups() != null || (!isDecided && isUnused)) {
			return new BackupChoice(Action.SET_UP, Objects.requireNonNullElse(goal.backups(), DEFAULT_FOLDER),
					enough(servers.stream()));
		}
		// a restored cluster can be an exercise, whose backups would replace those of the
		// real one
		if (CliJson.text(state, "state").equals("expected")) {
			return new BackupChoice(Action.OFFER, "", List.of());
		}
		return isDecided ? NONE : new BackupChoice(Action.OFFER, DEFAULT_FOLDER, List.of());
	}

	private static List<Facts> enough(Stream<Facts> servers) {
		return servers.distinct().limit(ServersSetup.ENOUGH).toList();
	}

	private static void checkFits(Plan.Goal goal, List<Facts> setUp, Consumer<String> refusals) {
		if (goal.declinesBackups()) {
			refusals.accept(
					"The cluster makes backups, which this command does not end: leave out --no-backups, or run 'dockermod backups disable' first.");
		}
		String wanted = goal.backups();
		if (wanted != null && setUp.stream().noneMatch((one) -> isSame(one.get("repository"), wanted))) {
			refusals.accept(
					"The cluster makes its backups elsewhere, which this command does not change: leave out --backups, and run 'dockermod backups setup "
							+ NightlySettings.naming(wanted) + "'.");
		}
	}

	private static boolean isSame(String stored, String wanted) {
		return stored.equals(wanted) || NightlySettings.naming(wanted)
			.localFolder()
			.filter((folder) -> folder.normalize().equals(Path.of(stored)))
			.isPresent();
	}

	/** Whether a server begins to make backups, and so needs restic. */
	boolean setsUp(Facts server) {
		return this.servers.indexOf(server) >= switch (this.action) {
			case SET_UP -> 0;
			case EXTEND -> 1;
			default -> Integer.MAX_VALUE;
		};
	}

	Optional<String> describe(Facts server) {
		if (!setsUp(server)) {
			return Optional.empty();
		}
		return Optional.of((this.action == Action.EXTEND) ? "make backups as " + this.servers.getFirst() + " does"
				: "back up the cluster to " + NightlySettings.naming(this.location)
						+ " each hour and each night, and try each nightly backup");
	}

	/** Says what the backups will not survive, or that there will be none. */
	Optional<String> explain() {
		if (this.action == Action.DECLINE) {
			return Optional.of("The cluster makes no backups, so the loss of a server is the loss of its data.");
		}
		if (this.action != Action.SET_UP || NightlySettings.naming(this.location).localFolder().isEmpty()) {
			return Optional.empty();
		}
		return Optional.of((this.servers.size() == 1)
				? "The backups lie on the same server as the data. They undo a mistake, but they do not survive the loss of that server or its disk: for that, add a server, or name an sftp: or s3: storage with --backups."
				: "The backups survive the loss of one of these two servers, but not of both: for that, name an sftp: or s3: storage with --backups.");
	}

	/** The ways to deal with backups. */
	enum Action {

		SET_UP,

		/** Gives a second server the setup of the first. */
		EXTEND,

		/** Tells the cluster that it wants none. */
		DECLINE,

		/** Names the command, because the cluster runs without backups. */
		OFFER,

		KEEP

	}

}
