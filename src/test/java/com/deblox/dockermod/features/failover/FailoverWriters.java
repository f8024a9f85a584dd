package com.deblox.dockermod.features.failover;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.lab.CommonLog;
import com.deblox.dockermod.lab.FailoverLab;
import com.deblox.dockermod.lab.Http;
import com.deblox.dockermod.lab.Http.Answer;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabDaemon;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The containers of {@link FailoverFaultLabTests}. Writers of both failover policies
 * append to a {@link CommonLog}, and each host has a plain container with a local volume.
 */
final class FailoverWriters {

	static final Path FOLDER = FailoverLab.SHARED.resolve("series");

	/** The containers of a team share a bridge network. */
	private static final List<List<Role>> TEAMS = List.of(List.of(new Role("strong-always", true, "always", false)),
			List.of(new Role("simple", false, "no", false)), List.of(new Role("strong", true, "no", false)),
			List.of(new Role("simple-always", false, "always", false)),
			List.of(new Role("strong-volume", true, "no", true)),
			List.of(new Role("simple-last", false, "unless-stopped", false)),
			List.of(new Role("strong-back", true, "always", false), new Role("simple-front", false, "no", false)));

	/** After three failovers, a container would wait for its next one. */
	private static final int MOST_MOVES = 2;

	private static final Lab lab = LabTests.lab;

	private final CommonLog log;

	/** The number in the names of each team, which is new with each replacement. */
	private final Map<List<Role>, Integer> numbers = new LinkedHashMap<>();

	private final Map<String, String> plainIds = new HashMap<>();

	private final Map<String, Set<String>> volumes = new HashMap<>();

	private List<Writer> writers = List.of();

	FailoverWriters(CommonLog log) {
		this.log = log;
	}

	void begin() throws IOException {
		for (String host : Lab.NODES) {
			ObjectNode spec = spec("always", "plain-" + host + ":/data", "exec sleep 1000000");
			spec.putArray("Env").add("constraint:node==" + host);
			this.plainIds.put(host, start(host, "plain-" + host, spec));
			Files.writeString(MoveLab.folderOf(host, "plain-" + host).resolve("file"), host);
		}
		for (int i = 0; i < TEAMS.size(); i++) {
			create(TEAMS.get(i), Lab.NODES.get(i / 2 % Lab.NODES.size()));
		}
		settle("the first containers");
	}

	/** Returns the writers as {@link #settle} has last found them. */
	List<Writer> all() {
		return this.writers;
	}

	/** Whether the containers of a bridge network are on different hosts. */
	boolean areApart() {
		return TEAMS.stream().anyMatch((team) -> hosts(team).size() > 1);
	}

	private Set<String> hosts(List<Role> team) {
		return of(team).map(Writer::host).collect(Collectors.toSet());
	}

	private Stream<Writer> of(List<Role> team) {
		return this.writers.stream().filter((writer) -> team.contains(writer.role()));
	}

	/**
	 * Replaces the writers that have failed over often, and gives a host both policies.
	 */
	void prepare(String host) {
		Set<List<Role>> stale = new LinkedHashSet<>();
		TEAMS.stream()
			.filter((team) -> hosts(team).size() > 1 || of(team).anyMatch((writer) -> writer.moves() >= MOST_MOVES))
			.forEach(stale::add);
		for (boolean isStrong : List.of(true, false)) {
			List<List<Role>> teams = TEAMS.stream()
				.filter((team) -> team.stream().anyMatch((role) -> role.isStrong() == isStrong))
				.toList();
			if (teams.stream().noneMatch((team) -> stale.contains(team) || hosts(team).contains(host))) {
				stale.add(Collections.min(teams, Comparator.comparing(this.numbers::get)));
			}
		}
		for (List<Role> team : stale) {
			of(team).forEach((writer) -> expect(204,
					lab.node(host).send("DELETE", "/containers/" + writer.name() + "?force=1")));
			if (team.size() > 1) {
				lab.engines().forEach((engine) -> engine.delete("/networks/team-" + this.numbers.get(team)));
			}
			create(team, host);
		}
		if (!stale.isEmpty()) {
			settle("fresh containers on " + host);
		}
		this.writers.forEach((writer) -> this.log.take(writer.name()));
	}

	private void create(List<Role> team, String host) {
		int number = this.numbers.values().stream().max(Comparator.naturalOrder()).orElse(0) + 1;
		this.numbers.put(team, number);
		String network = (team.size() > 1) ? "team-" + number : "bridge";
		if (team.size() > 1) {
			expect(201, MoveLab.post(lab.node(host), "/networks/create",
					Http.JSON.createObjectNode().put("Name", network)));
		}
		for (Role role : team) {
			if (role.hasVolume()) {
				ObjectNode volume = Http.JSON.createObjectNode().put("Name", "common");
				volume.putObject("DriverOpts").put("type", "none").put("o", "bind").put("device", FOLDER.toString());
				expect(201, MoveLab.post(lab.node(host), "/volumes/create", volume));
			}
			String name = role.name() + "-" + number;
			ObjectNode spec = spec(role.restart(), (role.hasVolume() ? "common" : FOLDER.toString()) + ":/log",
					CommonLog.WRITER);
			spec.putArray("Env")
				.add("NAME=" + name)
				.add(FailoverLab.prefer(host))
				.add(role.isStrong() ? FailoverLab.STRONG : FailoverLab.SIMPLE);
			spec.withObjectProperty("HostConfig").put("NetworkMode", network);
			start(host, name, spec);
		}
	}

	private static ObjectNode spec(String restart, String bind, String script) {
		ObjectNode spec = Http.JSON.createObjectNode().put("Image", "busybox").put("StopSignal", "SIGKILL");
		spec.putArray("Cmd").add("sh").add("-c").add(script);
		spec.putObject("HostConfig").putArray("Binds").add(bind);
		spec.withObjectProperty("HostConfig").putObject("RestartPolicy").put("Name", restart);
		return spec;
	}

	private static String start(String host, String name, ObjectNode spec) {
		Answer created = MoveLab.post(lab.node(host), "/containers/create?name=" + name, spec);
		expect(201, created);
		expect(204, lab.node(host).send("POST", "/containers/" + name + "/start"));
		return created.json().path("Id").asString();
	}

	private static void expect(int status, Answer answer) {
		assertThat(answer.status()).as(answer.response().uri() + ": " + answer).isEqualTo(status);
	}

	/** Waits until each container runs exactly once, and checks the volumes. */
	void settle(String story) {
		long since = CommonLog.now();
		FailoverLab.await(180).alias(story).untilAsserted(() -> {
			FailoverLab.checkWhole();
			List<Writer> found = find();
			for (Writer writer : found) {
				check(writer, since);
			}
			this.writers = found;
		});
		for (String host : Lab.NODES) {
			Set<String> now = Set.copyOf(MoveLab.volumes(host));
			assertThat(this.volumes.getOrDefault(host, Set.of())).as(story + ": the volumes of " + host)
				.isSubsetOf(now);
			assertThat(MoveLab.folderOf(host, "plain-" + host).resolve("file")).as(story).hasContent(host);
			this.volumes.put(host, now);
		}
	}

	/**
	 * Asks the daemons, which must have the writers, the plain containers and no more.
	 */
	private List<Writer> find() {
		Map<String, Role> roles = new TreeMap<>();
		this.numbers.forEach((team, number) -> team.forEach((role) -> roles.put(role.name() + "-" + number, role)));
		List<Writer> found = new ArrayList<>();
		for (LabDaemon engine : lab.engines()) {
			List<String> others = new ArrayList<>();
			for (JsonNode row : engine.get("/containers/json?all=1").json()) {
				String name = row.at("/Names/0").asString().substring(1);
				String id = row.path("Id").asString();
				assertThat(row.path("State").asString()).as(name + " on " + engine.name()).isEqualTo("running");
				Role role = roles.get(name);
				if (role != null) {
					JsonNode label = Http.JSON.readTree(row.at("/Labels/dockermod.restart").asString());
					found.add(new Writer(name, role, engine.name(), id, label.path("generation").asInt()));
				}
				else {
					others.add(id);
				}
			}
			assertThat(others).as("the other containers of " + engine.name())
				.containsExactly(this.plainIds.get(engine.name()));
		}
		assertThat(found).map(Writer::name).as("the copies").containsExactlyInAnyOrderElementsOf(roles.keySet());
		return found;
	}

	private void check(Writer writer, long since) throws IOException {
		assertThat(this.log.writers(writer.name(), since)).as("the writers of " + writer.name())
			.contains(writer.shortId());
		// the next fault must not shorten a lease that the last one has used up
		assertThat(!writer.role().isStrong() || FailoverLab.hasFreshLease(writer.host()))
			.as(writer.host() + " has a fresh lease")
			.isTrue();
		for (LabNode node : lab.nodes()) {
			Answer answer = node.send("GET", "/containers/" + writer.name() + "/json");
			expect(200, answer);
			assertThat(answer.json().path("Id").asString()).as(writer.name() + " through " + node.name())
				.isEqualTo(writer.id());
		}
	}

	/**
	 * The options of a writer.
	 *
	 * @param name the prefix of its name
	 * @param isStrong whether it has the policy {@code on-node-failure}
	 * @param restart Docker's restart policy
	 * @param hasVolume whether it reaches the log through a named volume
	 */
	record Role(String name, boolean isStrong, String restart, boolean hasVolume) {

		/**
		 * A container in the network of an {@code on-node-failure} container fails over
		 * with it.
		 */
		boolean followsLease() {
			return this.isStrong || this.name.equals("simple-front");
		}

	}

	/**
	 * A copy of a writer.
	 *
	 * @param role its options
	 * @param moves the number of copies before it
	 */
	record Writer(String name, Role role, String host, String id, int moves) {

		String shortId() {
			return this.id.substring(0, 12);
		}

	}

}
