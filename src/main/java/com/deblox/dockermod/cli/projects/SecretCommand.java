package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.formats.SecretPlaceholder;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.NodeClient;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.output.TextFormat;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;

/**
 * {@code dockermod secret}: sets, lists and removes the secrets of compose projects.
 */
@Command(name = "secret", synopsisSubcommandLabel = "COMMAND",
		description = "Keeps passwords and keys in the cluster. A deploy uses a secret as the variable of its name, and as the file of an external secret.")
public final class SecretCommand implements Runnable {

	private static final DockerPath SECRETS = DockerPath.of("cluster", "secrets");

	/** One byte more than a node accepts, which then names its limit. */
	private static final int MOST_BYTES = 500 * 1024 + 1;

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	/** Returns the variables with which compose reads a project. */
	static Map<String, String> placeholders(NodeClient node, LocalProject project) {
		DockerPath path = SECRETS.with("usage", false);
		// the name of the project costs a run of compose
		return node.get(path).path("secrets").isEmpty() ? Map.of() : SecretPlaceholder
			.variables(node.get(path.with("project", project.name())).findValuesAsString("name"));
	}

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod secret --help' lists them");
	}

	@Command(
			description = "Gives a secret a value of up to 500 kB, from standard input, a prompt or a file. The next deploy replaces the services that use it.")
	int set(@Parameters(arity = "0..*", paramLabel = "NAME",
			description = "The secret. With --env-file, the variables to take (default: all)") @Nullable List<String> words,
			@Mixin Scope scope,
			@Option(names = "--file", paramLabel = "FILE",
					description = "Take the value from this file") @Nullable Path file,
			@Option(names = "--env-file", paramLabel = "FILE",
					description = "Make a secret of each variable in this file that has a value") @Nullable Path envFile,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		List<String> names = Objects.requireNonNullElse(words, List.of());
		if (((envFile == null) ? names.size() != 1 : file != null)
				|| names.stream().anyMatch((name) -> !name.matches("[\\w.-]+"))) {
			throw new CommandException(ExitStatus.USAGE,
					"Name one secret, with letters, digits, '_', '.' and '-', and give its value on standard input or with --file, or use --env-file. "
							+ "Other users of this machine could see a value on the command line");
		}
		scope.resolve(this.parent);
		// the user must see the cluster before typing a password for it
		this.parent.node();
		((envFile != null) ? readEnvFile(envFile, names) : Map.of(names.getFirst(), read(names.getFirst(), file)))
			.forEach((name, value) -> {
				JsonNode set = dryRun ? MissingNode.getInstance()
						: ask("PUT", scope.path(name), JsonNodeFactory.instance.objectNode().put("data", value))
							.at("/secrets/0");
				List<String> outdated = CliJson.texts(set, "outdated");
				this.parent.out()
					.printNow(scope.describe(name)
							+ (dryRun ? " would be set."
									: " is set, for the deploys of "
											+ CliJson.text(set, "owner").replaceFirst("^$", "administrators") + ".")
							+ (outdated.isEmpty() ? "" : " Until the next deploy, the old value stays in "
									+ String.join(", ", outdated) + "."));
			});
		return ExitStatus.SUCCESS;
	}

	private byte[] read(String name, @Nullable Path file) {
		byte[] typed = (file != null) ? null : SecretPrompt.read(name, this.parent.environment());
		if (typed != null) {
			return typed;
		}
		try (InputStream in = (file != null) ? Files.newInputStream(file) : this.parent.environment().in()) {
			byte[] value = in.readNBytes(MOST_BYTES);
			return SecretPrompt.isTerminal(file, this.parent.environment()) ? SecretPrompt.checkWhole(value) : value;
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					LocalTree.unreadable(Objects.requireNonNullElse(file, Path.of("/dev/stdin")), ex), ex);
		}
	}

	private Map<String, byte[]> readEnvFile(Path file, List<String> names) {
		Map<String, byte[]> values = new TreeMap<>();
		Map<String, String> all = LocalCompose.here(this.parent.environment()).readEnvFile(file);
		all.forEach((name, value) -> {
			if (!value.isEmpty() && (names.isEmpty() ? !SecretPlaceholder.variables(List.of(name)).isEmpty()
					: names.contains(name))) {
				values.put(name, value.getBytes(StandardCharsets.UTF_8));
			}
			else if (names.isEmpty()) {
				this.parent.out()
					.printNow(name + " is left out, because it "
							+ (value.isEmpty() ? "is empty." : "controls compose or is no name of a variable."));
			}
		});
		if (values.isEmpty() || !values.keySet().containsAll(names)) {
			throw new CommandException(ExitStatus.FAILED, file + " has no value for "
					+ names.stream().filter((name) -> !values.containsKey(name)).findFirst().orElse("any variable")
					+ ": check the file");
		}
		return values;
	}

	@Command(aliases = "ls",
			description = "Lists the secrets with the containers and the tasks that use them, and never a value.")
	int list(
			@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
					description = "List only the secrets that this project can use") @Nullable String project,
			@Option(names = "--owner", paramLabel = "OWNER",
					description = "List only those of this user or @group; - for the administrators") @Nullable String owner,
			@Mixin ListOptions output) {
		Listing listing = output.listing(false, "Name",
				List.of("Name", "Project", "Owner", "Changed", "By", "UsedBy", "OldValueIn"));
		JsonNode answer = find(project, owner);
		for (JsonNode secret : answer.path("secrets")) {
			listing.row(CliJson.text(secret, "name"), CliJson.text(secret, "project").replaceFirst("^$", "(all)"),
					CliJson.text(secret, "owner"),
					TextFormat.ago(secret.path("changed"), this.parent.environment().clock().instant()),
					TextFormat.person(secret.path("by")),
					Stream.of("usedBy", "neededBy")
						.flatMap((users) -> CliJson.texts(secret, users).stream())
						.collect(Collectors.joining(", ")),
					String.join(", ", CliJson.texts(secret, "outdated")));
		}
		listing.print(this.parent.out());
		CliJson.texts(answer, "unasked")
			.forEach((host) -> this.parent.err()
				.printNow("Warning: " + host + " does not answer, so its containers are missing."));
		return ExitStatus.SUCCESS;
	}

	/** A project that the client lacks means that of the only owner who has one. */
	private JsonNode find(@Nullable String project, @Nullable String owner) {
		JsonNode answer = ask("GET", SECRETS.with("project", project).with("owner", owner), null);
		String other = (owner != null || project == null) ? null
				: new ListedProjects(this.parent.node().get(ListedProjects.PATH)).otherOwnerOf(project);
		return (other != null) ? find(project, other) : answer;
	}

	@Command(aliases = "rm", description = "Removes secrets that no container uses.")
	int remove(@Parameters(arity = "1..*", paramLabel = "NAME", description = "The secrets") List<String> names,
			@Mixin Scope scope, @Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		scope.resolve(this.parent);
		for (String name : names) {
			ask("DELETE", scope.path(name).with("preview", dryRun), null);
			this.parent.out().printNow(scope.describe(name) + (dryRun ? " would be removed." : " is removed."));
		}
		return ExitStatus.SUCCESS;
	}

	@Command(
			description = "Writes the value of a secret to standard output. Only administrators may do that, and the audit records it.")
	int export(@Parameters(paramLabel = "NAME", description = "The secret") String name, @Mixin Scope scope) {
		scope.resolve(this.parent);
		return this.parent.printValue(Base64.getDecoder()
			.decode(ask("POST", scope.addTo(DockerPath.of("cluster", "secrets", name, "export")), null).path("data")
				.asString("")));
	}

	private JsonNode ask(String method, DockerPath path, @Nullable JsonNode body) {
		return this.parent.node().exchange(method, path, body);
	}

	/** The options that say whose secret a name means. */
	static final class Scope {

		@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
				description = "The compose project (default: that of this folder)")
		private String project = "";

		@Option(names = "--all-projects", description = "The secret is for all projects of its owner")
		private boolean isForAll;

		@Option(names = "--owner", paramLabel = "OWNER",
				description = "A user, or a group as in @dev (default: the owner for whom you deploy)")
		private @Nullable String owner;

		void resolve(Invocation command) {
			if (this.isForAll && !this.project.isEmpty()) {
				throw new CommandException(ExitStatus.USAGE,
						"--project-name and --all-projects exclude each other: use one of them");
			}
			if (!this.isForAll && this.project.isEmpty()) {
				this.project = ComposeOptions.projectOfFolder(command.environment(),
						"Or add -p PROJECT, or --all-projects");
			}
		}

		DockerPath path(String name) {
			return addTo(DockerPath.of("cluster", "secrets", name));
		}

		DockerPath addTo(DockerPath path) {
			return path.with("project", this.project).with("owner", this.owner);
		}

		String describe(String name) {
			return "The secret " + name + " of " + (this.isForAll ? "all projects" : "the project " + this.project);
		}

	}

}
