package com.deblox.dockermod.cli.projects;

import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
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
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod secret}: sets, lists and removes the secrets and the variables of
 * compose projects.
 */
@Command(name = "secret", synopsisSubcommandLabel = "COMMAND",
		description = "Keeps passwords, keys and variables in the cluster. A deploy uses a secret as the variable of its name, and as the file of an external secret.")
public final class SecretCommand implements Runnable {

	static final DockerPath SECRETS = DockerPath.of("cluster", "secrets");

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod secret --help' lists them");
	}

	@Command(
			description = "Gives a secret a value of up to 500 kB, from standard input, a prompt or a file, or sets variables, or imports an env file. The next deploy replaces the services that use them.")
	int set(@Mixin SecretInput input, @Mixin Scope scope,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		input.check();
		scope.resolve(this.parent);
		// the user must see the cluster before typing a password for it
		this.parent.node();
		ObjectNode request = input.read(this.parent, scope.isForAll);
		if (dryRun) {
			request.path("values")
				.forEachEntry((name, value) -> this.parent.out()
					.printNow(scope.describe(value.path("plain").asBoolean(false) ? "variable" : "secret", name)
							+ " would be set."));
			return ExitStatus.SUCCESS;
		}
		String only = input.onlySecret();
		JsonNode answer = (only != null) ? ask("PUT", scope.path(only), request.path("values").path(only))
				: ask("PUT", scope.addTo(SECRETS), request);
		new SecretReport(this.parent, scope.project, answer).print(request.path("envFile").asString(""));
		return ExitStatus.SUCCESS;
	}

	@Command(aliases = "ls",
			description = "Lists the secrets with the containers and the tasks that use them, and never their values. Variables show theirs.")
	int list(
			@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
					description = "List only the secrets that this project can use") @Nullable String project,
			@Option(names = "--owner", paramLabel = "OWNER",
					description = "List only those of this user or @group; - for the administrators") @Nullable String owner,
			@Mixin ListOptions output) {
		Listing listing = output.listing(false, "Name",
				List.of("Name", "Project", "Owner", "Changed", "By", "UsedBy", "OldValueIn", "EnvFile", "Value"));
		JsonNode answer = find(project, owner);
		for (JsonNode secret : answer.path("secrets")) {
			listing.row(CliJson.text(secret, "name"), CliJson.text(secret, "project").replaceFirst("^$", "(all)"),
					CliJson.text(secret, "owner"),
					TextFormat.ago(secret.path("changed"), this.parent.environment().clock().instant()),
					TextFormat.person(secret.path("by")),
					Stream.of("usedBy", "neededBy")
						.flatMap((users) -> CliJson.texts(secret, users).stream())
						.collect(Collectors.joining(", ")),
					String.join(", ", CliJson.texts(secret, "outdated")),
					String.join(", ", CliJson.texts(secret, "envFiles")),
					secret.has("value") ? CliJson.text(secret, "value") : "(secret)");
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

	@Command(aliases = "rm", description = "Removes variables, lines of env files, and secrets that no container uses.")
	int remove(@Parameters(arity = "1..*", paramLabel = "NAME", description = "The secrets") List<String> names,
			@Mixin Scope scope, @Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		scope.resolve(this.parent);
		for (String name : names) {
			ask("DELETE", scope.path(name).with("preview", dryRun), null);
			this.parent.out()
				.printNow(scope.describe("secret", name) + (dryRun ? " would be removed." : " is removed."));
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

		String describe(String kind, String name) {
			return "The " + kind + " " + name + " of "
					+ (this.isForAll ? "all projects" : "the project " + this.project);
		}

	}

}
