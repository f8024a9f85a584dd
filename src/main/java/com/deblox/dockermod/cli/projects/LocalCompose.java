package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.linux.ProgramRun;
import com.deblox.dockermod.base.settings.ParserError;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.ProcessText;
import com.deblox.dockermod.cli.output.CliJson;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Runs the user's own {@code docker compose}.
 *
 * @param folder the folder in which it runs
 */
public record LocalCompose(CliEnvironment environment, Path folder) {

	private static final Duration READING_TIME = Duration.ofMinutes(1);

	private static final Pattern UNSET = Pattern.compile("The \\\\?\"(\\w+)\\\\?\" variable is not set");

	/**
	 * Like compose, this keeps the shell's path to the current folder, because a symbolic
	 * link in it can give the project its name.
	 */
	static LocalCompose here(CliEnvironment environment) {
		Path real = Path.of("").toAbsolutePath();
		try {
			Path shell = Path.of(environment.env().getOrDefault("PWD", ""));
			return new LocalCompose(environment, (shell.isAbsolute() && Files.isSameFile(shell, real)) ? shell : real);
		}
		catch (IOException ex) {
			return new LocalCompose(environment, real);
		}
	}

	/** Writes a file for compose, which goes when the command ends. */
	static Path temporary(String suffix, String text) {
		try {
			Path file = Files.createTempFile("dockermod", suffix);
			file.toFile().deleteOnExit();
			return Files.writeString(file, text);
		}
		catch (IOException ex) {
			throw new CommandException(ExitStatus.FAILED,
					"A temporary file cannot be written (" + ex + "): free some space", ex);
		}
	}

	ProcessBuilder command(List<String> flags, String... arguments) {
		Path docker = this.environment.program("docker");
		if (docker == null) {
			throw notInstalled();
		}
		ProcessBuilder builder = new ProcessBuilder(docker.toAbsolutePath().toString(), "compose");
		builder.command().addAll(flags);
		builder.command().addAll(List.of(arguments));
		ProcessText.setVariables(builder, this.environment.env());
		builder.environment().put("PWD", this.folder.toString());
		return builder.directory(this.folder.toFile());
	}

	/** Returns the model of the project that these flags select. */
	JsonNode config(List<String> flags, String... options) {
		ProcessBuilder command = command(flags, "config", "--format", "json");
		command.command().addAll(List.of(options));
		return read(command, "", LocalCompose::ignore);
	}

	/**
	 * Lets compose read env files, so that this command needs no parser for them.
	 * @param entries as below {@code environment}: {@code NAME}, or {@code NAME=$TEXT}
	 * @return the entries that have a value
	 */
	Map<String, String> evaluate(String project, List<Path> envFiles, Collection<String> entries) {
		ObjectNode file = JsonNodeFactory.instance.objectNode();
		entries.forEach(file.withArray("/services/probe/environment")::add);
		List<String> flags = new ArrayList<>(List.of("--project-name=" + project));
		envFiles.forEach((envFile) -> flags.add("--env-file=" + envFile));
		return environmentOf(probe(flags, file));
	}

	/**
	 * Returns all variables of an env file, unless compose has left out a part of one.
	 */
	Map<String, String> readEnvFile(Path envFile) {
		ObjectNode file = JsonNodeFactory.instance.objectNode();
		file.withArray("/services/probe/env_file").add(envFile.toAbsolutePath().toString().replace("$", "$$"));
		return environmentOf(probe(List.of("--project-name=probe", "--env-file=" + envFile.toAbsolutePath()), file,
				(warnings) -> refuseUnset(envFile, warnings)));
	}

	private static void ignore(String warnings) {
		// the node's compose prints those about a project, too
	}

	private static void refuseUnset(Path envFile, String warnings) {
		Matcher unset = UNSET.matcher(warnings);
		if (unset.find()) {
			throw new CommandException(ExitStatus.FAILED, "Nothing is set, because a value in " + envFile + " has $"
					+ unset.group(1)
					+ ", which is not set, and which compose would leave out: put that value in single quotes if it means the dollar sign, or else set that variable in an earlier line");
		}
	}

	/** Returns the model of a compose file whose only service is {@code probe}. */
	JsonNode probe(List<String> flags, ObjectNode file) {
		return probe(flags, file, LocalCompose::ignore);
	}

	private JsonNode probe(List<String> flags, ObjectNode file, Consumer<String> warnings) {
		file.withObject("/services/probe").put("image", "probe");
		return read(command(flags, "--file=-", "config", "--format", "json"), file.toString(), warnings);
	}

	LocalCompose with(Map<String, String> variables) {
		CliEnvironment own = this.environment;
		Map<String, String> all = new HashMap<>(own.env());
		all.putAll(variables);
		return new LocalCompose(
				new CliEnvironment(all, own.in(), own.out(), own.err(), own.terminal(), own.socket(), own.clock()),
				this.folder);
	}

	private static Map<String, String> environmentOf(JsonNode model) {
		Map<String, String> values = new TreeMap<>();
		model.at("/services/probe/environment").forEachEntry((name, value) -> {
			if (!value.isNull()) {
				values.put(name, ComposeText.of(value));
			}
		});
		return values;
	}

	private JsonNode read(ProcessBuilder command, String input, Consumer<String> warnings) {
		String reason;
		try {
			ProgramRun run = ProgramRun.of(command, input, READING_TIME);
			if (run.succeeded()) {
				warnings.accept(run.errors());
				return CliJson.read(run.output());
			}
			reason = run.timedOut() ? "It did not end within a minute" : run.errors().strip().replace("\r", "");
		}
		catch (IOException ex) {
			reason = String.valueOf(ex.getMessage());
		}
		catch (JacksonException ex) {
			reason = "Its output is not JSON: " + ParserError.describe(ex);
		}
		throw !isInstalled() ? notInstalled() : new CommandException(ExitStatus.FAILED,
				"'docker compose config' fails for this project:\n" + CliJson.printable(reason) + remedyFor(reason));
	}

	private static String remedyFor(String error) {
		if (error.contains("SSHKey")) {
			return "\nCompose cannot print 'build.ssh' with a path: write 'ssh: [default]', and give the key to an agent, "
					+ "as in: ssh-agent sh -c 'ssh-add KEY && dockermod deploy'";
		}
		return error.contains("couldn't find env file")
				? "\nIf git ignores it, leave out --env-file, and store its values in the cluster: 'dockermod secret set -p PROJECT --env-file FILE'"
				: "";
	}

	private boolean isInstalled() {
		try {
			return ProgramRun.of(command(List.of(), "version"), "", READING_TIME).succeeded();
		}
		catch (IOException ex) {
			return false;
		}
	}

	private static CommandException notInstalled() {
		return new CommandException(ExitStatus.FAILED, "This machine lacks 'docker compose', which reads the project: "
				+ "install the docker command with the compose plugin, version 2.20 or later. It needs no daemon here");
	}

}
