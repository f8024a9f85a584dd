package com.deblox.dockermod.cli.projects;

import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The one way to name a compose project: {@code -p}, or else the current folder.
 */
public final class ProjectOption {

	@Option(names = { "-p", "--project-name", "--project" }, paramLabel = "PROJECT",
			description = "The compose project (default: that of this folder)")
	private @Nullable String name;

	/** The value of the option, if it is there. */
	public @Nullable String named() {
		return this.name;
	}

	/** Returns the project, and fails if neither the option nor the folder names one. */
	public String resolve(CliEnvironment environment) {
		return resolve(environment, null);
	}

	/** For a command that also takes the project as an argument. */
	public String resolve(CliEnvironment environment, @Nullable String argument) {
		if (argument != null && this.name != null && !argument.equals(this.name)) {
			throw new CommandException(ExitStatus.USAGE,
					"The command names the projects " + argument + " and " + this.name + ": name one of them");
		}
		String named = (argument != null) ? argument : this.name;
		return (named != null) ? named : ComposeOptions.projectOfFolder(environment, "Or add -p PROJECT");
	}

	/**
	 * Returns {@code null} if there is no option, and compose finds no project in this
	 * folder.
	 */
	public @Nullable String find(CliEnvironment environment) {
		try {
			return resolve(environment);
		}
		catch (CommandException ex) {
			return null;
		}
	}

}
