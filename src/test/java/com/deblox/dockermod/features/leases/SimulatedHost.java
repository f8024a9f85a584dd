package com.deblox.dockermod.features.leases;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import com.deblox.dockermod.base.storage.DurableFile;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.health.contributor.Status;

/**
 * The parts of a host that outlive its node: the clock, the disk, the daemon, and a guard
 * that follows the rules of {@code src/main/dist/guard}.
 */
final class SimulatedHost {

	final String name;

	/** The ids of the daemon's containers, by lineage. */
	final Map<String, Integer> containers = new TreeMap<>();

	final Set<String> running = new TreeSet<>();

	@Nullable SimulatedNode node;

	private final Simulation world;

	private final double speed;

	private final Set<String> endedTerms = new HashSet<>();

	private List<LeaseRenewal> disk = List.of(LeaseRenewal.unknown(Simulation.LEASE));

	private Guard.@Nullable Permit permit;

	private String term = "-";

	private State state = State.CLOSED;

	private long alarm;

	private long bootedAt;

	private int boots;

	private boolean isOff;

	private int lastId;

	SimulatedHost(Simulation world, String name) {
		this.world = world;
		this.name = name;
		this.speed = 1 + world.random.nextDouble(-0.0002, 0.0002);
	}

	long uptime() {
		return (long) ((this.world.time.now() - this.bootedAt + 5_000) * this.speed) / HostClock.TICK * HostClock.TICK;
	}

	/** Starts the node, whose process started some time ago. */
	void startNode(long age) {
		if (this.node == null && !this.isOff) {
			this.node = new SimulatedNode(this.world, this, age);
			this.node.start();
		}
	}

	void killNode(long downtime) {
		if (this.node != null) {
			this.node = null;
			later(downtime, () -> startNode(Math.max(downtime - 2_000, 0)));
		}
	}

	void stopNode(long downtime) {
		if (this.node != null) {
			this.node.stop(downtime);
		}
	}

	void cutPower(long downtime) {
		this.boots++;
		this.isOff = true;
		this.node = null;
		this.permit = null;
		this.state = State.CLOSED;
		this.term = "-";
		this.alarm = 0;
		this.running.clear();
		later(downtime, () -> {
			this.isOff = false;
			this.bootedAt = this.world.time.now();
			// the policy "always"
			this.containers.forEach((lineage, id) -> later(this.world.work(), () -> start(lineage, id)));
			later(3_000, () -> startNode(2_000));
		});
	}

	/** Runs an action, unless the power fails before. */
	void later(long millis, Runnable action) {
		int boot = this.boots;
		this.world.time.after(millis, () -> {
			if (boot == this.boots) {
				action.run();
			}
		});
	}

	/** Whether this witness would hide a host from a rival. */
	boolean overlooks(SimulatedHost host) {
		Map<String, String> holders = (this.node != null) ? this.node.witness.holders() : null;
		return holders != null && !holders.containsKey(host.name);
	}

	int create(String lineage) {
		return this.containers.computeIfAbsent(lineage, (key) -> ++this.lastId);
	}

	boolean start(String lineage, int id) {
		boolean starts = this.state == State.OPEN && this.containers.getOrDefault(lineage, 0) == id
				&& this.running.add(lineage);
		if (starts) {
			this.world.noteStart(lineage);
		}
		return starts;
	}

	boolean remove(String lineage) {
		this.running.remove(lineage);
		return this.containers.remove(lineage) != null;
	}

	private void look() {
		Guard.Permit permit = this.permit;
		if (permit == null) {
			return;
		}
		boolean isValid = permit.isOpen() && uptime() < permit.until() && !this.endedTerms.contains(permit.term());
		if (this.state == State.OPEN && !(isValid && permit.term().equals(this.term))) {
			this.state = State.CLOSING;
			this.endedTerms.add(this.term);
			later(this.world.random.nextLong(1, 300), () -> {
				this.world.kills += this.running.size();
				this.running.clear();
				this.state = State.CLOSED;
				look();
			});
		}
		else if (this.state == State.CLOSED && isValid) {
			this.state = State.OPEN;
			this.term = permit.term();
		}
		if (this.state == State.OPEN && this.alarm != permit.until()) {
			this.alarm = permit.until();
			later((long) ((this.alarm - uptime()) / this.speed) + 2 * HostClock.TICK + lateness(0.8), this::look);
		}
	}

	/** With the time of a kill, this stays below the margin. */
	private long lateness(double probability) {
		return this.world.random.nextLong(1, 50) + (this.world.happens(probability) ? 1_550 : 0);
	}

	Guard guard(HostClock clock) {
		return new Guard(Path.of("/"), clock) {

			@Override
			Status status() {
				return new Status(SimulatedHost.this.state == State.OPEN, SimulatedHost.this.state == State.CLOSED,
						SimulatedHost.this.term, folder(), "/");
			}

			@Override
			@Nullable Permit readPermit() {
				return SimulatedHost.this.permit;
			}

			@Override
			void write(Permit permit) throws IOException {
				failSometimes();
				SimulatedHost.this.permit = permit;
				later(lateness(0.05), SimulatedHost.this::look);
			}

		};
	}

	WitnessFile promiseFile() {
		return new WitnessFile(new DurableFile(null), Simulation.LEASE) {

			@Override
			List<LeaseRenewal> read() {
				return SimulatedHost.this.disk;
			}

			@Override
			void write(List<LeaseRenewal> renewals) throws IOException {
				failSometimes();
				SimulatedHost.this.disk = renewals;
			}

		};
	}

	private void failSometimes() throws IOException {
		if (this.world.happens(0.01)) {
			throw new IOException("No space left on device");
		}
	}

	private enum State {

		OPEN, CLOSING, CLOSED

	}

}
