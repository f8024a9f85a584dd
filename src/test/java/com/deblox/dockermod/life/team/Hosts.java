package com.deblox.dockermod.life.team;

import java.time.Instant;
import java.util.List;

import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.lab.Lab;
import com.deblox.dockermod.lab.LabNode;
import com.deblox.dockermod.lab.LabTests;
import com.deblox.dockermod.lab.MoveLab;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.lab.LabTests.lab;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The faults of the hosts, and what their daemons have. At most one host is lost, and
 * another one can reboot meanwhile.
 */
final class Hosts {

	static final String POSTGRES = lab.registry() + "/postgres:17-alpine";

	private volatile String lost = "";

	private volatile String rebooting = "";

	private volatile String lastLost = "";

	private volatile boolean isCut;

	private volatile Instant lostAt = Instant.MAX;

	/** Gives all hosts empty disks, so that nothing of an earlier life is left. */
	static void renew() {
		Lab.NODES.forEach((host) -> lab.run("wipe-host", host));
		lab.repair();
		LabTests.awaitWhole();
	}

	/** Each backup would contain an image that came from no registry. */
	static void publishImage() {
		lab.repair();
		MoveLab.onDaemon("node1", "load --quiet --input", lab.standIns("postgres"));
		MoveLab.onDaemon("node1", "tag postgres:17-alpine " + POSTGRES);
		MoveLab.onDaemon("node1", "push --quiet " + POSTGRES);
	}

	List<String> live() {
		return Lab.NODES.stream().filter((host) -> !host.equals(this.lost) && !host.equals(this.rebooting)).toList();
	}

	/** Returns this node, or else the next one that is up. */
	LabNode via(String wish) {
		return live().contains(wish) ? lab.node(wish) : via(MoveLab.after(wish));
	}

	boolean isOneLost() {
		return !this.lost.isEmpty();
	}

	String lastLost() {
		return this.lastLost;
	}

	Instant lostAt() {
		return this.lostAt;
	}

	/** Returns the host that runs on without the others, or an empty string. */
	String cutOff() {
		return this.isCut ? this.lost : "";
	}

	void reboot(String host, boolean isOrderly) {
		this.rebooting = host;
		if (isOrderly) {
			lab.run("stop", host);
		}
		lab.run("kill-host", host);
		lab.run("start-host", host);
		this.rebooting = "";
		awaitMembers(live());
	}

	void lose(String host, boolean isCut) {
		this.lostAt = Instant.now();
		this.lost = host;
		this.lastLost = host;
		this.isCut = isCut;
		lab.run(isCut ? "cut" : "kill-host", host);
		awaitMembers(live());
	}

	void bringBack(boolean withDisk) {
		if (!isOneLost()) {
			return;
		}
		if (!withDisk) {
			lab.run("wipe-host", this.lost);
		}
		lab.run((withDisk && this.isCut) ? "heal" : "start-host", this.lost);
		awaitMembers(Lab.NODES);
		this.lost = "";
	}

	private static void awaitMembers(List<String> members) {
		LabTests.await(180)
			.ignoreExceptions()
			.untilAsserted(
					() -> members.forEach((host) -> assertThat(Lab.NODES).as("the nodes that " + host + " takes for up")
						.filteredOn((other) -> lab.node(host).stateOf(other).equals("up"))
						.isEqualTo(members)));
	}

	/** Asks the daemons themselves for a project's containers, without one-off ones. */
	List<Replica> replicasOf(String project) {
		return live().stream()
			.flatMap((host) -> lab.engine(host)
				.get("/containers/json?all=1")
				.json()
				.valueStream()
				.map((row) -> Replica.of(host, row)))
			.filter((one) -> one.label(Labels.PROJECT).equals(project) && !one.label(Labels.ONE_OFF).equals("True"))
			.toList();
	}

	/** Returns the live hosts that have the volume of a project. */
	List<String> withDataOf(String project) {
		return live().stream()
			.filter((host) -> lab.engine(host).get("/volumes/" + project + "_data").status() == 200)
			.toList();
	}

	/** Returns the live host with this name or with this project's data, or else any. */
	String find(String target) {
		return live().contains(target) ? target : withDataOf(target).stream().findFirst().orElse(live().getLast());
	}

	/** A container as its daemon lists it. */
	record Replica(String host, String name, String id, String state, JsonNode labels) {

		static Replica of(String host, JsonNode row) {
			return new Replica(host, row.at("/Names/0").asString("/").substring(1), row.path("Id").asString(),
					row.path("State").asString(), row.path("Labels"));
		}

		String label(String key) {
			return this.labels.path(key).asString("");
		}

		boolean runs(String service) {
			return this.state.equals("running") && label(Labels.SERVICE).equals(service);
		}

		@Override
		public String toString() {
			return this.host + "/" + this.name + " " + this.id.substring(0, 12) + " " + this.state + " "
					+ label("version");
		}

	}

}
