package com.deblox.dockermod.cli.connection;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.core.tokens.TokenNames;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * What the commands with {@code --dry-run} share. A dry run never sends the request that
 * changes something, because a node could ignore a parameter that it does not know. So a
 * preview has a path of its own.
 */
public record DryRun(Invocation command) {

	public static final String HELP = "Change nothing, and show what would happen";

	/** A node measures the data before it answers, for up to two minutes. */
	public static final Duration TIME = Duration.ofMinutes(3);

	/** Asks the node for a preview, which makes the checks of the real request. */
	public JsonNode preview(DockerPath path, @Nullable JsonNode body) {
		return preview(this.command.node(), path, body);
	}

	public static JsonNode preview(NodeClient node, DockerPath path, @Nullable JsonNode body) {
		return node.exchange("POST", path, body, TIME);
	}

	/** Fails unless this user can create a file in a folder. */
	public static void checkWritable(Path folder) throws IOException {
		if (!Files.isDirectory(folder)) {
			throw new NoSuchFileException(folder.toString());
		}
		if (!Files.isWritable(folder)) {
			throw new AccessDeniedException(folder.toString());
		}
	}

	/** Fails unless this user can write into a folder, or can create it. */
	public static void checkCreatable(Path folder) {
		Path existing = folder.toAbsolutePath();
		while (!Files.exists(existing) && existing.getParent() != null) {
			existing = existing.getParent();
		}
		if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
			throw new CommandException(ExitStatus.FAILED,
					"No file can be written to " + folder + ": let this user write there, or use another folder");
		}
	}

	/** Fails as the real request would, unless the user is an administrator. */
	public void checkAdministration(String operation) {
		JsonNode me = this.command.node().get(DockerPath.of("cluster", "me"));
		if (!text(me, "role").equals("admin")) {
			throw new CommandException(ExitStatus.FAILED, text(me, "name") + " has the role " + text(me, "role")
					+ ", and may not " + operation + ": ask an administrator");
		}
	}

	/** Fails if the cluster does not know the node. */
	public JsonNode node(String name) {
		return this.command.node().get(DockerPath.of("cluster", "nodes", name));
	}

	public static boolean isLost(JsonNode node) {
		return text(node, "state").equals("lost");
	}

	/** Fails unless the daemon of a node answers. */
	public static void checkUp(JsonNode node, String consequence) {
		if (!text(node, "state").equals("up")) {
			throw new CommandException(ExitStatus.FAILED, text(node, "dockerInstance") + " has the state "
					+ text(node, "state") + ", so " + consequence + ": 'dockermod doctor' says how to bring it back");
		}
	}

	/** For a dry run that has no response of a node to print. */
	public static void checkNoJson(boolean json) {
		if (json) {
			throw new CommandException(ExitStatus.USAGE, "--dry-run prints no JSON here: leave out --json");
		}
	}

	/** Shows the tokens or shares that a revocation would end. */
	public void revoke(DockerPath list, String idOrName, boolean takesNames) {
		boolean isName = takesNames && !idOrName.contains(":");
		List<JsonNode> tokens = this.command.node()
			.get(list)
			.path("tokens")
			.valueStream()
			.filter((token) -> text(token, isName ? "name" : "id").equals(idOrName))
			.toList();
		if (isName) {
			checkName(idOrName);
			say("All tokens that " + idOrName + " got so far would be revoked, of which " + tokens.size()
					+ " are known.");
		}
		else if (tokens.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED, "No such token: " + idOrName + ". 'dockermod "
					+ (takesNames ? "token list" : "share --list") + "' shows the known ones");
		}
		tokens.forEach((token) -> say(text(token, "id")
				+ (token.path("revoked").asBoolean() ? " is revoked already." : " would be revoked.")));
	}

	private static void checkName(String name) {
		try {
			TokenNames.checkName(name);
		}
		catch (EngineException ex) {
			throw new CommandException(ExitStatus.FAILED, String.valueOf(ex.getMessage()), ex);
		}
	}

	public void say(String line) {
		this.command.out().printNow(line);
	}

}
