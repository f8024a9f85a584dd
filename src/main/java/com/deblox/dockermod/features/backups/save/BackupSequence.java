package com.deblox.dockermod.features.backups.save;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.FileIdentity;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.core.holds.Hold;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.HoldScopes;
import com.deblox.dockermod.core.holds.Holds;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.backups.journal.BackupJournals;
import com.deblox.dockermod.features.backups.journal.StoppedContainers;
import com.deblox.dockermod.features.backups.settings.BackupProperties;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.secrets.SecretStore;
import org.jspecify.annotations.Nullable;

/**
 * Runs this host's part of a backup: it takes the hold, saves the running databases,
 * stops the writers, copies, and starts them again.
 */
public record BackupSequence(DataHosts hosts, ToolContainers tools, Holds holds, HoldScopes scopes,
		BackupJournals journals, SecretStore secrets, BackupProperties properties) {

	/**
	 * Starts a backup, or refuses it. The caller closes it.
	 * @param output the identity of the file into which the client writes the archive
	 * @param withNotes whether the node that joins the parts tells notes from errors
	 */
	public HostBackup begin(BackupPlan plan, BackupMode mode, @Nullable String output, boolean withNotes,
			RequestContext context) {
		String subject = plan.selection().order().name();
		DataHost self = this.hosts.self(RequestContext.ofNode());
		DataWriters writers = plan.writers(self);
		List<HoldScope> held = plan.scopes(this.scopes, writers.toStop(mode));
		String work = this.tools.begin();
		Hold taken = null;
		try {
			Hold hold = (mode == BackupMode.STOP)
					? this.holds.take(ProjectChange.of(ProjectChange.Kind.BACKUP, context, held)) : null;
			taken = hold;
			// read them again, because another change can have ended just before the hold
			List<ContainerDetails> running = (hold != null) ? writers.toStop(mode) : List.of();
			if (!held.containsAll(this.scopes.of(running))) {
				throw DataHost.refusal("The containers of " + subject + " have just changed: repeat the backup");
			}
			Project project = new Project(Stream
				.concat(running.stream(),
						plan.selection()
							.containers()
							.stream()
							.filter((one) -> running.stream().noneMatch((same) -> same.id().equals(one.id()))))
				.toList());
			running.forEach((one) -> project.checkRestartable(one, ", or let it run (--live)"));
			HelperContainer helper = HelperContainer.start(self, work, "backup", plan.mounts(), running.isEmpty()
					? Map.of()
					: Map.of(Labels.STOPPED, StoppedContainers.label(running), RequestId.LABEL, context.id().value()));
			BackupManifest manifest = plan.manifest(self.name());
			plan.selection()
				.containers()
				.stream()
				.flatMap(this.secrets::of)
				.distinct()
				.forEach((secret) -> manifest.addSecret(secret.name().name(), secret.id()));
			return new HostBackup(subject, withNotes,
					new DumpFiles(plan, helper, work, this.properties.dumpLimit(), this.secrets), () -> {
						StoppedContainers.stop(self, running);
						List<ContainerDetails> before = writers.find();
						return new HostBackup.Copy(helper.open(plan.arguments(), "backup",
								(mode == BackupMode.LIVE) ? "live" : "final", manifest.json().toPrettyString(),
								Objects.requireNonNullElse(FileIdentity.check(output), "")), () -> {
									if (mode != BackupMode.LIVE) {
										writers.checkIdleSince(before);
									}
									return new PartResult(ask(helper, "faults"),
											(withNotes || mode != BackupMode.LIVE) ? ask(helper, "changes") : List.of(),
											List.of());
								});
					}, (checks) -> end(work, hold,
							() -> checks ? StoppedContainers.check(self, running, project) : List.of()));
		}
		catch (RuntimeException ex) {
			end(work, taken, List::of);
			throw ex;
		}
	}

	private static List<String> ask(HelperContainer helper, String command) {
		String text = helper.open(List.of(), command).text();
		return text.isEmpty() ? List.of() : List.of(text);
	}

	/**
	 * Keeps the hold during the check, which would take a waiting deploy for a failure.
	 */
	private List<String> end(String work, @Nullable Hold hold, Supplier<List<String>> check) {
		if (hold == null) {
			this.tools.end(work);
			return List.of();
		}
		try (hold) {
			List<String> errors = this.journals.end(work, hold, false);
			return errors.isEmpty() ? check.get() : errors;
		}
		catch (DaemonError | EngineException | CancellationException ex) {
			return List.of("It is not known whether the containers run again: " + ex.getMessage());
		}
	}

}
