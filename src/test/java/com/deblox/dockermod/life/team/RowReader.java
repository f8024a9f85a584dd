package com.deblox.dockermod.life.team;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Docker;
import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;

/** Reads the rows of a project as its application does. */
record RowReader(Hosts hosts, Terminal terminal) {

	/** Returns nothing unless each replica answers. */
	Optional<List<String>> read(TeamProject project) {
		LabNode node = this.hosts.via("node1");
		if (project.replicas() == 0) {
			// a task would create the volume, or wait for a lost host
			return Optional.of(project)
				.filter((one) -> !this.hosts.withDataOf(one.name).isEmpty() || !this.hosts.isOneLost())
				.map((one) -> this.terminal.look(node, "run -T " + one.options() + " task", one.read()))
				.filter((answer) -> hasAnswered(answer.status(), answer.err()))
				.map(Dockermod::lines);
		}
		List<Docker> answers = this.hosts.replicasOf(project.name)
			.stream()
			.filter((one) -> one.runs("web"))
			.map((one) -> this.terminal.exec(node, one.id(),
					Stream
						.concat(Stream.of("sh", "-c", "timeout 5 wget -qO /dev/null web && exec \"$@\"", "sh"),
								project.read().stream())
						.toList()))
			.toList();
		return answers.stream()
			.findFirst()
			.filter((first) -> answers.stream().allMatch((answer) -> hasAnswered(answer.exit(), answer.output())))
			.map((answer) -> answer.output().lines().toList());
	}

	private boolean hasAnswered(int status, String output) {
		if (status != 0) {
			this.terminal.note("a read has the status " + status + ": " + output);
		}
		return status == 0;
	}

}
