package com.deblox.dockermod.cli.projects;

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
final class OwnedProjectOption {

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

}
