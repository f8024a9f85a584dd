package com.deblox.dockermod.cli.backups.recovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;

/** What a node says that a lost or unregistered host had, and that is not back yet. */
public record HostLoss(String host, JsonNode json) {

	private static final DockerPath PATH = DockerPath.of("cluster", "losses");

	public static HostLoss read(NodeClient node, String host) {
		return new HostLoss(host,
				CliJson.printableCopy(node.exchange("GET", PATH.with("node", host), null, DryRun.TIME)));
	}

	/** Refuses a host that is on. */
	void checkRecoverable() {
		if (this.json.path("answers").asBoolean(false)) {
			throw new CommandException(ExitStatus.FAILED, "The host of " + this.host
					+ " still answers, so its containers can still run: start its node with 'systemctl start dockermod', or switch the host off. If another machine has its address now, run 'dockermod nodes unregister "
					+ this.host + "' first. Nothing has changed");
		}
	}

	boolean isKnown() {
		return !this.json.path("parts").isEmpty();
	}

	/** Whether a project has gone on without the host. */
	boolean isPartlyBack() {
		return all().anyMatch((part) -> CliJson.text(part.json(), "state").equals("replaced"));
	}

	List<Part> parts() {
		return all().filter(Part::isAwaited).toList();
	}

	/**
	 * Returns a part as it is now, because a replica can have failed over since the plan.
	 * @throws CommandException if its host is back, where the project runs in a version
	 * that can be newer than its backup
	 */
	Part refresh(Part planned) {
		Predicate<Part> isSame = (one) -> one.subject().equals(planned.subject());
		if (all().filter(isSame).allMatch((one) -> CliJson.text(one.json(), "state").equals("returning"))) {
			throw new CommandException(ExitStatus.FAILED, "It was not restored, because " + this.host
					+ " has returned with it: check that with 'dockermod problems'");
		}
		return parts().stream().filter(isSame).findFirst().orElse(planned);
	}

	private Stream<Part> all() {
		return this.json.path("parts").valueStream().map(Part::new);
	}

	/** Names the data that only the host has, and the way back. */
	public List<String> describe(Instant now) {
		List<String> lines = parts().stream()
			.filter((part) -> !part.data().isEmpty())
			.map((part) -> (part.isProject() ? "The project " + part.subject().fullName() + " has"
					: "Outside projects, the cluster has") + " this data only on " + this.host + ": "
					+ Part.describe(part.data()) + "."
					+ (!part.isProject() ? ""
							: part.json().has("backup")
									? " Its last backup was " + TextFormat.ago(part.json().path("backup"), now) + "."
									: " It has no backup."))
			.collect(Collectors.toCollection(ArrayList::new));
		if (parts().stream().anyMatch(Part::isProject)) {
			lines.add("'dockermod nodes recover " + this.host + "' brings its projects back." + (lines.isEmpty() ? ""
					: " A project refuses to start without its data, until you restore that, or give it up with 'dockermod backups create --forget PROJECT'."));
		}
		return lines;
	}

	/** What the host had of one project, or outside projects. */
	record Part(JsonNode json) {

		BackupSubject subject() {
			return new BackupSubject("project", CliJson.text(this.json, "project"), CliJson.text(this.json, "owner"),
					is("separate") ? CliJson.text(this.json, "dockerInstance") : "");
		}

		boolean isProject() {
			return !subject().name().isEmpty();
		}

		boolean is(String field) {
			return this.json.path(field).asBoolean(false);
		}

		List<JsonNode> data() {
			return this.json.path("data").valueStream().toList();
		}

		List<String> sources() {
			return data().stream().map((one) -> CliJson.text(one, "source")).toList();
		}

		List<String> services() {
			return CliJson.texts(this.json, "services");
		}

		/** Whether its restore has ended with services that do not run. */
		boolean isUnstarted() {
			return !this.json.path("unstarted").isEmpty();
		}

		boolean ran() {
			return !services().isEmpty() || isUnstarted() || is("jobsWait");
		}

		private boolean isAwaited() {
			String state = CliJson.text(this.json, "state");
			return !List.of("given-up", "returning").contains(state) && (!data().isEmpty() || !services().isEmpty()
					|| isUnstarted() || (is("jobsWait") && !state.equals("replaced")));
		}

		static String describe(List<JsonNode> data) {
			return data.stream().map((one) -> CliJson.text(one, "description")).collect(Collectors.joining(", "));
		}

	}

}
