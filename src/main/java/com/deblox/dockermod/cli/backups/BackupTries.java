package com.deblox.dockermod.cli.backups;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.archive.BackupSubject;
import com.deblox.dockermod.base.archive.BackupTrailer;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Table;
import tools.jackson.databind.JsonNode;

/**
 * Reads backups back from the repository, and starts each project as an isolated copy,
 * one at a time.
 */
final class BackupTries {

	private final DockerModCommand command;

	private final Repository repository;

	private final NightlyRoutes routes;

	private boolean haveWorked = true;

	BackupTries(DockerModCommand command, Repository repository) {
		this.command = command;
		this.repository = repository;
		this.routes = new NightlyRoutes(command);
	}

	/** Ends with a table, and returns whether nothing has failed. */
	boolean run(List<StoredBackup> backups) {
		Table table = new Table("KIND", "NAME", "TRY");
		for (StoredBackup backup : backups) {
			BackupSubject subject = backup.subject();
			Outcome outcome = outcomeOf(backup);
			table.row(subject.kind(), subject.fullName(),
					outcome.result() + (outcome.untried().isEmpty() ? "" : ". " + outcome.untried()));
			step("The copy of " + subject.fullName() + " is not removed yet",
					() -> this.routes.ask("DELETE", NightlyRoutes.path("copy"), null));
			step("The repository lacks the result of the try of " + subject.fullName(),
					() -> this.repository.noteTry(backup, outcome.result()));
			step("The cluster lacks the result of the try of " + subject.fullName(),
					() -> this.routes.reportRestore(subject, outcome.result().equals(StoredBackup.WORKED),
							outcome.error(), outcome.untried()));
		}
		table.print(this.command.out());
		return this.haveWorked;
	}

	private void step(String consequence, Runnable step) {
		try {
			step.run();
		}
		catch (CommandException ex) {
			fail(consequence, ex);
		}
	}

	private void fail(String consequence, CommandException cause) {
		this.haveWorked = false;
		this.command.err().printNow("Error: " + consequence + ". " + cause.getMessage());
	}

	private Outcome outcomeOf(StoredBackup backup) {
		try {
			return attempt(backup);
		}
		catch (CommandException ex) {
			fail("The try of " + backup.subject().fullName() + " has failed", ex);
			return new Outcome(StoredBackup.FAILED, ex.getMessage(), "");
		}
	}

	private Outcome attempt(StoredBackup backup) {
		if (!backup.starts()) {
			return verify(backup, "it has no compose files.");
		}

		// the archive is unpacked before its images and dumps are loaded
		Optional<String> host = this.routes.usableNodes()
			.stream()
			.filter((node) -> node.path("diskFree").asLong(Long.MAX_VALUE) - 2 * backup.size() > Repository
				.reserveOf(node.path("diskTotal").asLong(0)))
			.map((node) -> CliJson.text(node, "dockerInstance"))
			.max(Comparator.comparing(backup.contents().host()::equals));
		if (host.isEmpty()) {
			return verify(backup, "no host has room for a copy.");
		}
		JsonNode copy = this.routes.ask("POST",
				NightlyRoutes.path("copy").with("owner", backup.subject().owner()).with("node", host.get()), null);
		JsonNode result;
		try {
			result = this.routes.restore(this.repository.open(backup),
					NightlyRoutes.path("restore")
						.with("node", host.get())
						.with("as", CliJson.text(copy, "name"))
						.with("skip", BackupTrailer.SKIP_AS_NEEDED));
		}
		catch (CommandException ex) {
			if (ex.isUnsupported()) {
				return verify(backup, ex.getMessage());
			}
			throw ex;
		}
		List<String> warnings = CliJson.texts(result, "warnings");
		if (!result.path("complete").asBoolean(false) || !result.path("started").asBoolean(false)) {
			throw new CommandException(ExitStatus.FAILED,
					"The copy does not run as the project did. " + String.join(" ", warnings));
		}
		return new Outcome(StoredBackup.WORKED, "",
				warnings.stream()
					.filter((line) -> line.startsWith(BackupTrailer.NOT_TRIED))
					.collect(Collectors.joining(" ")));
	}

	private Outcome verify(StoredBackup backup, String reason) {
		BackupInput.read(this.repository.open(backup), BackupInput::manifestOf);
		return new Outcome(StoredBackup.VERIFIED, "", BackupTrailer.NOT_TRIED + reason);
	}

	private record Outcome(String result, String error, String untried) {
	}

}
