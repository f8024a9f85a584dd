package com.deblox.dockermod.features.moves;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything that a node needs to finish or roll back a move after a crash. The source's
 * daemon keeps it as JSON in the label {@link Labels#MOVE} of a small container, which
 * runs so that no prune removes it. The container's name ends with the {@link Phase}. The
 * node advances the phase by a rename, which is atomic and fails in another phase.
 *
 * @param request the id of all requests of the move, which also labels what they create
 * @param subject what moves, and who has ordered the move
 * @param members the containers, in their start order
 * @param volumes the volumes whose files are copied
 * @param places the volumes and networks that have no files of their own
 */
record MoveJournal(String request, Subject subject, String target, List<Member> members, List<String> volumes,
		List<MovedFolder> folders, Places places) {

	private static final String PREFIX = "dockermod-move-";

	private static final Pattern NAME = Pattern.compile(PREFIX + "([0-9a-f]{12})\\.([a-z]+)");

	/** Rejects an incomplete journal, which would break the work on other moves later. */
	MoveJournal {
		Objects.requireNonNull(subject);
		Objects.requireNonNull(target);
		members = List.copyOf(members);
		volumes = List.copyOf(volumes);
		folders = List.copyOf(folders);
		Objects.requireNonNull(places);
	}

	String id() {
		return this.request.substring(this.request.length() - DockerFormat.SHORT_ID);
	}

	RequestContext context() {
		return new RequestContext(Caller.NODE, new RequestId(this.request));
	}

	MoveJournal with(List<Member> members) {
		return new MoveJournal(this.request, this.subject, this.target, members, this.volumes, this.folders,
				this.places);
	}

	/** Describes containers as members, in their start order. */
	static List<Member> membersOf(List<ContainerDetails> containers) {
		Project project = new Project(containers);
		List<List<ContainerDetails>> levels = project.levels();
		List<Member> members = new ArrayList<>();
		for (int level = 0; level < levels.size(); level++) {
			for (ContainerDetails one : levels.get(level)) {
				members.add(new Member(one.id(), one.name(), level, one.isRunningOrRestarting(), one.isWell(),
						one.isWell() && project.isAwaited(one), one.restartPolicy()));
			}
		}
		return members;
	}

	/** Groups the members that can start at the same time, in their start order. */
	static List<List<Member>> levels(List<Member> members) {
		return List.copyOf(members.stream()
			.collect(Collectors.groupingBy(Member::level, TreeMap::new, Collectors.toList()))
			.values());
	}

	/** Returns the paths of the volumes and folders in the helpers. */
	List<String> trees() {
		return Stream.concat(this.volumes.stream().map(HostVolumes::tree), this.folders.stream().map(MovedFolder::tree))
			.toList();
	}

	/** Whether an id, an id prefix or a name refers to one of the containers. */
	boolean hasMember(String reference) {
		return this.members.stream()
			.anyMatch((member) -> member.name().equals(TemporaryName.original(reference))
					|| (reference.length() >= DockerFormat.SHORT_ID && member.id().startsWith(reference)));
	}

	void write(DataHost source, Phase phase) {
		ObjectNode spec = HelperContainer.idleContainer(source);
		spec.putObject("Labels").put(Labels.MOVE, JsonMapper.shared().writeValueAsString(this));
		spec.withObjectProperty("HostConfig").putObject("RestartPolicy").put("Name", "always");
		source.client().start(source.client().create(name(phase), spec));
	}

	void advance(DataHost source, Phase from, Phase to) {
		source.client().rename(name(from), name(to));
	}

	void remove(DataHost source, Phase phase) {
		source.client().remove(name(phase));
	}

	String name(Phase phase) {
		return PREFIX + id() + "." + phase.name().toLowerCase(Locale.ROOT);
	}

	/** Reads the journals of a host. If a move has two, the later phase counts. */
	static Map<String, Entry> readAll(DataHost host) {
		return host.listContainers("label", Labels.MOVE)
			.stream()
			.map(MoveJournal::read)
			.filter(Objects::nonNull)
			.collect(Collectors.toMap((entry) -> entry.journal().id(), Function.identity(),
					BinaryOperator.maxBy(Comparator.comparing(Entry::phase))));
	}

	/**
	 * Reads the journal of a container, or returns {@code null} if it has none. It
	 * ignores a user's container, whose image could forge the label.
	 */
	static @Nullable Entry read(ContainerSummary row) {
		Matcher name = NAME.matcher(row.name());
		if (!name.matches() || !HelperContainer.isOfNode(row)) {
			return null;
		}
		try {
			JsonNode label = JsonMapper.shared().readTree(row.label(Labels.MOVE));
			return !label.path("request").asString("").endsWith(name.group(1)) ? null
					: new Entry(JsonMapper.shared().treeToValue(label, MoveJournal.class),
							Phase.valueOf(name.group(2).toUpperCase(Locale.ROOT)));
		}
		catch (JacksonException | IllegalArgumentException ex) {
			// Ignore a journal that this version cannot read.
			return null;
		}
	}

	/**
	 * The phases of a move. Each one tells the recovery which host has the valid copy.
	 */
	enum Phase {

		/** The source runs, and the target gets copies. */
		COPYING,

		/** The source stops, and the target gets the rest. The source is still valid. */
		STOPPING,

		/** The target is complete, and starts. It is valid, unless it fails to run. */
		STARTING,

		/** The target is valid, and the source gives up its copy. */
		FINISHING,

		/** The target has never run, so the source is valid, and starts again. */
		RETURNING,

		/** The source runs, and the target deletes its copy. */
		UNDOING,

		/** The target does not run well, and must stop before the source starts again. */
		FAILED,

		/** As {@link #RETURNING}, but the target may have run. */
		REVIVING,

		/** As {@link #UNDOING}, but the target keeps its data as old volumes. */
		RETIRING;

		/** Whether only the target's copy is left to remove. */
		boolean cleansUp() {
			return this == UNDOING || this == RETIRING;
		}

		/**
		 * Whether the node keeps clients from starting or changing the old containers.
		 */
		boolean freezes() {
			return this != COPYING && !cleansUp();
		}

	}

	/** A journal, with the phase that its name shows. */
	record Entry(MoveJournal journal, Phase phase) {
	}

	/**
	 * The subject of a move.
	 *
	 * @param project its project as the index names it, or an empty string if it has
	 * none, or if the project keeps its home
	 * @param by the name of the user
	 * @param began the time of the request
	 */
	record Subject(String kind, String name, String project, String by, String began) {
	}

	/**
	 * A container of the source.
	 *
	 * @param level its rank in the start order: members with a lower level start first
	 * @param runs whether it ran before the move
	 * @param well whether it ran without a problem, so that its copy must do so, too
	 * @param awaited whether another member starts only when this one is healthy
	 * @param policy its restart policy
	 */
	record Member(String id, String name, int level, boolean runs, boolean well, boolean awaited, JsonNode policy) {

		Member {
			Objects.requireNonNull(id);
			Objects.requireNonNull(name);
		}

	}

	/**
	 * The objects that a move creates from their descriptions alone.
	 *
	 * @param newNetworks the networks that the target did not have
	 * @param oldNetworks the networks that the source gives up
	 * @param oldVolumes the volumes without files of their own that the source gives up
	 */
	record Places(List<String> newNetworks, List<String> oldNetworks, List<String> oldVolumes) {

		Places {
			newNetworks = List.copyOf(newNetworks);
			oldNetworks = List.copyOf(oldNetworks);
			oldVolumes = List.copyOf(oldVolumes);
		}

	}

}
