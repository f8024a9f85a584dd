package com.deblox.dockermod.core.projects;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.losses.LostPart;
import com.deblox.dockermod.core.losses.LostParts;
import org.jspecify.annotations.Nullable;

/**
 * Says where the stored files, the history and the schedules of a project belong. The
 * first {@link Reason} that applies decides, and without one they stay. It answers from
 * memory, and changes nothing.
 */
public record RecordsHome(ProjectDirectory directory, StoredProjects stored, ContainerIndex index, LostParts lost,
		Nodes nodes) {

	/** Finds the transfer that a project is due for. */
	public Optional<Transfer> find(ProjectName project) {
		return decide(factsOf(project, null, null));
	}

	/**
	 * Whether the home with these records may act for the project by itself, as by
	 * starting its jobs.
	 * @param ofContainers the homes of its containers. A label can give these to another
	 * owner
	 */
	public boolean isAtHome(ProjectId project, Supplier<List<String>> ofContainers) {
		// on their way, the records can be at both homes
		return find(project.projectName()).filter((due) -> List.of(due.from(), due.to()).contains(project)).isEmpty()
				&& (ofContainers.get().contains(project.node()) || !this.directory.get(project).isLeft());
	}

	/** As {@link #find}, when a client is about to deploy the project at a home. */
	public Optional<Transfer> beforeDeploy(ProjectId project) {
		return decide(factsOf(project.projectName(), project.home(), null));
	}

	/** Finds what a host gets back, once it has retired what was replaced of a part. */
	public List<Transfer> afterReturn(LostPart part, NodeName host) {
		return this.stored.select((project) -> project.name().equals(part.name()))
			.map((records) -> records.project().projectName())
			.distinct()
			.flatMap((project) -> decide(factsOf(project, host, part)).stream())
			.filter((transfer) -> transfer.reason() == Reason.RETURNED)
			.toList();
	}

	/** Finds the transfers that all projects are due for. */
	public List<Transfer> all() {
		return this.stored.select((project) -> true)
			.map(StoredProjects.Records::project)
			.filter((project) -> !this.directory.homesOfData(project.projectName()).contains(project.home()))
			.map(ProjectId::projectName)
			.distinct()
			.flatMap((project) -> find(project).stream())
			.toList();
	}

	/** Lists the directory as it is after {@link #all} transfers. */
	public List<ProjectEntry> list() {
		Map<ProjectId, ProjectEntry> entries = new LinkedHashMap<>();
		this.directory.all().forEach((entry) -> entries.put(entry.id(), entry));
		for (Transfer transfer : all()) {
			Optional.ofNullable(entries.remove(transfer.from()))
				.ifPresent(
						(source) -> entries.put(transfer.to(), this.directory.get(transfer.to()).inheriting(source)));
		}
		return List.copyOf(entries.values());
	}

	private Optional<Transfer> decide(Facts facts) {
		for (ProjectEntry source : facts.sources()) {
			for (Reason reason : Reason.values()) {
				Optional<ProjectId> target = targets(reason, source, facts)
					.map((home) -> ProjectId.at(source.id().projectName(), home))
					.filter((home) -> !home.equals(source.id()) && isFree(home, source))
					.findFirst();
				if (target.isPresent()) {
					return Optional.of(new Transfer(source.id(), target.get(), reason));
				}
			}
		}
		return Optional.empty();
	}

	private Stream<NodeName> targets(Reason reason, ProjectEntry source, Facts facts) {
		NodeName home = source.id().home();
		StoredProjects.Version version = source.version();
		boolean isGone = this.nodes.isGone(home);
		boolean isStandalone = !source.expectsContainers();
		return switch (reason) {
			case RETURNED -> facts.returnedHome().filter((host) -> source.files() != null && facts.mayReturnFrom(home));
			case UNFINISHED -> facts.withFiles()
				.filter((copy) -> source.files() == null && !facts.hasObjectsAt(home) && facts.allows(copy));
			case RENAMED -> Stream.of(this.nodes.presentName(home, source.changed().getEpochSecond()))
				.filter((name) -> !facts.homes().contains(home) && facts.allows(name));
			case FAILED_OVER -> facts.onlyHomeOfContainers()
				.filter((heir) -> facts.objects()
					.stream()
					.map((entry) -> entry.id().projectName().key())
					.anyMatch((key) -> this.index.hasFailedOver(key, home) || this.index.hasFailedOver(key, heir)));
			case INHERITED -> facts.onlyHomeOfContainers()
				.filter((heir) -> isGone && !isStandalone && !facts.wasSeparate(heir, home));
			case JOBS_FAIL_OVER ->
				(isGone && isStandalone && version != null && version.failsOver() && facts.homes().size() <= 1)
						? Stream.of(facts.homes().stream(), facts.withFiles(), this.nodes.up().stream().sorted())
							.flatMap(Function.identity())
							.filter((heir) -> !heir.equals(home))
							.limit(1)
						: Stream.empty();
			case DEPLOYED -> facts.deployer()
				.filter((heir) -> isGone && this.directory.homesOfData(source.id().projectName()).isEmpty()
						&& this.lost.missedBy(source.id().projectName(), heir).findAny().isEmpty());
		};
	}

	/** Whether a home has no deploys of its own that would compete with these. */
	private boolean isFree(ProjectId home, ProjectEntry source) {
		ProjectEntry there = this.directory.get(home);
		return (there.files() != null) ? this.stored.isCopy(source.id(), home)
				: there.version() == null || (source.version() != null && !there.began().isAfter(source.began()));
	}

	private Facts factsOf(ProjectName project, @Nullable NodeName asking, @Nullable LostPart returned) {
		List<ProjectEntry> own = this.directory.find(project);
		List<ProjectEntry> given = (own.stream().allMatch((entry) -> entry.containers().isEmpty())
				&& this.stored.namesOwner(project)) ? findGiven(project) : List.of();
		Set<NodeName> homes = new TreeSet<>(
				given.isEmpty() ? this.directory.homesOf(project) : this.directory.homesOfData(project));
		given.forEach((entry) -> homes.add(entry.id().home()));
		List<ProjectEntry> objects = Stream.concat(own.stream(), given.stream())
			.filter((entry) -> !entry.containers().isEmpty() || !entry.volumes().isEmpty())
			.toList();
		return new Facts(own, objects, homes,
				this.lost.open().filter((part) -> part.name().equals(project.name())).toList(), asking, returned);
	}

	/**
	 * A label in the files can give the containers to another owner: to anybody in those
	 * of the administrators, and else to a group.
	 */
	private List<ProjectEntry> findGiven(ProjectName project) {
		return this.directory.named(project.name())
			.stream()
			.filter((entry) -> !entry.containers().isEmpty()
					&& (project.isOfAdministrators() || entry.id().owner().startsWith(Caller.GROUP))
					&& this.directory.withRecords(entry.id().projectName()).isEmpty())
			.toList();
	}

	/** Why records belong to another home, in the order in which the reasons count. */
	public enum Reason {

		/** Their former home is back, and nothing has replaced its part. */
		RETURNED,

		/** A crash has left the history behind the files. */
		UNFINISHED,

		/** Their home has another name. */
		RENAMED,

		/**
		 * The containers have failed over from their home, or are back where they began.
		 */
		FAILED_OVER,

		/** Their home is gone, and the containers have one heir. */
		INHERITED,

		/**
		 * Their home is gone, and the project has only jobs that fail over. Any other job
		 * can have had its data there.
		 */
		JOBS_FAIL_OVER,

		/**
		 * Their home is gone, nothing is left or missed, and a deploy begins elsewhere.
		 */
		DEPLOYED

	}

	/** Says that the records of one home belong to another. */
	public record Transfer(ProjectId from, ProjectId to, Reason reason) {
	}

	/**
	 * What the cluster knows about one project.
	 *
	 * @param objects the entries with its containers or volumes, whoever owns those
	 * @param homes the homes of these, or else of its networks
	 * @param asking the host that deploys it, or that has returned
	 * @param returned the part with which that host has returned
	 */
	private record Facts(List<ProjectEntry> entries, List<ProjectEntry> objects, Set<NodeName> homes,
			List<LostPart> parts, @Nullable NodeName asking, @Nullable LostPart returned) {

		List<ProjectEntry> sources() {
			return this.entries.stream()
				.filter((entry) -> entry.files() != null || entry.version() != null)
				.sorted(ProjectEntry.NEWEST_FIRST)
				.toList();
		}

		Stream<NodeName> withFiles() {
			return sources().stream().filter((entry) -> entry.files() != null).map((entry) -> entry.id().home());
		}

		boolean hasObjectsAt(NodeName home) {
			return this.objects.stream().anyMatch((entry) -> entry.id().home().equals(home));
		}

		boolean allows(NodeName home) {
			return this.homes.isEmpty() || this.homes.contains(home);
		}

		Stream<NodeName> onlyHomeOfContainers() {
			return this.homes.stream()
				.filter((home) -> this.homes.size() == 1
						&& this.objects.stream().anyMatch((entry) -> !entry.containers().isEmpty()));
		}

		boolean wasSeparate(NodeName other, NodeName lost) {
			return this.parts.stream()
				.anyMatch((part) -> part.node().equals(lost.value()) && part.otherHomes().contains(other.value())
						&& this.objects.stream().anyMatch((entry) -> entry.id().projectName().equals(part.project())));
		}

		Stream<NodeName> deployer() {
			return (this.asking != null && this.returned == null) ? Stream.of(this.asking) : Stream.empty();
		}

		Stream<NodeName> returnedHome() {
			LostPart part = this.returned;
			if (part == null || this.asking == null || !part.home() || part.state() == LostPart.State.REPLACED) {
				return Stream.empty();
			}
			ProjectId here = ProjectId.at(part.project(), this.asking);
			return this.objects.stream().map(ProjectEntry::id).filter(here::equals).map(ProjectId::home);
		}

		boolean mayReturnFrom(NodeName home) {
			return this.returned != null && !this.returned.otherHomes().contains(home.value());
		}

	}

}
