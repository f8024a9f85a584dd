package com.deblox.dockermod.cli.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.MatchedPhrases;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.PrivateFiles;
import com.deblox.dockermod.cli.connection.DockerFolder;
import com.deblox.dockermod.cli.connection.DryRun;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.connection.LoginContext;
import com.deblox.dockermod.cli.connection.NodeOptions;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.ListOptions;
import com.deblox.dockermod.cli.output.Listing;
import com.deblox.dockermod.cli.projects.GitCommand;
import com.deblox.dockermod.cli.projects.ListedProjects;
import com.deblox.dockermod.server.security.SignedTokens;
import com.deblox.dockermod.server.security.TokenText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code dockermod token}: issues, lists, revokes and renews tokens.
 */
@Command(name = "token", synopsisSubcommandLabel = "COMMAND",
		description = "Issues, lists and revokes the tokens of people, which only administrators may do. A program renews its own token.")
public final class TokenCommand implements Runnable {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Override
	public void run() {
		throw new CommandException(ExitStatus.USAGE, "A command is missing: 'dockermod token --help' lists them");
	}

	@Command(
			description = "Issues a token to a person or a program, and prints it. Every node accepts it at once. The "
					+ "cluster does not store it, so it cannot be shown again.",
			footer = { "", "Only the token goes to standard output. Its holder puts it into DOCKERMOD_TOKEN, or into a "
					+ "file for --token-file, and can then connect the docker command with 'dockermod context'." })
	int create(@Parameters(paramLabel = "NAME",
			description = "The name of the person or program: letters, digits, '.', '_', '-', '+' and '@'") String name,
			@Option(names = "--role", paramLabel = "ROLE", defaultValue = "user", completionCandidates = Roles.class,
					description = "admin, user or viewer (default: user)") String role,
			@Option(names = "--group", paramLabel = "GROUP",
					description = "A group of the person; can be repeated") @Nullable List<String> groups,
			@Option(names = "--default-group", paramLabel = "GROUP",
					description = "A group of the user that owns what the user creates") @Nullable String defaultGroup,
			@Option(names = "--renewable",
					description = "Let the holder renew the token with 'dockermod token renew', until you revoke it") boolean renewable,
			@Option(names = "--days", paramLabel = "DAYS", defaultValue = "30",
					description = "The time for which the token is valid, at most 90 (default: 30)") int days,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		ObjectNode body = JsonNodeFactory.instance.objectNode().put("name", name).put("role", role).put("days", days);
		ArrayNode list = body.putArray("groups");
		if (groups != null) {
			groups.forEach(list::add);
		}
		if (defaultGroup != null) {
			body.put("defaultGroup", defaultGroup);
		}
		body.put("renewable", renewable);
		if (dryRun) {
			JsonNode preview = new DryRun(this.parent).preview(DockerPath.of("cluster", "tokens", "preview"), body);
			List<String> all = CliJson.texts(preview, "groups");
			this.parent.err()
				.printNow(name + " would get a token with the role " + role
						+ (all.isEmpty() ? "" : " and the groups " + String.join(", ", all)) + ", valid until "
						+ CliJson.text(preview, "expires") + ".");
			return ExitStatus.SUCCESS;
		}
		JsonNode token = this.parent.node().exchange("POST", DockerPath.of("cluster", "tokens"), body);
		this.parent.out().printNow(token.path("token").asString(""));
		this.parent.err()
			.printNow(MatchedPhrases.TOKEN + name + " is valid until " + token.path("expires").asString("")
					+ ", and cannot be shown again. To revoke it: dockermod token revoke "
					+ token.path("id").asString(""));
		return ExitStatus.SUCCESS;
	}

	@Command(aliases = "ls",
			description = "Lists the tokens that have not expired. After a restart of all nodes, a token is missing until "
					+ "it is used.")
	int list(@Mixin ListOptions output,
			@Option(names = "--json", description = "Print the response of GET /cluster/tokens") boolean json) {
		Listing listing = output.listing(json, "ID",
				List.of("ID", "Name", "Role", "Groups", "Issued", "Expires", "State"));
		JsonNode response = this.parent.node().get(DockerPath.of("cluster", "tokens"));
		if (json) {
			this.parent.out().printNow(CliJson.pretty(response));
			return ExitStatus.SUCCESS;
		}
		for (JsonNode token : response.path("tokens")) {
			List<String> groups = new ArrayList<>();
			token.path("groups")
				.forEach((group) -> groups
					.add(group.asString("") + (group.equals(token.path("defaultGroup")) ? " (default)" : "")));
			String role = token.path("role").asString("")
					+ (token.has("project") ? " of " + CliJson.text(token, "project") : "");
			listing.row(token.path("id").asString(""), token.path("name").asString(""), role,
					groups.isEmpty() ? "-" : String.join(",", groups), token.path("issued").asString(""),
					token.path("expires").asString(""), token.path("revoked").asBoolean() ? "revoked" : "valid");
		}
		listing.print(this.parent.out());
		return ExitStatus.SUCCESS;
	}

	@Command(aliases = { "rm", "remove" },
			description = "Revokes a token, or all tokens that a person got so far. Every node refuses them at once, and "
					+ "ends their open streams.")
	int revoke(@Parameters(paramLabel = "ID|NAME",
			description = "The id of a token, as 'dockermod token list' shows it, or the name of a person") String token,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		if (dryRun) {
			new DryRun(this.parent).revoke(DockerPath.of("cluster", "tokens"), token, true);
			reportJobs(token);
			return ExitStatus.SUCCESS;
		}
		JsonNode response = this.parent.node().exchange("DELETE", DockerPath.of("cluster", "tokens", token), null);
		int revoked = response.path("tokens").size();
		this.parent.out()
			.printNow(token.contains(":") ? token + " is revoked."
					: "All tokens that " + token + " got so far are revoked, of which " + revoked + " were known.");
		reportJobs(token);
		return ExitStatus.SUCCESS;
	}

	/** A job runs with the rights of its project's owner, and needs no token. */
	private void reportJobs(String idOrName) {
		try {
			new ListedProjects(this.parent.node().get(ListedProjects.PATH)).describeJobsOf(idOrName.split(":", 2)[0])
				.forEach(this.parent.err()::printNow);
			GitCommand.describeOf(idOrName.split(":", 2)[0], this.parent).forEach(this.parent.err()::printNow);
		}
		catch (CommandException ex) {
			// an administrator can have revoked the token of this very command
			this.parent.err()
				.printNow("The jobs of this person go on, if there are any: 'dockermod projects' lists the projects.");
		}
	}

	@Command(description = "Gets a new token for your renewable one, and writes it into the token's file. If the token "
			+ "comes from " + NodeOptions.TOKEN
			+ ", this command prints the new one. With --context, it also renews that docker context, as 'dockermod context' does.",
			footer = { "", "Renew the token before it expires, for example each day. The new token is valid for as "
					+ "long as the old one was. The command replaces the file in one step, and only its owner can "
					+ "read it." })
	int renew(@Option(names = "--docker-config", paramLabel = "FOLDER",
			description = "The folder of that context (default: docker's own if it has the token's certificate, else ~/.dockermod)") @Nullable Path folder,
			@Option(names = "--dry-run", description = DryRun.HELP) boolean dryRun) {
		String context = this.parent.options.contextToWrite(this.parent.environment(), folder != null);
		if (context != null) {
			ContextCommand.checkName(context);
		}
		else if (folder != null) {
			throw new CommandException(ExitStatus.USAGE, "--docker-config needs a context: name it with --context");
		}
		String old = this.parent.options.tokenToRenew(this.parent.environment());
		if (old == null || this.parent.options.address(this.parent.environment()).isSocket()) {
			throw new CommandException(ExitStatus.USAGE, "A renewal needs the token, and a node's port: use "
					+ "--token-file FILE and --node https://host:2376");
		}
		String token = dryRun ? previewRenewal(old) : replace(old);
		return (context != null)
				? new ContextCommand(this.parent, context, (folder != null) ? folder : findFolder(context, old), dryRun)
					.create(token, this.parent.err())
				: ExitStatus.SUCCESS;
	}

	private @Nullable Path findFolder(String context, String token) {
		if (this.parent.environment().home() == null) {
			return null;
		}
		DockerFolder docker = new DockerFolder(new LoginContext(this.parent.environment()).dockerConfig());
		return DockerFolder.hasCertificateOf(docker.certificates(context), token) ? docker.path() : null;
	}

	/** Returns the old token, which stands for the new one in the rest of the dry run. */
	private String previewRenewal(String old) {
		JsonNode preview = new DryRun(this.parent).preview(DockerPath.of("cluster", "me", "renew", "preview"), null);
		Path file = this.parent.options.tokenFile(this.parent.environment());
		if (file != null) {
			try {
				read(file, old);
				DryRun.checkWritable(file.toRealPath().resolveSibling(""));
			}
			catch (IOException ex) {
				throw unwritable(file, ex);
			}
		}
		this.parent.err()
			.printNow(CliJson.text(preview, "name") + " would get a new token" + ((file != null) ? " in " + file : "")
					+ ", valid until " + CliJson.text(preview, "expires") + ".");
		return old;
	}

	/** Returns the new token. */
	private String replace(String old) {
		JsonNode renewed = this.parent.node().post(DockerPath.of("cluster", "me", "renew"));
		String token = renewed.path("token").asString("");
		if (SignedTokens.idIn(token) == null) {
			throw this.parent.node().notDockerMod(null);
		}
		keep(old, token);
		this.parent.err()
			.printNow(MatchedPhrases.TOKEN + CliJson.text(renewed, "name") + " is now valid until "
					+ CliJson.text(renewed, "expires") + ".");
		return token;
	}

	/**
	 * Saves the new token in the token's file, or prints it. Comments stay in the file,
	 * and so does a header name before the token.
	 */
	private void keep(String old, String token) {
		Path file = this.parent.options.tokenFile(this.parent.environment());
		if (file == null) {
			this.parent.out().printNow(token);
			return;
		}
		try {
			PrivateFiles.replace(file, read(file, old).replace(old, token));
		}
		catch (IOException ex) {
			throw unwritable(file, ex);
		}
	}

	private static String read(Path file, String old) throws IOException {
		String text = Files.isRegularFile(file) ? TokenText.read(file) : "";
		if (!text.contains(old)) {
			throw new IOException("it is no regular file, or has changed meanwhile");
		}
		return text;
	}

	private static CommandException unwritable(Path file, IOException cause) {
		return new CommandException(ExitStatus.FAILED, "The new token could not be written to " + file + " (" + cause
				+ "). The old one is still valid: name a file in a folder that this user can write to", cause);
	}

	/** The completions for {@code --role}. */
	private static final class Roles extends ArrayList<String> {

		Roles() {
			super(List.of("admin", "user", "viewer"));
		}

	}

}
