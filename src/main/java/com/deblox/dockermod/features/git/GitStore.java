package com.deblox.dockermod.features.git;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.features.deploys.extensions.ProjectRecords;
import com.deblox.dockermod.server.web.BadRequests;

/** Stores the followed branches on all nodes, encrypted. Thread-safe. */
final class GitStore implements ProjectRecords {

	/** Starts the keys that are in the backup of the cluster. */
	static final String SOURCE = "source/";

	private static final String MODE = "mode/";

	private static final String CHECK = "check/";

	/** A node that returns within this time does not bring a connection back. */
	private static final Duration DELETION_KEPT = Duration.ofDays(90);

	private final DurableMap<GitEntry> map;

	private final Clock clock;

	GitStore(DurableMap<GitEntry> map, Clock clock) {
		this.map = map;
		this.clock = clock;
		map.expire((entry) -> entry.source() == null && entry.mode() == null && entry.check() == null
				&& entry.changed() < clock.millis() - DELETION_KEPT.toMillis());
	}

	List<Followed> all() {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.flatMap((entry) -> Stream.ofNullable(entry.source()))
			.sorted(Comparator.comparing((source) -> source.name().key()))
			.map(this::complete)
			.toList();
	}

	Optional<Followed> find(ProjectName project) {
		return entry(SOURCE, project).map(GitEntry::source).map(this::complete);
	}

	Followed get(ProjectName project) {
		return find(project).orElseThrow(() -> new EngineException(ErrorCode.NOT_FOUND, null,
				"The project " + BadRequests.shown(project.name()) + " of "
						+ ProjectName.describeOwner(BadRequests.shown(project.owner()))
						+ " follows no branch: 'dockermod git' lists those that do"));
	}

	/** A source without a mode has come from a backup. */
	private Followed complete(GitSource source) {
		return new Followed(source,
				entry(MODE, source.name()).map(GitEntry::mode)
					.filter((mode) -> mode.source().equals(source.id()))
					.orElse(new GitEntry.Mode(source.id(), 0, "the restore of the cluster")),
				findCheck(source.name()).filter((check) -> check.source().equals(source.id()))
					.orElse(GitCheck.none(source.id())));
	}

	/** Finds the last check, also that of an earlier source. */
	Optional<GitCheck> findCheck(ProjectName project) {
		return entry(CHECK, project).map(GitEntry::check);
	}

	/** Lists the projects with a running deploy, also those that follow no more. */
	List<ProjectName> deploying() {
		return this.map.copy()
			.all()
			.values()
			.stream()
			.filter((entry) -> entry.check() != null && entry.check().attemptIn(GitCheck.State.RUNNING).isPresent())
			.map((entry) -> ProjectName.ofKey(entry.key().substring(CHECK.length())))
			.toList();
	}

	private Optional<GitEntry> entry(String kind, ProjectName project) {
		return Optional.ofNullable(this.map.copy().get(kind + project.key()));
	}

	/** Reads what other nodes have just written. Blocks. */
	void refresh() {
		this.map.refresh();
	}

	void connect(GitSource source) {
		this.map
			.write(List.of(modeEntry(source, ""), new GitEntry(SOURCE + source.name().key(), 0, source, null, null)));
	}

	/** Pauses a project, or resumes it if the cause is empty. */
	void pause(GitSource source, String cause) {
		this.map.write(modeEntry(source, cause));
	}

	/** Pauses a project, and notes that its last commit no longer runs. */
	void supersede(Followed followed, String cause) {
		GitCheck check = followed.check();
		List<GitEntry> entries = new ArrayList<>();
		check.attemptIn(GitCheck.State.DEPLOYED)
			.map((last) -> check.with(check.seen(), last.ended(GitCheck.State.SUPERSEDED, "")))
			.ifPresent((next) -> entries.add(checkEntry(followed.source().name(), next)));
		if (!followed.isPaused()) {
			entries.add(modeEntry(followed.source(), cause));
		}
		this.map.write(entries);
	}

	void note(ProjectName project, GitCheck check) {
		this.map.write(checkEntry(project, check));
	}

	/** The check of a deploy that still builds stays, so that it can be refused. */
	@Override
	public void forget(ProjectName project) {
		List<String> kinds = new ArrayList<>(find(project).isPresent() ? List.of(SOURCE, MODE) : List.of());
		findCheck(project).filter((check) -> check.attemptIn(GitCheck.State.RUNNING).isEmpty())
			.ifPresent((check) -> kinds.add(CHECK));
		this.map.write(kinds.stream().map((kind) -> GitEntry.deleted(kind + project.key())).toList());
	}

	private GitEntry modeEntry(GitSource source, String cause) {
		return new GitEntry(MODE + source.name().key(), 0, null,
				new GitEntry.Mode(source.id(), this.clock.millis(), cause), null);
	}

	private static GitEntry checkEntry(ProjectName project, GitCheck check) {
		return new GitEntry(CHECK + project.key(), 0, null, null, check);
	}

}
