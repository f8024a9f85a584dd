package com.deblox.dockermod.cli.containers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.DockerModCommand;
import com.deblox.dockermod.cli.DryRun;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod backup --all}: saves each project, and the data outside projects, and
 * goes on after a failure.
 */
final class BackupSeries {

	private static final String COMPLETE = "complete";

	private static final String FAILED = "failed";

	private final DockerModCommand command;

	private final UnaryOperator<DockerPath> withMode;

	private final Path folder;

	/** The volumes in the complete archives so far, each after its host. */
	private final Set<String> saved = new HashSet<>();

	private final Set<Path> files = new HashSet<>();

	private final Table table = new Table("KIND", "NAME", "RESULT", "SIZE", "FILE");

	BackupSeries(DockerModCommand command, UnaryOperator<DockerPath> withMode, Path folder) {
		this.command = command;
		this.withMode = withMode;
		this.folder = folder;
	}

	/** Returns the exit status. */
	int run(boolean dryRun) {
		JsonNode list = this.command.node()
			.exchangeIfKnown("GET", DockerPath.of("cluster", "backups"), null, DryRun.TIME,
					"cannot list what to back up: upgrade it first");
		DryRun.checkCreatable(this.folder);
		List<String> results = new ArrayList<>();
		for (JsonNode subject : list.path("subjects")) {
			// the backup of a volume has all volumes of its containers
			if (!this.saved.contains(text(subject, "from") + "/" + text(subject, "name"))
					|| !text(subject, "kind").equals("volume")) {
				results.add(save(subject, dryRun));
			}
		}
		List<String> errors = CliJson.texts(list, "errors");
		errors.forEach((error) -> this.command.err().printNow("Error: " + error));
		this.table.print(this.command.out());
		long complete = results.stream().filter(COMPLETE::equals).count();
		this.command.out()
			.printNow(complete + " of " + results.size() + " backups " + (dryRun ? "would be" : "are") + " complete"
					+ (errors.isEmpty() ? "." : ", and the list can lack some."));
		return (errors.isEmpty() && complete == results.size()) ? ExitStatus.SUCCESS
				: results.stream().allMatch(FAILED::equals) ? ExitStatus.FAILED : ExitStatus.PARTIAL;
	}

	private String save(JsonNode subject, boolean dryRun) {
		String kind = text(subject, "kind");
		String owner = text(subject, "owner");
		String from = text(subject, "from");
		ObjectNode order = JsonNodeFactory.instance.objectNode().put(kind, text(subject, "name"));
		if (kind.equals("project")) {
			order.put("owner", owner);
		}
		if (!from.isEmpty()) {
			order.put("from", from);
		}
		String name = (owner.isEmpty() ? "" : owner + "/") + text(subject, "name")
				+ (from.isEmpty() ? "" : " on " + from);
		Path file = fileOf(Stream.of(kind.equals("project") ? "" : kind, text(subject, "name"), owner, from));
		try {
			BackupDownload.Archive archive = dryRun ? preview(order) : download(order, name, file);
			archive.errors().forEach((error) -> this.command.err().printNow("Error: " + name + ": " + error));
			String result = archive.errors().isEmpty() ? COMPLETE : "incomplete";
			if (archive.errors().isEmpty()) {
				archive.manifest()
					.path("volumes")
					.forEach((volume) -> this.saved.add(from + "/" + text(volume, "Name")));
			}
			this.table.row(kind, name, result, dryRun ? Listing.NONE : TextFormat.memory(archive.size()),
					file.toString());
			return result;
		}
		catch (CommandException ex) {
			this.command.err().printNow("Error: " + name + ": " + ex.getMessage());
			this.table.row(kind, name, FAILED, Listing.NONE, Listing.NONE);
			return FAILED;
		}
	}

	/** Two subjects can have names that differ only where a file's name cannot. */
	private Path fileOf(Stream<String> parts) {
		String name = parts.filter((part) -> !part.isEmpty()).collect(Collectors.joining("."));
		Instant now = this.command.environment().clock().instant();
		Path file = BackupDownload.fileIn(this.folder, name, now);
		return this.files.add(file) ? file : BackupDownload.fileIn(this.folder, name + "." + UUID.randomUUID(), now);
	}

	private BackupDownload.Archive download(JsonNode order, String name, Path file) {
		try {
			Files.createDirectories(this.folder);
		}
		catch (IOException ex) {
			throw BackupDownload.unwritable(file, ex);
		}
		return new BackupDownload(this.command, request(DockerPath.of("cluster", "backups")), order, name).toFile(file);
	}

	private BackupDownload.Archive preview(JsonNode order) {
		JsonNode preview = new DryRun(this.command).preview(request(DockerPath.of("cluster", "backups", "preview")),
				order);
		return new BackupDownload.Archive(preview, 0, CliJson.texts(preview, "errors"));
	}

	private DockerPath request(DockerPath path) {
		return this.withMode.apply(path).with("empty", true);
	}

}
