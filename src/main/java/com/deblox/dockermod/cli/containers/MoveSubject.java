package com.deblox.dockermod.cli.containers;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cli.CliEnvironment;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.help.CompletionScript;
import com.deblox.dockermod.cli.projects.ProjectOption;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options that select the data for {@code move} and {@code backup}.
 */
public final class MoveSubject {

	@Option(names = "--volume", description = "NAME is a volume")
	private boolean volume;

	@Option(names = { "-p", "--project-name", "--project" }, description = "NAME is a compose project")
	private boolean project;

	@Option(names = "--owner", paramLabel = "OWNER",
			description = "The user or @group that it belongs to, if several have the name; - for the administrators")
	private @Nullable String owner;

	@Option(names = "--from", paramLabel = "NODE", description = "The node that has it, if several nodes have the name")
	private @Nullable String from;

	@Option(names = "--leave", paramLabel = "PATH",
			description = "Do not copy this folder of the host. A backup also accepts the name of a volume. Can be repeated")
	private List<String> leave = new ArrayList<>();

	/** Whether no option is set, except perhaps for the owner. */
	public boolean isEmpty(boolean exceptOwner) {
		return !this.volume && !this.project && (exceptOwner || this.owner == null) && this.from == null
				&& this.leave.isEmpty();
	}

	/**
	 * Makes the project of the current folder the subject, and returns its name, if there
	 * is one.
	 */
	public @Nullable String takeProjectOfFolder(CliEnvironment environment) {
		this.project = true;
		return this.volume ? null : new ProjectOption().find(environment);
	}

	String withOwner(String name) {
		return (this.owner == null) ? name : ProjectName.writeOwner(this.owner) + "/" + name;
	}

	public ObjectNode toOrder(String name) {
		if (this.volume && this.project) {
			throw new CommandException(ExitStatus.USAGE, "--volume and --project exclude each other: use one of them");
		}
		ObjectNode order = JsonNodeFactory.instance.objectNode()
			.put(this.volume ? "volume" : this.project ? "project" : "name", name);
		if (this.owner != null) {
			order.put("owner", this.owner);
		}
		if (this.from != null) {
			order.put("from", this.from);
		}
		if (!this.leave.isEmpty()) {
			this.leave.forEach(order.putArray("leave")::add);
		}
		return order;
	}

	/**
	 * Tells the user if the node took a project for a name that a container has, too.
	 */
	public void reportNamesake(String kind, String name, Invocation command) {
		if (!this.project && kind.equals("project")) {
			new ProjectNames(command).reportContainerBeside(name);
		}
	}

	/** The completions for NAME, with the placeholders of {@link CompletionScript}. */
	public static final class Names extends ArrayList<String> {

		Names() {
			super(List.of("PROJECT", "CONTAINER"));
		}

	}

}
