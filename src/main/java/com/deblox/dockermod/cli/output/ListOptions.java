package com.deblox.dockermod.cli.output;

import java.util.List;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options with which a list is printed for a script, as in the docker command.
 */
public final class ListOptions {

	/** The words that ask for a list, as in {@code docker volume ls}. */
	public static final List<String> WORDS = List.of("ls", "list");

	@Option(names = { "-q", "--quiet" }, description = "Print only the ids, or the names where there are no ids")
	private boolean quiet;

	@Option(names = "--format", paramLabel = "TEMPLATE",
			description = "Print each row as docker does: json, a template such as '{{.Name}}', or table and a template. "
					+ "With json, you see all fields")
	private @Nullable String format;

	public boolean isQuiet() {
		return this.quiet;
	}

	/** Whether the output differs from the usual table. */
	public boolean isSet() {
		return this.quiet || (this.format != null && !this.format.strip().equals("table"));
	}

	/**
	 * Checks the options, and returns an empty list that prints itself as they say.
	 * @param json whether the command has {@code --json}, too
	 * @param key the field that {@code --quiet} prints
	 */
	public Listing listing(boolean json, String key, List<String> fields) {
		if (this.format != null && (json || this.quiet)) {
			throw new CommandException(ExitStatus.USAGE,
					"--format and " + (json ? "--json" : "--quiet") + " exclude each other: use one of them");
		}
		String template = this.quiet ? "{{." + key + "}}" : this.format;
		return new Listing(fields, (template != null && isSet()) ? new RowTemplate(template, fields) : null,
				this.quiet);
	}

	/** For a command that lists only with {@code --list}. */
	public void checkOnlyWithList(boolean lists) {
		if (!lists && (this.quiet || this.format != null)) {
			throw new CommandException(ExitStatus.USAGE,
					"--quiet and --format have an effect only with --list: leave them out");
		}
	}

}
