package com.deblox.dockermod.life.team;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;

import static org.assertj.core.api.Assertions.assertThat;

/** The complete backups in the team's repository. Thread-safe. */
final class KnownBackups {

	private final Hosts hosts;

	private final Terminal terminal;

	/** The oldest first. */
	private volatile List<Backup> all = List.of();

	KnownBackups(Hosts hosts, Terminal terminal) {
		this.hosts = hosts;
		this.terminal = terminal;
	}

	/** Notes the new backups after a run, and returns their projects. */
	synchronized List<String> read(Ledger.Span run) {
		Dockermod list = this.terminal.look(this.hosts.via("node1"), "backups --format",
				List.of("{{.ID}} {{.Name}} {{.Result}}"));
		assertThat(list.status()).as(list.toString()).isZero();
		this.all = list.lines()
			.stream()
			.map((line) -> line.split(" ", 3))
			.filter((row) -> row[2].equals("complete"))
			.map((row) -> this.all.stream()
				.filter((known) -> known.id().equals(row[0]))
				.findFirst()
				.orElse(new Backup(row[0], row[1], run)))
			.toList();
		return this.all.stream().filter((one) -> one.run().equals(run)).map(Backup::project).toList();
	}

	Stream<Backup> lastOf(TeamProject project) {
		return this.all.reversed().stream().filter((one) -> one.project().equals(project.key())).limit(1);
	}

	/** A backup, and the time of the run that has created it. */
	record Backup(String id, String project, Ledger.Span run) {
	}

}
