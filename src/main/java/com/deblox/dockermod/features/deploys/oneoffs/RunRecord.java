package com.deblox.dockermod.features.deploys.oneoffs;

import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DiskNeed;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.projects.ProjectId;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import org.springframework.modulith.NamedInterface;

/**
 * A detached run of a service. Its JSON is the format between nodes and on their disks.
 * It has no command, which can hold secrets. Times are milliseconds since 1970.
 *
 * @param name the name of its container
 * @param number counts the runs of the service, whatever the clocks say
 * @param node the node that starts it, and then the host of its container
 * @param containerId empty until it starts
 * @param result {@code null} until it has ended
 */
@NamedInterface("runs")
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RunRecord(ProjectId project, String service, String name, long number, Cause cause, long started,
		String node, String containerId, @Nullable Result result, long changed) implements DurableMap.Value {

	static String prefixOf(ProjectName project) {
		return project.owner() + "/" + project.name() + "/";
	}

	@Override
	public String key() {
		return prefixOf(this.project.projectName()) + this.name;
	}

	public State state() {
		return (this.result != null) ? this.result.state()
				: this.containerId.isEmpty() ? State.STARTING : State.RUNNING;
	}

	/** After a crash, only this record tells that the run may have started. */
	@Override
	public @Nullable DiskNeed diskNeed() {
		return (state() == State.STARTING) ? DiskNeed.ifStored("The run needs a record, and") : null;
	}

	RunRecord in(NodeName host, String containerId) {
		return new RunRecord(this.project, this.service, this.name, this.number, this.cause, this.started, host.value(),
				containerId, null, this.changed);
	}

	/** Returns the record with which its scheduled time stays due. */
	RunRecord unspent() {
		return (this.cause.schedule() == 0 || this.cause.leavesDue()) ? this : withDue(this.cause.due() - 1);
	}

	/** Returns the record after which its scheduled time never runs again. */
	RunRecord spent() {
		return this.cause.leavesDue() ? withDue(this.cause.due() + 1) : this;
	}

	private RunRecord withDue(long due) {
		return new RunRecord(this.project, this.service, this.name, this.number,
				new Cause(this.cause.by(), this.cause.schedule(), due, this.cause.timeout()), this.started, this.node,
				this.containerId, this.result, this.changed);
	}

	RunRecord ended(Result result) {
		return new RunRecord(this.project, this.service, this.name, this.number, this.cause, this.started, this.node,
				this.containerId, result, this.changed);
	}

	/** How far a run is, or how it has ended. */
	public enum State {

		STARTING, RUNNING, SUCCEEDED, FAILED,

		/** It may have been stopped before its work was done. */
		UNKNOWN,

		/** No node could start it in time. */
		MISSED,

		/** The run before it had not ended. */
		SKIPPED,

		/** Its project was stopped or held. No client sees it. */
		PAUSED,

		/** Its project was removed. No client sees it. */
		FORGOTTEN;

		public String word() {
			return name().toLowerCase(Locale.ROOT);
		}

	}

	/**
	 * Who has asked for a run.
	 *
	 * @param by the name of the user
	 * @param schedule the time since which its schedule counts, or 0 without a schedule
	 * @param due the time up to which that schedule is done. That is the whole second for
	 * which it runs, or a millisecond less while its program has certainly not started
	 * @param timeout the seconds after which its host stops it, or 0
	 */
	public record Cause(String by, long schedule, long due, long timeout) {

		/** Whether it is only an attempt, after which its time can still run. */
		public boolean leavesDue() {
			return this.schedule != 0 && (this.due + 1) % Duration.ofSeconds(1).toMillis() == 0;
		}

		/** Whether a run that began at some time has used up its time at another. */
		boolean isExceeded(String began, Instant time) {
			return this.timeout > 0 && !time.isBefore(Instant.parse(began).plusSeconds(this.timeout));
		}

	}

	/**
	 * The end of a run.
	 *
	 * @param reason why it is no success, as a clause
	 */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Result(State state, long time, @Nullable Integer exitCode, String reason) {
	}

}
