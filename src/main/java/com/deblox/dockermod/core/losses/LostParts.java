package com.deblox.dockermod.core.losses;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.cluster.replication.DurableMap;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.core.index.ContainerIndex;
import com.deblox.dockermod.core.index.ReplicaTrait;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LostPart}s of all hosts. Reads need no network, and changes block.
 * Thread-safe.
 */
public final class LostParts {

	/**
	 * A record of a returned host stays this long, so that it overrules the older one of
	 * an absent node.
	 */
	private static final Duration KEPT = Duration.ofDays(90);

	private static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

	private final DurableMap<LostPart> map;

	private final Nodes nodes;

	private final ContainerIndex containers;

	private final ResourceIndex resources;

	/** The part of each container, by its short id. */
	private final Map<String, LostPart> byId = new ConcurrentHashMap<>();

	public LostParts(DurableMap<LostPart> map, Nodes nodes, ContainerIndex containers, ResourceIndex resources,
			Clock clock) {
		this.map = map;
		this.nodes = nodes;
		this.containers = containers;
		this.resources = resources;

		map.expire((part) -> part.state() == LostPart.State.RETURNED && part.setAside().isEmpty()
				&& part.changed() < clock.millis() - KEPT.toMillis());
		map.copy().addListener((key, before, now) -> {
			if (now != null && now.state() != LostPart.State.RETURNED) {
				now.containers().forEach((one) -> this.byId.put(shortId(one.id()), now));
			}
			this.byId.values().removeIf((part) -> part.equals(before));
		});
		containers.addSuperseded(this::isSuperseded);
		resources.setReplaced((project, host) -> open().anyMatch((part) -> part.state() == LostPart.State.REPLACED
				&& part.project().key().equals(project) && mayBeOn(host, part)));
	}

	private static String shortId(String id) {
		return DockerFormat.isId(id) ? id.substring(0, DockerFormat.SHORT_ID) : id;
	}

	/** The listener runs after each change, and must not block. */
	public void addListener(Runnable listener) {
		this.map.copy().addListener((key, before, now) -> listener.run());
	}

	public Stream<LostPart> all() {
		return this.map.copy().all().values().stream();
	}

	/** Returns the parts whose hosts are gone, or have just returned. */
	public Stream<LostPart> open() {
		return all().filter((part) -> part.state() != LostPart.State.RETURNED);
	}

	/** Returns the parts whose hosts are gone. */
	public Stream<LostPart> absent() {
		return open().filter((part) -> hostOf(part) == null);
	}

	/**
	 * Returns the parts in which a project misses data, unless this home has started it
	 * separately.
	 */
	public Stream<LostPart> missedBy(ProjectName project, NodeName home) {
		return absentOf(project, home).filter((part) -> !part.missing().isEmpty());
	}

	/**
	 * Returns the data that a project still misses, or that somebody has restored or
	 * given up since a time, in milliseconds since 1970.
	 */
	public List<LostPart.Data> lostBy(ProjectName project, NodeName home, long since) {
		return absentOf(project, home)
			.flatMap((part) -> part.data().stream().filter((data) -> data.missing() || part.changed() > since))
			.toList();
	}

	private Stream<LostPart> absentOf(ProjectName project, NodeName home) {
		return absent().filter((part) -> part.project().equals(project) && !part.otherHomes().contains(home.value()));
	}

	/**
	 * Returns the node that has the daemon of a part, or {@code null} while that is gone.
	 */
	public @Nullable NodeName hostOf(LostPart part) {
		return this.nodes.allKnown()
			.stream()
			.filter((node) -> node.engine() != null && node.engine().id().equals(part.daemon()))
			.map(Node::name)
			.findFirst()
			.orElse(null);
	}

	/** A starting node can report its containers before its daemon's id. */
	private boolean mayBeOn(NodeName host, LostPart part) {
		Node node = this.nodes.find(host);
		return (node != null && node.engine() != null) ? node.engine().id().equals(part.daemon())
				: host.value().equals(part.node());
	}

	/**
	 * A replacement counts before a record has it, because the host can return during a
	 * restore.
	 */
	private boolean isSuperseded(@Nullable NodeName node, String id) {
		LostPart part = this.byId.isEmpty() ? null : this.byId.get(shortId(id));
		return part != null && (node == null || node.value().equals(part.node()) || node.equals(hostOf(part)))
				&& part.containers()
					.stream()
					.anyMatch((one) -> one.id().startsWith(id)
							&& (one.replaced() || (!part.name().isEmpty() && hasReplacement(part, one))));
	}

	/**
	 * Whether another host has started a container with this name, or a new replica of
	 * this service.
	 */
	public boolean hasReplacement(LostPart part, LostPart.Container old) {
		Set<NodeName> returning = returningWith(part);
		return (part.name().isEmpty() ? this.containers.byName(old.name())
				: this.containers.byProject(part.project().key()))
			.stream()
			.filter((other) -> other.projectName().equals(part.project()) && !returning.contains(other.node())
					&& !other.id().equals(old.id()) && !isFromBefore(part, other)
					&& !part.otherHomes().contains(other.home().value()) && !other.state().equals("created")
					&& !other.has(ReplicaTrait.ONE_OFF))
			.anyMatch((other) -> {
				String name = TemporaryName.lasting(other.name());
				boolean isFurther = old.service().equals(other.labels().get(Labels.SERVICE))
						&& part.containers().stream().noneMatch((one) -> one.name().equals(name));
				return !part.survivors().contains(name) && (name.equals(old.name()) || isFurther);
			});
	}

	/** Whether any host has a replica of a service of the project. */
	public boolean hasReplica(LostPart part, String service) {
		return this.containers.byProject(part.project().key())
			.stream()
			.anyMatch((one) -> service.equals(one.labels().get(Labels.SERVICE)) && !one.has(ReplicaTrait.ONE_OFF));
	}

	/** Whether another host has a volume of this name. */
	public boolean hasReplacement(LostPart part, LostPart.Data data) {
		Set<NodeName> returning = returningWith(part);
		return this.resources.nodes(ResourceEntry.Kind.VOLUME, data.source())
			.stream()
			.anyMatch((node) -> !returning.contains(node) && !part.otherHomes().contains(node.value()));
	}

	/**
	 * Returns the host of a part, and the others that are just back with a part of its
	 * project. Their old copies replace nothing.
	 */
	private Set<NodeName> returningWith(LostPart part) {
		List<LostPart> parts = Stream
			.concat(Stream.of(part), open().filter((other) -> other.project().equals(part.project())))
			.toList();
		return this.nodes.allKnown()
			.stream()
			.map(Node::name)
			.filter((host) -> parts.stream().anyMatch((one) -> mayBeOn(host, one)))
			.collect(Collectors.toSet());
	}

	/** A host without a record can bring an old copy back, too. */
	private static boolean isFromBefore(LostPart part, ContainerEntry container) {
		return Instant.ofEpochSecond(container.created()).plus(CLOCK_SKEW).toEpochMilli() < part.lost();
	}

	/** Whether the project no longer uses this data of the host. */
	public boolean isReplaced(LostPart part, LostPart.Data data) {
		boolean hasGoneOn = part.state() == LostPart.State.REPLACED;
		// after a removal, this can still be the only copy
		boolean hasNewUsers = part.containers()
			.stream()
			.anyMatch((one) -> one.replaced() && data.services().contains(one.service())
					&& (!data.missing() || hasReplacement(part, one)));
		if (!data.isNamedVolume()) {
			return hasNewUsers || (hasGoneOn && !data.missing());
		}
		if (hasReplacement(part, data)) {
			return hasNewUsers || !data.missing();
		}
		// an external volume can have further users
		return hasGoneOn && !data.missing()
				&& volumeOf(part, data).anyMatch((volume) -> volume.project().equals(part.project().key()));
	}

	private Stream<ResourceEntry> volumeOf(LostPart part, LostPart.Data data) {
		NodeName host = hostOf(part);
		return (host != null) ? Stream.ofNullable(this.resources.volume(data.source(), host)) : Stream.empty();
	}

	/**
	 * Whether the index shows replaced containers or volumes on a host that has returned.
	 */
	public boolean competes(LostPart part) {
		NodeName host = hostOf(part);
		if (host == null || part.name().isEmpty()) {
			return false;
		}
		return part.containers()
			.stream()
			.filter(LostPart.Container::replaced)
			.flatMap((one) -> this.containers.byId(one.id()).stream())
			.anyMatch((one) -> one.node().equals(host))
				|| part.data()
					.stream()
					.anyMatch((one) -> volumeOf(part, one).findAny().isPresent() && isReplaced(part, one)
							&& !part.setAside().contains(one.source()));
	}

	/**
	 * Refuses a change that could take the replaced containers or volumes for the current
	 * ones.
	 */
	public void checkRetired(ProjectName project) {
		open().filter((part) -> part.project().equals(project) && competes(part)).findFirst().ifPresent((part) -> {
			throw new EngineException(ErrorCode.CONFLICT, null,
					hostOf(part) + " has returned, and still has containers or volumes of " + project.name()
							+ " that were replaced: try again in a minute. If this lasts, read that node's log");
		});
	}

	/** Says which data is missing, and what a user can do. */
	public static String explain(LostPart part) {
		return "The project " + part.name() + " has lost " + part.describeMissing() + " with " + part.node()
				+ ". An administrator can restore that data with 'dockermod nodes recover " + part.node()
				+ "' or 'dockermod backups restore', or give it up with 'dockermod backups create --forget "
				+ part.project().asArguments() + "'";
	}

	/**
	 * Records a part, unless the host has yet to retire what was replaced after its last
	 * loss.
	 */
	public synchronized void add(LostPart part) {
		LostPart before = this.map.copy().get(part.key());
		if (before == null) {
			this.map.write(part);
		}
		else if (!before.state().equals(LostPart.State.REPLACED) || !competes(before)) {
			decide(before, part.withSetAside(before.setAside()));
		}
	}

	/**
	 * Notes the data that a restore has brought back.
	 * @param project the project of the archive, or {@code null}
	 * @param hasStarted whether the restore has also started it
	 */
	public synchronized void restored(@Nullable ProjectName project, NodeName home, boolean hasStarted,
			Predicate<LostPart.Data> isRestored) {
		for (LostPart part : absent().filter((one) -> !one.otherHomes().contains(home.value())).toList()) {
			boolean isOwn = part.project().equals(project);
			// projects can share named volumes and folders
			LostPart next = part.notMissing((data) -> (isOwn || !data.source().isEmpty()) && isRestored.test(data));
			boolean goesOn = isOwn && (hasStarted || (!next.equals(part) && next.missing().isEmpty()));
			decide(part, goesOn ? next.goneOn((one) -> !next.lacksDataOf(one)) : next);
		}
	}

	/** Notes a successful deploy, which has replaced or dropped some services. */
	public synchronized void deployed(ProjectName project, NodeName home, Predicate<String> isReplaced) {
		absentOf(project, home).toList().forEach((part) -> {
			LostPart next = part.replacing((one) -> isReplaced.test(one.service()) && !part.lacksDataOf(one));
			decide(part, next.containers().stream().allMatch(LostPart.Container::replaced)
					? next.in(LostPart.State.REPLACED) : next);
		});
	}

	/** Notes the removal of a project's containers. Its data is still missed. */
	public synchronized void removed(ProjectName project, NodeName home) {
		absentOf(project, home).toList().forEach((part) -> decide(part, part.goneOn((one) -> true)));
	}

	/**
	 * Stops missing the data of a project, and returns whether that has changed anything.
	 * It deletes nothing.
	 */
	public synchronized boolean giveUp(ProjectName project) {
		boolean hasChanged = false;
		for (LostPart part : all().filter((one) -> one.project().equals(project)).toList()) {
			if (part.state() == LostPart.State.RETURNED) {
				hasChanged |= decide(part, part.withSetAside(List.of()));
			}
			else if (hostOf(part) == null) {
				LostPart next = part.notMissing((data) -> true);
				hasChanged |= decide(part,
						(part.state() == LostPart.State.AWAITED) ? next.in(LostPart.State.GIVEN_UP) : next);
			}
		}
		return hasChanged;
	}

	private boolean decide(LostPart before, LostPart next) {
		if (!next.equals(before)) {
			this.map.write(next);
		}
		return !next.equals(before);
	}

	/**
	 * Stores what a node has seen. A restore or a deploy at the same moment wins.
	 * @return the part as it is now
	 */
	public synchronized LostPart observe(LostPart before, LostPart next) {
		if (!next.equals(before) && before.equals(this.map.copy().get(before.key()))) {
			this.map.amend(before, next);
		}
		return Objects.requireNonNullElse(this.map.copy().get(before.key()), before);
	}

}
