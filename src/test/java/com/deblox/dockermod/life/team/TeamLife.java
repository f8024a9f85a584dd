package com.deblox.dockermod.life.team;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.Dockermod;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import com.deblox.dockermod.life.team.Step.Verb;
import com.deblox.dockermod.life.team.Team.Company;
import com.deblox.dockermod.life.team.TeamProject.Existence;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays steps on new hosts, and checks the {@link Rules} after each. At the end, the team
 * fixes what the problems name, and then there must be none.
 */
final class TeamLife {

	/** A message can name a command without its arguments, which is no advice to run. */
	private static final Pattern ADVICE = Pattern.compile("'dockermod (?:nodes (recover|unregister) (node\\d)"
			+ "|backups create --(forget) ([a-z]+)|((?:status -p|history -p|move --clean) [a-z][^']*|doctor))[^']*'");

	private static final Pattern SET_ASIDE = Pattern.compile("the volume (node\\d/[\\w.-]+)");

	private static final Set<Verb> HEALTHY = Set.of(Verb.DEPLOY, Verb.PUSH, Verb.RESTART, Verb.TASK, Verb.BACKUP,
			Verb.PRUNE, Verb.WAIT, Verb.REBOOT);

	private static final Logger logger = LoggerFactory.getLogger(TeamLife.class);

	private final Hosts hosts = new Hosts();

	private final Terminal terminal;

	private final Team team;

	private final Rules rules;

	private volatile String lastMessage = "";

	private final Set<String> rebooted = ConcurrentHashMap.newKeySet();

	/** Whether all steps so far were those of a healthy day. */
	private boolean isHealthy = true;

	private int taken;

	TeamLife(Terminal terminal) {
		this.terminal = terminal;
		this.team = new Team(this.hosts, terminal);
		this.rules = new Rules(this.team, this.hosts, terminal,
				new RowWriter(this.team.project("site"), this.hosts, terminal), new PageReader(this.hosts, terminal),
				new DueRuns(this.team.project("reports")), new Chat(terminal));
	}

	/** Returns the first broken rule, with the steps up to it. */
	Optional<Failure> live(List<Step> steps) {
		if (steps.getFirst().verb() == Verb.ALONE) {
			this.hosts.beginAlone();
		}
		else {
			Hosts.renew();
		}
		MoveLab.withRepository(this.terminal.folder(), "restic init");
		try (RowWriter client = this.rules.client();
				PageReader visitor = this.rules.visitor();
				Chat chat = this.rules.chat();
				Repositories _ = this.team.repositories) {
			chat.connect();
			client.start();
			visitor.start();
			for (Step step : steps) {
				logger.warn("Step {}: {}", ++this.taken, step);
				play(step);
			}
			fixProblems();
			return Optional.empty();
		}
		catch (AssertionError | RuntimeException ex) {
			Throwable cause = Stream.<Throwable>iterate(ex, Objects::nonNull, Throwable::getCause)
				.reduce(ex, (outer, inner) -> (inner instanceof AssertionError) ? inner : outer);
			this.terminal.note("FAILED: " + cause + "\n"
					+ Stream.of(cause.getStackTrace())
						.filter((frame) -> frame.getClassName().contains(".team."))
						.toList());
			noteState();
			return Optional.of(new Failure(steps.subList(0, this.taken), String.valueOf(cause.getMessage())));
		}
	}

	int taken() {
		return this.taken;
	}

	private void play(Step step) {
		this.terminal.note("=== " + step);
		Step other = step.overlapping();
		if (other != null) {
			takeBoth(List.of(step, other));
		}
		else {
			List<String> before = step.verb().isOfHost() ? List.of() : this.rules.state();
			if (take(step, Company.NONE).status() == 1) {
				this.rules
					.eventually(() -> assertThat(this.rules.state()).as("the state after a refusal").isEqualTo(before));
			}
		}
		LabNode node = this.hosts.via(Lab.NODES.get(this.taken % Lab.NODES.size()));
		putHostsBackInUse(node);
		this.team.checkBranches(node);
		this.rules.check(node);
		this.isHealthy &= other == null && HEALTHY.contains(step.verb());
		if (this.isHealthy) {
			this.rules.checkSilence(this.rebooted);
		}
	}

	private void takeBoth(List<Step> steps) {
		boolean wasWhole = !this.hosts.isOneLost();
		List<String> before = this.rules.versionsAndData();
		List<Boolean> addsNothing = LabTests.atOnce(2, (index) -> {
			Step step = steps.get(index);
			Thread.sleep(Duration.ofSeconds((long) index * steps.getFirst().delay()));
			Company company = steps.get(1 - index).verb().isOfHost() ? Company.HOST : Company.COMMAND;
			return take(step, company).status() == 1 || step.verb().isOfHost();
		});
		if (wasWhole && !addsNothing.contains(false)) {
			this.rules.eventually(() -> assertThat(this.rules.versionsAndData()).as("what is left after a refusal")
				.isSubsetOf(before));
		}
	}

	private Dockermod take(Step step, Company beside) {
		Company company = this.hosts.isOneBlocked() ? Company.HOST : beside;
		if (step.verb().isOfHost()) {
			strike(step, company);
			this.lastMessage = "";
			return Team.NOTHING;
		}
		if (step.verb() == Verb.WAIT) {
			Instant start = Instant.now();
			this.rules.eventually(() -> {
				this.rules.readRuns(this.hosts.via(step.via()));
				assertThat(this.rules.runs().hasEndedSince(start)).as("whether the job has run").isTrue();
			});
			return Team.NOTHING;
		}
		Dockermod result = (step.verb() == Verb.ADVICE) ? followAdvice(step, company) : this.team.take(step, company);
		this.lastMessage = result.out() + result.err();
		// only the loss of a host may keep a command from its result
		if (company != Company.HOST) {
			assertThat(result.status()).as(result.toString()).isIn(0, 1, 4);
		}
		return result;
	}

	private void strike(Step step, Company company) {
		switch (step.verb()) {
			case REBOOT, RESET -> {
				String host = victimOf(step);
				this.rebooted.add(host);
				this.hosts.reboot(host, step.verb() == Verb.REBOOT);
			}
			case CUT, DIE -> this.hosts.lose(victimOf(step), step.verb() == Verb.CUT);
			case RETURN,
					WIPE ->
				this.hosts.bringBack(step.verb() == Verb.RETURN)
					.filter(Hosts.Loss::isCut)
					.ifPresent((loss) -> this.rules.runs().addSplit(loss.host(), Ledger.Span.since(loss.time())));
			case STRAY -> this.hosts.cutOff().ifPresent(this.team::backUpApart);
			case UPGRADE -> {
				String host = victimOf(step);
				this.hosts.restartNode(host, (company == Company.NONE) ? this.rules.withoutNode(host)
						: () -> this.terminal.note("the node of " + host + " has stopped"));
			}
			case BLOCK -> this.hosts.block(victimOf(step));
			case UNBLOCK -> this.hosts.unblock();
			case GROW -> this.hosts.grow();
			default -> this.terminal.note("the cluster has the hosts " + this.hosts.live());
		}
	}

	private String victimOf(Step step) {
		String host = this.hosts.find(step.target());
		this.terminal.note(step.verb() + " " + host);
		return host;
	}

	/** Without an advice in the last message, the person looks at the problems. */
	private Dockermod followAdvice(Step step, Company company) {
		LabNode node = this.hosts.via(step.via());
		List<MatchResult> advice = ADVICE.matcher(
				ADVICE.matcher(this.lastMessage).find() ? this.lastMessage : this.terminal.run(node, "problems").out())
			.results()
			.toList();
		if (advice.isEmpty()) {
			return Team.NOTHING;
		}
		MatchResult chosen = advice.get(Integer.parseInt(step.target()) % advice.size());
		if (chosen.group(5) != null) {
			return this.terminal.run(node, chosen.group(5));
		}
		int verb = (chosen.group(1) != null) ? 1 : 3;
		return this.team.take(Step.parse(chosen.group(verb) + ":" + chosen.group(verb + 1) + "@" + step.via()),
				company);
	}

	/** A drain lasts, and an {@code unregister} can meet a host that is back. */
	private void putHostsBackInUse(LabNode node) {
		for (JsonNode host : node.send("GET", "/cluster/nodes").json().path("nodes")) {
			String name = host.path("dockerInstance").asString();
			if (this.hosts.live().contains(name) && host.path("draining").asBoolean()) {
				this.terminal.run(node, "nodes undrain " + name);
			}
			if (this.hosts.live().contains(name) && !host.path("registered").asBoolean()) {
				this.terminal.run(node, "nodes register " + name);
			}
		}
	}

	private void fixProblems() {
		logger.warn("The team fixes what is left");
		LabNode node = LabTests.node1;
		if (this.hosts.isOneBlocked()) {
			play(Step.parse("unblock"));
		}
		while (this.hosts.isOneLost()) {
			play(Step.parse("return"));
		}
		problems("data-lost").map((one) -> one.path("dockerInstance").asString())
			.distinct()
			.forEach((host) -> play(new Step(Verb.RECOVER, host, node.name())));
		problems("data-lost")
			.forEach((one) -> play(new Step(Verb.FORGET, one.path("project").asString(), node.name())));
		problems("data-set-aside").flatMap((one) -> SET_ASIDE.matcher(one.path("reason").asString()).results())
			.forEach((volume) -> this.terminal.docker(node, "volume rm " + volume.group(1)));
		String named = this.rules.problems(node).toString();
		for (TeamProject project : this.team.projects) {
			if (project.existence == Existence.UNCLEAR
					|| (project.existence == Existence.YES && named.contains(project.name))) {
				Dockermod deploy = take(new Step(Verb.DEPLOY, project.name, node.name()), Company.NONE);
				assertThat(deploy.status()).as(deploy.toString()).isZero();
			}
		}
		Dockermod backup = take(new Step(Verb.BACKUP, named.contains("restore-failed") ? "try" : "", node.name()),
				Company.NONE);
		assertThat(backup.status()).as(backup.toString()).isZero();
		this.rules.eventually(() -> assertThat(this.rules.problems(node)).as("the problems at the end").isEmpty());
		this.rules.check(node);
	}

	private Stream<JsonNode> problems(String kind) {
		return this.rules.problems(LabTests.node1).stream().filter((one) -> one.path("kind").asString().equals(kind));
	}

	private void noteState() {
		LabNode node = this.hosts.via("node1");
		Stream.of("problems", "nodes", "projects", "git", "ps -a", "move --list")
			.forEach((line) -> this.terminal.run(node, line));
		this.team.projects.forEach((project) -> this.terminal.run(node, "status " + project.options()));
		this.terminal.docker(node, "volume ls");
		this.terminal.note(node.send("GET", "/cluster/losses").text());
	}

	/** A broken rule, and the steps that lead to it. */
	record Failure(List<Step> steps, String rule) {

		/**
		 * Whether another failure breaks the same rule, whatever the ids and times are.
		 */
		boolean isLike(Failure other) {
			return kind().equals(other.kind());
		}

		private String kind() {
			return this.rule.strip().replaceAll("(?s)(?<=.)[\\[\\]\\d\\n].*", "");
		}

		@Override
		public String toString() {
			return this.rule.strip() + "\nDOCKERMOD_STEPS='" + Step.describe(this.steps)
					+ "' script/test 'TeamLifeLabTests#random*'";
		}

	}

}
