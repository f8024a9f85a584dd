package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.backups.setup.RecoveryFile;
import com.deblox.dockermod.cli.connection.DockerContext;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.output.DoctorReport;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The end of an installation: gives the user a context, sets up the backups, and tries
 * what a first deploy needs.
 *
 * @param addresses the logins at all servers of the plan
 */
record Handover(Plan plan, Servers all, List<NodeAddress> addresses, Invocation command) {

	/** The check of doctor that misses a second server for the backups. */
	private static final String ONE_BACKUP_HOST = "backup-host-lost";

	/** Refuses a new cluster whose name would lead the user's deploys to another one. */
	void checkContextName() {
		if (this.plan.goal().preparesOnly() || this.plan.first().facts().isMember()) {
			return;
		}
		DockerContext existing = DockerContext.find(context(), this.command.environment());
		if (existing != null && !KnownServers.hasOnly(this.addresses, existing)) {
			throw new CommandException(ExitStatus.FAILED, "You have the context " + existing + ", and " + first()
					+ " would create a second cluster under its name: name a member first to add servers, or choose another --name. If that cluster is gone, run 'docker context rm "
					+ context() + "'.");
		}
	}

	private Server first() {
		return this.all.all().getFirst();
	}

	private String context() {
		String cluster = this.plan.cluster();
		return (cluster.length() > 1 && !List.of(Planner.DEFAULT_NAME, "default").contains(cluster)) ? cluster
				: "dockermod";
	}

	/** Returns the exit status. */
	int finish(@Nullable String webhook, @Nullable String heartbeat) {
		if (this.plan.goal().preparesOnly()) {
			sayHowToRestore();
			return ExitStatus.SUCCESS;
		}

		KnownServers servers = KnownServers.of(this.plan.cluster(), first().authority(), this.addresses);
		boolean hasContext = connect(servers);
		String dockermod = "dockermod "
				+ (hasContext ? "--context " + context() : "--node " + this.addresses.getFirst());
		List<String> failures = new ArrayList<>();
		try {
			new BackupStep(this.plan.backups(), this.all, this.command).run(RecoveryFile
				.of(hasContext ? context() : this.addresses.getFirst().uri().getHost(), this.command.environment()));
		}
		catch (CommandException ex) {
			failures.add(ex.getMessage()
					+ "\nThe backups are not as planned. --backups names another repository, and --no-backups declines them.");
		}
		storeReceiver("the webhook", webhook, List.of("-")).ifPresent(failures::add);
		storeReceiver("the heartbeat", heartbeat, List.of("--heartbeat", "-")).ifPresent(failures::add);
		say("Trying the cluster, and running dockermod doctor …");
		failures.addAll(servers.tryEach(this.command.environment()));
		try {
			first().run("create a spread network", List.of("try_spread_network"));
		}
		catch (CommandException ex) {
			failures.add(ex.getMessage());
		}
		JsonNode doctor;
		try {
			doctor = first().doctor();
		}
		finally {
			first().run("remove the spread network", List.of("end_trial"));
		}
		List<Finding> findings = doctor.path("findings").valueStream().map(Finding::of).toList();
		DoctorReport report = new DoctorReport(findings);
		report.print(doctor.path("nodes").size(), this.command.out());

		if (!failures.isEmpty()) {
			failures.forEach(this.command.err()::printNow);
			say("The cluster runs, but has failed a check. Fix that, and repeat this command.");
			return ExitStatus.PARTIAL;
		}
		if (report.status() == ExitStatus.FAILED) {
			say("Next, fix these errors, and check with '" + dockermod + " doctor'.");
			return ExitStatus.PARTIAL;
		}
		sayWhatIsNext(dockermod, findings, doctor.path("hints").findValuesAsString("check"));
		return ExitStatus.SUCCESS;
	}

	private void sayHowToRestore() {
		say("The servers are ready. Next, run this with the context of the lost cluster. If its backups are in a folder, first copy that to "
				+ first() + ".");
		say(this.plan.steps()
			.stream()
			.map((step) -> step.facts() + "=" + step.networkInterface())
			.collect(Collectors.joining(" --join ", "  dockermod --context NAME cluster restore --first ", "")));
	}

	/** Returns the failure. */
	private Optional<String> storeReceiver(String what, @Nullable String url, List<String> arguments) {
		try {
			if (url != null) {
				say(first().run("set " + what, List.of("set_webhook", url), arguments).strip());
			}
			return Optional.empty();
		}
		catch (CommandException ex) {
			return Optional.of(ex.getMessage());
		}
	}

	private void sayWhatIsNext(String dockermod, List<Finding> findings, List<String> hints) {
		say("The cluster " + this.plan.cluster() + " is ready. Next, run this in the folder of a compose file:");
		say("  " + dockermod + " deploy");
		if (!this.plan.goal().ingress() && !this.plan.newcomers().isEmpty()) {
			say(this.plan.first().facts().isMember()
					? "A new server serves no domains: before you point DNS records at it, repeat this command with --ingress."
					: "For domains with HTTPS, first repeat this command with --ingress.");
		}
		if (this.plan.backups().action() == BackupChoice.Action.OFFER) {
			say("No server makes backups. To begin, run:");
			say("  " + dockermod + " backups setup " + (this.plan.backups().location() + " --try --hourly").strip());
		}
		if (hints.contains("webhook")) {
			say("To hear of problems in your chat, run:");
			say("  " + dockermod + " webhook set URL");
		}
		if (findings.stream().anyMatch((finding) -> finding.check().equals(ONE_BACKUP_HOST))) {
			say("Only one of the servers that made backups is left. To have two again, run:");
			say("  " + dockermod + " backups setup");
		}
	}

	/**
	 * Creates a context or tells it the servers, unless it may be another cluster, and
	 * returns whether the context leads to this cluster.
	 */
	private boolean connect(KnownServers servers) {
		String context = context();
		CliEnvironment environment = this.command.environment();
		DockerContext existing = DockerContext.find(context, environment);
		if (existing == null) {
			DockerFolder folder = new DockerFolder(new LoginContext(environment).dockerConfig());
			folder.writeContext(context, this.addresses.getFirst());
			servers.write(folder, context);
			say("Created the context " + context + ", for docker and dockermod.");
		}
		else if (!servers.addTo(existing, environment)) {
			String option = "--node " + this.addresses.getFirst();
			say("Your context " + existing + " stays as it is. 'dockermod " + option + " context " + context
					+ "' points it at this cluster, and another name creates a second context.");
			return false;
		}
		return true;
	}

	private void say(String line) {
		this.command.out().printNow(line);
	}

}
