package com.deblox.dockermod.life.team;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.OverlayLab;
import com.deblox.dockermod.life.team.Hosts.Replica;
import com.deblox.dockermod.life.team.TeamProject.Existence;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The rules that must hold after each step. A lost row breaks them at once. For all else,
 * the cluster gets time to settle.
 */
record Rules(Team team, Hosts hosts, Terminal terminal, RowWriter client, PageReader visitor, DueRuns runs, Chat chat) {

	private static final int SETTLING_SECONDS = 150;

	/** A problem that can pass by itself explains an outage only after this time. */
	private static final Duration PASSING = Duration.ofSeconds(75);

	private static final Set<String> OF_OUTAGES = Set.of("node-lost", "node-stopped", "data-lost", "service-lost",
			"path-broken", "replicas-missing");

	/** These stay while all runs, until somebody acts or a later attempt succeeds. */
	private static final Set<String> LASTING = Set.of("deploy-failed", "backup-failed", "restore-failed", "job-failed",
			"git-failed", "data-set-aside", "not-spread", "backup-host-lost", "replaced-host");

	/** Checks all rules through one node. */
	void check(LabNode node) {
		Instant start = Instant.now();
		eventually(() -> {
			checkNothingMoves(node);
			boolean isWell = !this.hosts.isOneLost() && !this.hosts.isOneBlocked();
			for (TeamProject project : this.team.projects) {
				isWell &= check(project, node, Instant.now().isAfter(start.plus(PASSING)));
			}
			if (isWell) {
				assertThat(problems(node)).as("the problems while all is well")
					.allMatch((one) -> LASTING.contains(one.path("kind").asString()));
			}
			checkLists(node);
			checkRevocations();
		});
		this.team.projects.forEach((project) -> project.ledger.resume(Instant.now()));
		assertThat(this.client.servers()).as("the databases that took rows, in turn").doesNotHaveDuplicates();
		assertThat(this.visitor.wrongPages()).as("the wrong pages").isEmpty();
	}

	/**
	 * On a healthy day, the chat hears of no outage but that of a host that has rebooted,
	 * and of a job that was due meanwhile.
	 */
	void checkSilence(Set<String> rebooted) {
		assertThat(this.chat.announced()).as("what the chat has heard on a healthy day").allMatch((one) -> {
			String kind = one.path("kind").asString();
			return kind.equals("not-spread") || (rebooted.contains(one.path("dockerInstance").asString())
					&& (kind.equals("node-stopped") || kind.equals("job-failed") || isRestartedProxy(one)));
		});
	}

	void eventually(ThrowingRunnable rule) {
		LabTests.await(SETTLING_SECONDS).pollInterval(Duration.ofSeconds(2)).pollInSameThread().untilAsserted(rule);
	}

	/** A change goes on if its command has lost the connection. */
	private void checkNothingMoves(LabNode node) {
		assertThat(node.send("GET", "/cluster/losses").json().findValuesAsString("state")).doesNotContain("returning");
		if (!this.hosts.isOneLost()) {
			assertThat(node.send("GET", "/cluster/moves").json().findValuesAsString("state")).doesNotContain("running");
		}
	}

	/** Returns whether a project is well. Otherwise a problem must explain why not. */
	private boolean check(TeamProject project, LabNode node, boolean hasWaited) {
		List<Replica> replicas = this.hosts.replicasOf(project.name);
		List<String> withData = this.hosts.withDataOf(project.name);
		if (project.existence == Existence.NO) {
			assertThat(replicas).as("the containers of the absent " + project.name).isEmpty();
			assertThat(withData).as("the hosts with data of the absent " + project.name).isEmpty();
			return true;
		}
		assertThat(replicas.stream().filter((one) -> one.runs("db"))).as("the databases").hasSizeLessThan(2);
		Instant start = Instant.now();
		Optional<List<String>> rows = this.team.reader.read(project);
		if (rows.isPresent()) {
			checkRows(project, rows.get(), start, node);
			checkReplicas(project, replicas, hasWaited);
		}
		boolean answers = rows.isPresent()
				&& (!project.isSite() || this.visitor.getsAllPages(this.visitor.findProxies()));
		if (!answers && project.existence == Existence.YES) {
			assertThat(problems(node))
				.as("%s gives no %s, with %s. The problems", project.name, rows.isPresent() ? "pages" : "rows",
						replicas)
				.anyMatch((one) -> explains(one, project, hasWaited));
			assertThat(this.chat.open()).as("what the chat knows while %s is down", project.name)
				.anyMatch((one) -> explains(one, project, hasWaited));
		}
		return answers;
	}

	/**
	 * Returns a check for the time in which a host has no node: the site's pages still
	 * come, and its containers there still find each other by name.
	 */
	Runnable withoutNode(String host) {
		List<String> proxies = this.visitor.findProxies();
		if (this.team.reader.read(this.team.project("site")).isEmpty() || !this.visitor.getsAllPages(proxies)) {
			return () -> this.terminal.note("the site was down before the node of " + host + " stopped");
		}
		List<Replica> replicas = this.hosts.replicasOf("site");
		return () -> {
			assertThat(this.visitor.getsAllPages(proxies)).as("whether the pages come without a node").isTrue();
			replicas.stream()
				.filter((one) -> one.host().equals(host) && one.runs("web"))
				.forEach((one) -> assertThat(OverlayLab.in(host, one.id(), "timeout 10 wget -qO- admin").output())
					.as("what " + one + " gets without a node")
					.isEqualToIgnoringNewLines(PageReader.ADMIN));
		};
	}

	private void checkRows(TeamProject project, List<String> rows, Instant read, LabNode node) {
		boolean hasJob = project.replicas() == 0;
		if (hasJob) {
			readRuns(node);
		}
		List<String> missing = project.ledger.missingIn(new HashSet<>(rows), read);
		if (!missing.isEmpty()) {
			// unlike a failed assertion, this ends the wait
			throw new IllegalStateException(project.name + " has lost the acknowledged rows " + missing);
		}
		if (hasJob) {
			this.runs.check(rows);
		}
	}

	void readRuns(LabNode node) {
		this.runs.add(node.send("GET", "/cluster/projects/reports/runs").json().path("runs"));
	}

	private void checkReplicas(TeamProject project, List<Replica> replicas, boolean hasWaited) {
		Set<String> versions = project.versions();
		List<Replica> running = replicas.stream().filter((one) -> one.runs("web")).toList();
		assertThat(running).as("the replicas of " + project.name)
			.allMatch((one) -> versions.isEmpty() || versions.contains(one.label("version")), "has " + versions);
		if (!this.hosts.isOneLost() || !hasWaited) {
			assertThat(running).as("the replicas of " + project.name).hasSizeLessThanOrEqualTo(project.replicas());
			assertThat(replicas).as("the containers of " + project.name)
				.allMatch((one) -> one.state().equals("running") && one.name().matches("\\w+-\\w+-\\d+"));
		}
	}

	private static boolean explains(JsonNode problem, TeamProject project, boolean hasWaited) {
		String kind = problem.path("kind").asString();
		return problem.toString().contains(project.name)
				? OF_OUTAGES.contains(kind) || (hasWaited && (!LASTING.contains(kind) || kind.equals("deploy-failed")))
				: kind.startsWith("node-");
	}

	private void checkLists(LabNode node) {
		Dockermod list = this.terminal.look(node, "projects", List.of());
		for (TeamProject project : this.team.projects) {
			long listed = list.lines().stream().filter((line) -> line.startsWith(project.key() + " ")).count();
			assertThat(listed).as("how often %s is in %s", project.key(), list)
				.isBetween((project.existence == Existence.YES) ? 1L : 0L,
						(project.existence == Existence.NO) ? 0L : 1L);
			Dockermod status = this.terminal.look(node, "status " + project.options(), List.of());
			assertThat(status.status()).as("%s beside %s", status, list)
				.isIn((listed == 0) ? List.of(1) : this.hosts.isOneLost() ? List.of(0, 4) : List.of(0));
		}
	}

	private void checkRevocations() {
		for (String token : this.team.revokedTokens) {
			this.hosts.live()
				.stream()
				.map((host) -> new LabNode(host, LabTests.lab.node(host).uri(), token))
				.forEach((node) -> assertThat(node.send("GET", "/cluster/projects").status())
					.as("the answer of " + node.name() + " to a revoked token")
					.isEqualTo(401));
		}
	}

	/**
	 * Describes what a refused command must leave as it is. A failover goes on by itself,
	 * and a job creates its volume.
	 */
	List<String> state() {
		LabNode node = this.hosts.via("node1");
		return Stream.concat(Lab.NODES.stream().map((host) -> host + " " + node.stateOf(host)),
				this.team.projects.stream()
					.filter((project) -> project.replicas() > 0)
					.flatMap((project) -> Stream.concat(
							Stream.of(project.name + " has data on " + this.hosts.withDataOf(project.name)),
							this.hosts.replicasOf(project.name)
								.stream()
								.filter((one) -> !(this.hosts.isOneLost() && project.failsOver && !one.runs("db")))
								.map(Replica::toString))))
			.sorted()
			.toList();
	}

	/** Describes what only a command adds, and neither a failover nor a reboot. */
	List<String> versionsAndData() {
		return this.team.projects.stream()
			.filter((project) -> project.replicas() > 0)
			.flatMap((project) -> Stream
				.concat(this.hosts.withDataOf(project.name).stream(),
						this.hosts.replicasOf(project.name)
							.stream()
							.map((one) -> one.label("version") + one.label("release")))
				.map((one) -> project.name + " " + one))
			.toList();
	}

	List<JsonNode> problems(LabNode node) {
		return node.send("GET", "/cluster/problems")
			.json()
			.required("problems")
			.valueStream()
			.filter((one) -> !isRestartedProxy(one))
			.toList();
	}

	/**
	 * An nginx exits if it starts before its names resolve, and the lab has no systemd
	 * that starts the name server before Docker. The problem tells of that for ten
	 * minutes.
	 */
	private static boolean isRestartedProxy(JsonNode problem) {
		return problem.path("kind").asString().equals("failed")
				&& problem.path("name").asString().equals("site-proxy-1") && problem.path("restarts").asInt(0) > 0;
	}

}
