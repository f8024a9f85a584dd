package com.deblox.dockermod.life.team;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.life.team.Hosts.Replica;
import com.deblox.dockermod.life.team.TeamProject.Existence;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the commands of people, and notes in the projects what each has promised. It
 * checks at once that a command with status 0 has done its work, unless another step can
 * have undone that. Thread-safe.
 */
final class Team {

	/**
	 * The result of a step without a command, or without a status that promises
	 * something.
	 */
	static final Dockermod NOTHING = new Dockermod(0, "", "");

	final List<TeamProject> projects = Stream.of("site", "reports", "notes").map(TeamProject::new).toList();

	final Queue<String> revokedTokens = new ConcurrentLinkedQueue<>();

	final RowReader reader;

	final Repositories repositories;

	private final AtomicInteger numbers = new AtomicInteger();

	private final Hosts hosts;

	private final Terminal terminal;

	private final KnownBackups backups;

	private volatile String userToken = "";

	Team(Hosts hosts, Terminal terminal) {
		this.hosts = hosts;
		this.terminal = terminal;
		this.backups = new KnownBackups(hosts, terminal);
		this.reader = new RowReader(hosts, terminal);
		this.repositories = new Repositories(terminal);
	}

	TeamProject project(String name) {
		return this.projects.stream().filter((one) -> one.name.equals(name)).findFirst().orElseThrow();
	}

	/**
	 * Takes a step, and returns the result of its command.
	 * @param company the step that overlaps it
	 */
	Dockermod take(Step step, Company company) {
		LabNode node = this.hosts.via(step.via());
		String host = step.target().isEmpty() ? this.hosts.lastLost() : step.target();
		return switch (step.verb()) {
			case DEPLOY -> deploy(project(step.target()), node, false, company);
			case BAD -> deploy(project(step.target()), node, true, company);
			case PROTECT -> {
				project("site").failsOver = true;
				yield deploy(project("site"), node, false, company);
			}
			case PUSH -> push(project(step.target()), node, company);
			case RENAME -> rename(project(step.target()), node, company);
			case REMOVE -> remove(project(step.target()), node, company);
			case ROLLBACK -> rollBack(project(step.target()), node, company);
			case RESTART -> restart(project(step.target()), node, company);
			case TASK -> runTask(project(step.target()), node);
			case BACKUP -> backUp(step.target(), node, company);
			case RESTORE -> restore(project(step.target()), node, company);
			case MOVE -> move(project(step.target()), node, company);
			case DRAIN -> drain(this.hosts.find(host), node, company);
			case PRUNE -> prune(node);
			case PURGE -> purge(project(step.target()), node, company);
			case REVOKE -> revoke(node);
			case UNREGISTER -> host.isEmpty() ? NOTHING : this.terminal.run(node, "nodes unregister " + host);
			case RECOVER -> host.isEmpty() ? NOTHING : recover(host, node, company);
			case FORGET -> forget(project(step.target()), node);
			default -> throw new IllegalArgumentException(step + " is no command");
		};
	}

	private Dockermod deploy(TeamProject project, LabNode node, boolean isBad, Company company) {
		if (isBad && project.existence != Existence.YES) {
			return NOTHING;
		}
		int number = this.numbers.incrementAndGet();
		String version = isBad ? "bad" : "v" + number;
		boolean canRollBack = isBad && company != Company.HOST && !this.hosts.isOneLost()
				&& hasOnlyGoodReplicas(project);
		Dockermod result = send(project, node, project.compose(version, number), number);
		assertThat(isBad && result.status() == 0).as("a version that cannot run was deployed").isFalse();
		assertThat(canRollBack && result.status() == 4).as("the rollback has failed on healthy hosts: " + result)
			.isFalse();
		return changedByHand(project, Set.of(version), result, company);
	}

	private Dockermod send(TeamProject project, LabNode node, String compose, int number) {
		Path checkout = this.terminal.folder().resolve(number + "/" + project.name);
		try {
			Files.writeString(Files.createDirectories(checkout).resolve("compose.yaml"), compose);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return this.terminal.run(asOwner(project, node),
				"deploy --from-checkout --pull missing --max-wait 90 --project-directory " + checkout);
	}

	private Dockermod rename(TeamProject project, LabNode node, Company company) {
		if (!isUndisturbed(project, company)) {
			return NOTHING;
		}
		int number = this.numbers.incrementAndGet();
		String renamed = project.compose("v" + number, number).replace("['data:", "['rows:");
		String remedy = "name: " + project.name + "_data";
		Dockermod refusal = send(project, node, renamed.replace("{data: {}}", "{rows: {}}"), number);
		assertThat(refusal.status()).as("the status for a renamed volume: " + refusal).isEqualTo(1);
		Dockermod result = send(project, node, renamed.replace("{data: {}}", "{rows: {" + remedy + "}}"), number);
		assertThat(result.status() != 0 || refusal.err().contains(remedy)).as("the remedy in " + refusal).isTrue();
		return changedByHand(project, Set.of("v" + number), result, company);
	}

	private Dockermod remove(TeamProject project, LabNode node, Company company) {
		if (!isUndisturbed(project, company)) {
			return NOTHING;
		}
		Dockermod removal = this.terminal.run(node, "projects remove " + project.options());
		if (removal.status() == 1) {
			return removal;
		}
		prune(node);
		Dockermod result = deploy(project, node, false, company);
		assertThat(result.status()).as("the deploy after a removal: " + result).isZero();
		return result;
	}

	private boolean isUndisturbed(TeamProject project, Company company) {
		return company == Company.NONE && project.existence == Existence.YES && !this.hosts.isOneLost()
				&& this.hosts.withDataOf(project.name).size() == 1;
	}

	private Dockermod push(TeamProject project, LabNode node, Company company) {
		int number = this.numbers.incrementAndGet();
		boolean isWell = company == Company.NONE && !this.hosts.isOneLost()
				&& node.send("GET", "/cluster/problems").json().path("problems").isEmpty();
		Dockermod result = this.repositories.push(project, project.compose("v" + number, number), node);
		assertThat(isWell && result.status() != 0).as("a push has failed while all was well: " + result).isFalse();
		// a check has the status 1 also for a deploy that has begun
		return changed(project, Set.of("v" + number),
				new Dockermod((result.status() == 0) ? 0 : 4, result.out(), result.err()), company);
	}

	/** A recovery lets a branch deploy its newest commit again. */
	void checkBranches(LabNode node) {
		this.projects.stream()
			.filter((project) -> this.repositories.follows(project, node))
			.forEach((project) -> this.repositories.check(project, node));
	}

	private boolean hasOnlyGoodReplicas(TeamProject project) {
		List<Replica> replicas = this.hosts.replicasOf(project.name);
		return !replicas.isEmpty() && replicas.stream().noneMatch((one) -> one.label("version").equals("bad"));
	}

	private Dockermod rollBack(TeamProject project, LabNode node, Company company) {
		Set<String> previous = (company == Company.COMMAND) ? Set.of() : project.previous();
		return changedByHand(project, previous,
				this.terminal.run(asOwner(project, node), "rollback --max-wait 90 -p " + project.name), company);
	}

	private Dockermod changedByHand(TeamProject project, Set<String> versions, Dockermod result, Company company) {
		if (result.status() == 0 && company == Company.NONE && !this.hosts.isOneLost()) {
			LabTests.await(30)
				.alias("a change by hand pauses the branch")
				.until(() -> !this.repositories.follows(project, this.hosts.via("node1")));
		}
		return changed(project, versions, result, company);
	}

	/** Notes the result of a command that deploys some version. */
	private Dockermod changed(TeamProject project, Set<String> versions, Dockermod result, Company company) {
		if (result.status() == 1) {
			return result;
		}
		boolean isCertain = result.status() == 0 && company != Company.COMMAND;
		project.changeTo(versions, isCertain);
		if (project.existence != Existence.YES) {
			project.existence = isCertain ? Existence.YES : Existence.UNCLEAR;
			project.scheduledSince = isCertain ? Instant.now() : Instant.MAX;
		}
		if (result.status() == 0 && company == Company.NONE) {
			assertThat(this.hosts.replicasOf(project.name)).as("the replicas of " + project.name)
				.filteredOn((one) -> one.runs("web"))
				.hasSize(project.replicas())
				.allMatch((one) -> versions.isEmpty() || versions.contains(one.label("version")), "has " + versions);
		}
		return result;
	}

	private Dockermod restart(TeamProject project, LabNode node, Company company) {
		List<String> before = idsOf(project, company);
		Dockermod result = this.terminal.run(asOwner(project, node), "restart --max-wait 90 -p " + project.name);
		if (result.status() == 0) {
			assertThat(idsOf(project, company)).as("the containers after a restart").noneMatch(before::contains);
		}
		return result;
	}

	private List<String> idsOf(TeamProject project, Company company) {
		return (company == Company.NONE) ? this.hosts.replicasOf(project.name).stream().map(Replica::id).toList()
				: List.of();
	}

	private Dockermod runTask(TeamProject project, LabNode node) {
		String row = "task-" + this.numbers.incrementAndGet();
		Instant start = Instant.now();
		Dockermod result = this.terminal.run(asOwner(project, node), "run -T -p " + project.name + " task",
				project.write(row));
		if (result.status() == 0) {
			project.ledger.acknowledge(row, Ledger.Span.since(start));
		}
		// the status is that of its program
		return new Dockermod(0, result.out(), result.err());
	}

	private Dockermod backUp(String variant, LabNode node, Company company) {
		Instant start = Instant.now();
		Dockermod result = this.terminal.run(node, "backups run" + (variant.isEmpty() ? "" : " --" + variant));
		List<String> saved = this.backups.read(Ledger.Span.since(start));
		if (result.status() == 0 && company == Company.NONE) {
			this.projects.stream()
				.filter((one) -> one.existence != Existence.UNCLEAR && !(variant.equals("hourly") && one.isOfUser()))
				.forEach((one) -> assertThat(saved.contains(one.key())).as("whether the run has saved " + one.key())
					.isEqualTo(one.existence == Existence.YES));
		}
		return result;
	}

	/** Runs the hourly backup on the host that is cut off, once it knows of that. */
	void backUpApart(String host) {
		LabTests.await(120)
			.until(() -> this.terminal.runOn(host, "nodes")
				.lines()
				.filter((line) -> line.contains(" up "))
				.count() == 1);
		Instant start = Instant.now();
		this.terminal.note(this.terminal.runOn(host, "backups run --hourly"));
		this.backups.read(Ledger.Span.since(start));
	}

	private Dockermod restore(TeamProject project, LabNode node, Company company) {
		KnownBackups.Backup backup = this.backups.lastOf(project).findFirst().orElse(null);
		if (backup == null) {
			return NOTHING;
		}
		Ledger.Span sinceBackup = Ledger.Span.since(backup.run().end());
		Dockermod result = this.terminal.run(node, "backups restore " + project.key() + " --at latest --replace");
		if (result.status() != 1) {
			giveUp(project, backup.run().start(), result.status() == 0 && company == Company.NONE);
		}
		changedByHand(project, Set.of(), result, company);
		if (result.status() == 0 && company == Company.NONE) {
			List<String> later = project.ledger.within(sinceBackup);
			assertThat(this.reader.read(project).orElseThrow()).as("the rows after a restore")
				.noneMatch(later::contains);
		}
		return result;
	}

	/** Unless the command has surely ended, rows count again only after the step. */
	private static void giveUp(TeamProject project, Instant since, boolean hasEnded) {
		project.ledger.giveUpSince(since);
		if (hasEnded) {
			project.ledger.resume(Instant.now());
		}
	}

	private Dockermod recover(String host, LabNode node, Company company) {
		Map<TeamProject, Instant> lost = new LinkedHashMap<>();
		this.projects.stream()
			.filter((one) -> company == Company.HOST || this.hosts.withDataOf(one.name).isEmpty())
			.forEach((one) -> this.backups.lastOf(one).forEach((backup) -> lost.put(one, backup.run().start())));
		Dockermod result = this.terminal.run(node, "nodes recover " + host + " --yes");
		for (TeamProject project : this.projects) {
			if (result.out().contains("Restoring the project " + project.key())) {
				project.changeTo(Set.of(), false);
				Stream.ofNullable(lost.get(project))
					.forEach((since) -> giveUp(project, since, result.status() == 0 && company == Company.NONE));
			}
		}
		if (result.status() == 0 && company == Company.NONE && host.equals(this.hosts.lastLost())) {
			lost.keySet()
				.stream()
				.filter((one) -> result.out().contains(one.key()))
				.forEach((one) -> assertThat(this.reader.read(one)).as(one.name + " after its recovery").isPresent());
		}
		return result;
	}

	private Dockermod forget(TeamProject project, LabNode node) {
		boolean isLost = this.hosts.withDataOf(project.name).isEmpty();
		Dockermod result = this.terminal.run(node, "backups create --forget " + project.options());
		if (result.status() != 1 && isLost) {
			giveUp(project, Instant.MIN, false);
			project.existence = Existence.UNCLEAR;
		}
		return result;
	}

	private Dockermod move(TeamProject project, LabNode node, Company company) {
		List<String> from = this.hosts.withDataOf(project.name);
		List<String> others = this.hosts.live().stream().filter((host) -> !from.contains(host)).toList();
		if (others.isEmpty()) {
			return NOTHING;
		}
		String to = others.contains(node.name()) ? node.name() : others.getFirst();
		Dockermod result = this.terminal.run(node,
				"move " + project.options() + " " + to + (from.isEmpty() ? "" : " --from " + from.getFirst()));
		if (result.status() == 0 && company == Company.NONE && !from.isEmpty()) {
			assertThat(this.hosts.withDataOf(project.name)).as("the hosts of the moved data").containsExactly(to);
		}
		return result;
	}

	private Dockermod drain(String host, LabNode node, Company company) {
		Dockermod result = this.terminal.run(node, "nodes drain " + host + " --move");
		if (result.status() == 0 && company == Company.NONE) {
			for (TeamProject project : this.projects) {
				assertThat(this.hosts.replicasOf(project.name)).noneMatch((one) -> one.host().equals(host));
				assertThat(this.hosts.withDataOf(project.name)).as("the hosts of " + project.name).doesNotContain(host);
			}
		}
		// with status 1, some projects can have moved
		return new Dockermod(0, result.out(), result.err());
	}

	private Dockermod prune(LabNode node) {
		Stream.of("container prune -f", "network prune -f", "volume prune -af", "image prune -f")
			.forEach((line) -> this.terminal.docker(node, line));
		return NOTHING;
	}

	private Dockermod purge(TeamProject project, LabNode node, Company company) {
		Dockermod result = this.terminal.run(node, "projects purge --volumes --yes " + project.options());
		if (result.status() != 1) {
			boolean isCertain = result.status() == 0 && company != Company.COMMAND;
			giveUp(project, Instant.MIN, isCertain);
			project.changeTo(Set.of(), false);
			project.existence = isCertain ? Existence.NO : Existence.UNCLEAR;
			project.scheduledSince = Instant.MAX;
		}
		return result;
	}

	private synchronized Dockermod revoke(LabNode node) {
		String token = this.userToken;
		Dockermod result = token.isEmpty() ? NOTHING : this.terminal.run(node, "token revoke " + TeamProject.USER);
		this.userToken = "";
		if (result.status() == 0 && !token.isEmpty()) {
			this.revokedTokens.add(token);
		}
		return result;
	}

	private synchronized LabNode asOwner(TeamProject project, LabNode node) {
		if (project.isOfUser() && this.userToken.isEmpty()) {
			this.userToken = this.terminal.look(node, "token create " + TeamProject.USER, List.of()).out().strip();
		}
		return project.isOfUser() ? new LabNode(node.name(), node.uri(), this.userToken) : node;
	}

	/** What happens beside a step. A blocked path counts as a fault of a host. */
	enum Company {

		NONE, HOST, COMMAND

	}

}
