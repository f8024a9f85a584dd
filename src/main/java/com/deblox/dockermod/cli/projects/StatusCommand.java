package com.deblox.dockermod.cli.projects;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.containers.IndexedContainers;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/** {@code dockermod status}: shows a project on one screen. */
@Command(name = "status",
		description = "Shows a project on one screen: its deploy, backup, containers, jobs, domains, volumes, secrets and problems.",
		exitCodeList = { "0:success, also if the project has problems",
				"1:there is no such project, or the node refused the command", "2:wrong usage", "3:no node answered",
				"4:a part is missing: standard error names it" },
		footer = { "",
				"It leaves out what your role may not read. A question mark stands for a figure that a host did not tell in time. For scripts, use 'dockermod ps -p PROJECT' and the other lists." })
public final class StatusCommand implements Callable<Integer> {

	@ParentCommand
	@SuppressWarnings("NullAway.Init")
	private Invocation parent;

	@Mixin
	private ProjectOption project = new ProjectOption();

	@Option(names = "--on", paramLabel = "NODE",
			description = "The home of the project, if several nodes have the name")
	private @Nullable String node;

	@Option(names = "--owner", paramLabel = "OWNER",
			description = "The user or @group that it belongs to, if several have the name; - for the administrators")
	private @Nullable String owner;

	private final Set<String> missing = new LinkedHashSet<>();

	@Override
	public Integer call() {
		String name = this.project.resolve(this.parent.environment());
		JsonNode index = new IndexedContainers(this.parent.node())
			.read(IndexedContainers.PATH.with("label", Labels.PROJECT + "=" + name), this::isChosen);
		index.path("nodes").findValuesAsString("error").forEach((error) -> this.missing.add(CliJson.printable(error)));
		List<JsonNode> containers = index.path("containers").valueStream().toList();
		ProjectFacts facts = new ProjectFacts(this.parent, name, ownerOf(name, containers), this.missing::add);
		List<JsonNode> listed = facts.findListed(this.node);
		if (containers.isEmpty() && listed.isEmpty()) {
			throw new CommandException(ExitStatus.FAILED,
					this.missing.isEmpty() ? "No such project: " + name + ". 'dockermod projects' lists the names"
							: "The project " + name + " was not found, but the answer is incomplete: "
									+ String.join("; ", this.missing));
		}
		this.parent.out().print("Project: " + name + facts.owner().replaceFirst(".+", " of $0"));
		listed.forEach(facts::printHome);
		this.parent.out().printNow("");
		ReplicaTable replicas = new ReplicaTable(containers, index.path("nodes"));
		replicas.measure(this.parent.node());
		replicas.print(this.parent.environment().clock().instant(), this.parent.out());
		listed.forEach(facts::printRuns);
		facts.printDomains();
		facts.printVolumes();
		if (!listed.isEmpty()) {
			facts.printSecrets();
		}
		facts.printProblems(containers);
		this.missing.forEach((reason) -> this.parent.err().printNow("This status is incomplete: " + reason));
		return this.missing.isEmpty() ? ExitStatus.SUCCESS : ExitStatus.PARTIAL;
	}

	private boolean isChosen(JsonNode container) {
		String home = container.path("labels").path(Labels.HOME).asString(text(container, "dockerInstance"));
		return (this.node == null || this.node.equals(home))
				&& (this.owner == null || this.owner.equals(container.path("owner").asString("-")));
	}

	/** Returns an empty string for the administrators. */
	private String ownerOf(String name, List<JsonNode> containers) {
		List<String> owners = Stream
			.concat(Stream.ofNullable(this.owner), containers.stream().map((one) -> one.path("owner").asString("-")))
			.distinct()
			.sorted()
			.toList();
		if (owners.size() > 1) {
			throw new CommandException(ExitStatus.FAILED,
					"Several owners have a project " + name + ": add --owner " + String.join(" or --owner ", owners));
		}
		return String.join("", owners).replaceFirst("^-$", "");
	}

}
