package com.deblox.dockermod.cli.install;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DockerContext;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.KnownServers;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeAddress;
import com.deblox.dockermod.cli.output.DoctorReport;
import tools.jackson.databind.JsonNode;

/**
 * The end of an installation: gives the user a context, and tries what a first deploy
 * needs.
 *
 * @param addresses the logins at all servers of the plan
 */
record Handover(Plan plan, Server first, List<NodeAddress> addresses, Invocation command) {

	/** The check of doctor that misses a second server for the backups. */
	private static final String ONE_BACKUP_HOST = "backup-host-lost";

	/** Refuses a new cluster whose name would lead the user's deploys to another one. */
	void checkContextName() {
		if (this.plan.goal().preparesOnly() || this.plan.first().facts().isMember()) {
			return;
		}
		DockerContext existing = DockerContext.find(context(), this.command.environment());
		if (existing != null && !KnownServers.hasOnly(this.addresses, existing)) {
			throw new CommandException(ExitStatus.FAILED, "You have the context " + existing + ", and " + this.first
					+ " would create a second cluster under its name: name a member first to add servers, or choose another --name. If that cluster is gone, run 'docker context rm "
					+ context() + "'.");
		}
	}

	private String context() {
		String cluster = this.plan.cluster();
		return (cluster.length() > 1 && !List.of(Planner.DEFAULT_NAME, "default").contains(cluster)) ? cluster
				: "dockermod";
	}

	/** Returns the exit status. */
	int finish() {
		if (this.plan.goal().preparesOnly()) {
			say("The servers are ready. Next, run 'dockermod cluster restore' on " + this.first + ".");
			return ExitStatus.SUCCESS;
		}
		say("Trying the cluster, and running dockermod doctor …");
		KnownServers servers = KnownServers.of(this.plan.cluster(), this.first.authority(), this.addresses);
		List<String> failures = new ArrayList<>(servers.tryEach(this.command.environment()));
		try {
			this.first.run("create a spread network", List.of("try_spread_network"));
		}
		catch (CommandException ex) {
			failures.add(ex.getMessage());
		}
		JsonNode doctor;
		try {
			doctor = this.first.doctor();
		}
		finally {
			this.first.run("remove the spread network", List.of("end_trial"));
		}
		List<Finding> findings = doctor.path("findings").valueStream().map(Finding::of).toList();
		DoctorReport report = new DoctorReport(findings);
		report.print(doctor.path("nodes").size(), this.command.out());
		String dockermod = "dockermod " + connect(servers);
		if (!failures.isEmpty()) {
			failures.forEach(this.command.err()::printNow);
			say("The cluster runs, but has failed a check. Fix that, and repeat this command.");
			return ExitStatus.PARTIAL;
		}
		if (report.status() == ExitStatus.FAILED) {
			say("Next, fix these errors, and check with '" + dockermod + " doctor'.");
			return ExitStatus.PARTIAL;
		}
		say("The cluster " + this.plan.cluster() + " is ready. Next, run this in the folder of a compose file:");
		say("  " + dockermod + " deploy");
		if (!this.plan.goal().ingress() && !this.plan.newcomers().isEmpty()) {
			say(this.plan.first().facts().isMember()
					? "A new server serves no domains: before you point DNS records at it, repeat this command with --ingress."
					: "For domains with HTTPS, first repeat this command with --ingress.");
		}
		if (findings.stream().anyMatch((finding) -> finding.check().equals(ONE_BACKUP_HOST))) {
			say("Only one of the servers that made backups is left. To have two again, run:");
			say("  " + dockermod + " backups setup");
		}
		return ExitStatus.SUCCESS;
	}

	/**
	 * Creates a context or tells it the servers, unless it may be another cluster, and
	 * returns the option for the cluster.
	 */
	private String connect(KnownServers servers) {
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
			return option;
		}
		return "--context " + context;
	}

	private void say(String line) {
		this.command.out().printNow(line);
	}

}
