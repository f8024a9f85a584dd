package com.deblox.dockermod.cli.projects;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Names a project that exists, which can be that of another owner. It also takes
 * {@code OWNER/NAME}, as {@code dockermod projects} prints it.
 */
public final class OwnedProjectOption {

	static final String OWNER_HELP = "The user or @group that it belongs to, if that is not you; - for the administrators";

	@Mixin
	private ProjectOption project = new ProjectOption();

	@Option(names = "--owner", paramLabel = "OWNER", description = OWNER_HELP)
	private @Nullable String owner;

	/**
	 * Returns the requests for the project.
	 * @param argument the name that the command also takes as an argument
	 */
	ProjectRun open(Invocation command, @Nullable String argument) {
		ProjectRun run = read(command, argument);
		checkKnown(command, run.owner());
		return run;
	}

	/** As {@link #open}, for a command that can do without the node's help. */
	ProjectRun read(Invocation command, @Nullable String argument) {
		String typed = this.project.resolve(command.environment(), argument);
		ProjectName name = ProjectName.ofKey(typed);
		String inName = name.isOfAdministrators() ? null : ProjectName.readOwner(name.owner());
		String named = (this.owner != null) ? ProjectName.readOwner(this.owner) : inName;
		if (inName != null && !inName.equals(named)) {
			throw new CommandException(ExitStatus.USAGE,
					typed + " and --owner name different owners: name one of them");
		}
		return new ProjectRun(command, name.name(), named, null);
	}

	/** An older node would only call the parameter unknown. */
	public static void checkKnown(Invocation command, @Nullable String owner) {
		if (owner != null
				&& !command.node().get(DockerPath.of("openapi")).at("/components/parameters").has("projectOwner")) {
			throw new CommandException(ExitStatus.FAILED, "The node at " + command.node().address()
					+ " has an older version of DockerMod, which cannot reach the project of another owner: upgrade it first");
		}
	}

}
