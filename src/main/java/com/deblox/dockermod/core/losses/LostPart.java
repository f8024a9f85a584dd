package com.deblox.dockermod.core.losses;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.fasterxml.jackson.annotation.JsonIgnore;

/**
 * What one project had on a host that is gone. Its JSON is the format between nodes and
 * on their disks.
 *
 * @param daemon the id of the host's daemon
 * @param name the name of the project, or an empty string for what an owner had outside
 * projects
 * @param lost the time of the loss, in milliseconds since 1970
 * @param home whether the host was the project's home
 * @param survivors the names of the containers that other hosts had, and that so replace
 * none
 * @param otherHomes the hosts that had started a project of this name separately
 * @param setAside the volumes and folders in which the host has the replaced data after
 * its return
 */
public record LostPart(String node, String daemon, String owner, String name, long lost, boolean home,
		List<String> survivors, List<String> otherHomes, List<Container> containers, List<Data> data, State state,
		List<String> setAside, long changed) implements DurableMap.Value {

	@Override
	public String key() {
		return String.join("/", this.daemon, this.owner, this.name);
	}

	public ProjectName project() {
		return new ProjectName(this.owner, this.name);
	}

	public List<Data> missing() {
		return this.data.stream().filter(Data::missing).toList();
	}

	public String describeMissing() {
		return missing().stream().map(Data::describe).collect(Collectors.joining(", "));
	}

	/**
	 * Notes that the project has gone on without the host, and without some of its
	 * containers.
	 */
	public LostPart goneOn(Predicate<Container> isReplaced) {
		return replacing(isReplaced).in(State.REPLACED);
	}

	public LostPart replacing(Predicate<Container> isReplaced) {
		return with(this.containers.stream()
			.map((one) -> new Container(one.id(), one.name(), one.service(), one.ran(),
					one.replaced() || isReplaced.test(one)))
			.toList(), this.data, this.state, this.setAside);
	}

	/** Whether the host has the only copy of some data of a container. */
	public boolean lacksDataOf(Container container) {
		return missing().stream().anyMatch((one) -> one.services().contains(container.service()));
	}

	LostPart notMissing(Predicate<Data> isSettled) {
		return with(this.containers,
				this.data.stream()
					.map((one) -> new Data(one.source(), one.services(), one.missing() && !isSettled.test(one)))
					.toList(),
				this.state, this.setAside);
	}

	public LostPart in(State state) {
		return with(this.containers, this.data, state, this.setAside);
	}

	public LostPart withSetAside(List<String> setAside) {
		return with(this.containers, this.data, this.state, setAside);
	}

	private LostPart with(List<Container> containers, List<Data> data, State state, List<String> setAside) {
		return new LostPart(this.node, this.daemon, this.owner, this.name, this.lost, this.home, this.survivors,
				this.otherHomes, containers, data, state, setAside, this.changed);
	}

	/** A container of the host. Outside projects, its name stands for its service. */
	public record Container(String id, String name, String service, boolean ran, boolean replaced) {
	}

	/**
	 * Data that only the host had.
	 *
	 * @param source the name of a volume, a path, or an empty string for the anonymous
	 * volumes of one service
	 * @param services those that are known to mount it
	 * @param missing whether nobody has restored it or given it up
	 */
	public record Data(String source, List<String> services, boolean missing) {

		@JsonIgnore
		public boolean isFolder() {
			return this.source.startsWith("/");
		}

		@JsonIgnore
		public boolean isNamedVolume() {
			return !this.source.isEmpty() && !isFolder();
		}

		public String describe() {
			return this.source.isEmpty() ? "the anonymous volumes of " + this.services.getFirst()
					: (isFolder() ? "" : "the volume ") + this.source;
		}

	}

	/** How far the loss has come. */
	public enum State {

		/** The project waits for its recovery. */
		AWAITED,

		/** Nobody wants it back. */
		GIVEN_UP,

		/** The project has gone on without the host. */
		REPLACED,

		/** The host is back, and has retired what was replaced. */
		RETURNED

	}

}
