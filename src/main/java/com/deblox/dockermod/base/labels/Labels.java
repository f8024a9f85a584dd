package com.deblox.dockermod.base.labels;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.ComposeService;

/**
 * The labels of containers, volumes and networks by which the nodes find what belongs
 * together. The objects keep them, so these names cannot change.
 *
 * @see Caller#OWNER
 * @see RequestId#LABEL
 */
public final class Labels {

	/** The name of the compose project. */
	public static final String PROJECT = "com.docker.compose.project";

	/** The name of the service in the compose project. */
	public static final String SERVICE = "com.docker.compose.service";

	/** {@code True} for a container of {@code compose run}, else {@code False}. */
	public static final String ONE_OFF = "com.docker.compose.oneoff";

	/**
	 * Marks a container that compose has created in the place of one that stops first.
	 */
	public static final String COMPOSE_REPLACE = "com.docker.compose.replace";

	/** The number of a replica in its service. */
	public static final String NUMBER = "com.docker.compose.container-number";

	/**
	 * Compose recreates a container if this label differs from the hash of its service.
	 */
	public static final String CONFIG_HASH = "com.docker.compose.config-hash";

	/**
	 * Its value looks like {@code db:service_healthy:false,cache:service_started:true}.
	 */
	public static final String DEPENDS_ON = "com.docker.compose.depends_on";

	/** Compose recreates a container if this label differs from the id of its image. */
	public static final String COMPOSE_IMAGE = "com.docker.compose.image";

	/**
	 * The node on which the compose project of a container or a network was first
	 * created. Objects that were created directly at the daemon do not have it.
	 */
	public static final String HOME = "dockermod.home";

	/** The cluster-wide id of a network that was created through the cluster. */
	public static final String NETWORK_ID = "dockermod.network";

	/** The volume whose files a node reads or writes through this helper container. */
	public static final String FILES = "dockermod.files";

	/** Chooses how the node of a new compose project is found. */
	public static final String PLACEMENT = "dockermod.placement";

	/** With this value of {@link #PLACEMENT}, a new network spans hosts. */
	public static final String SPREAD = "spread";

	/** The addresses of a network that spans hosts, and those of this host, as JSON. */
	public static final String OVERLAY = "dockermod.overlay";

	/**
	 * The data about the container that this one replaced. The label has a meaning only
	 * as long as the old container exists.
	 */
	public static final String REPLACES = "dockermod.replaces";

	/**
	 * Marks a container whose settings an update has made differ from its compose file.
	 */
	public static final String EDITED = "dockermod.edited";

	/**
	 * Marks a container of a deploy, and has the times that its host has added to its
	 * health check, as JSON.
	 */
	public static final String EARLY_CHECKS = "dockermod.early-checks";

	/** The ids of the secrets' versions that a container has, separated by commas. */
	public static final String SECRETS = "dockermod.secrets";

	/**
	 * Marks a container of {@code dockermod run}. Its value is the container's name, so
	 * it means nothing in an image.
	 */
	public static final String RUN = "dockermod.run";

	/** The times at which a service runs, as in cron. No deploy starts it. */
	public static final String SCHEDULE = ComposeService.SCHEDULE;

	/** The time zone of that schedule. */
	public static final String SCHEDULE_ZONE = "dockermod.schedule.timezone";

	/** The time after which a scheduled run is stopped. */
	public static final String SCHEDULE_TIMEOUT = "dockermod.schedule.timeout";

	/** With the value {@code auto}, the node of a container updates it by itself. */
	public static final String UPDATE = "dockermod.update";

	/** The domains of a container, each with an optional path, separated by commas. */
	public static final String DOMAIN = "dockermod.domain";

	/** The port of a container that gets the requests for its domains. */
	public static final String PORT = "dockermod.port";

	/** The middlewares that the requests for its domains pass, separated by commas. */
	public static final String MIDDLEWARES = "dockermod.middlewares";

	/** The protocol that a container speaks at that port. */
	public static final String SCHEME = "dockermod.scheme";

	/** With the value {@code true}, a cookie keeps each visitor at one replica. */
	public static final String STICKY = "dockermod.sticky";

	/** Marks the proxy of an ingress host, with a digest of its settings. */
	public static final String INGRESS = "dockermod.ingress";

	/** The kind of a container's database, which a backup saves while it runs. */
	public static final String BACKUP = "dockermod.backup";

	/** The value of that label for files that may be copied while their service runs. */
	public static final String BACKUP_LIVE = "live";

	/** The value of that label for a database that is copied only while it is stopped. */
	public static final String BACKUP_STOP = "stop";

	/** The paths of the mounts that each backup leaves out, separated by commas. */
	public static final String BACKUP_LEAVE = "dockermod.backup.leave";

	/** The command that prints the dump of a container's database. */
	public static final String DUMP = "dockermod.backup.dump";

	/** The command that reads this dump from its standard input. */
	public static final String LOAD = "dockermod.backup.load";

	/** The paths of the mounts whose content the dump replaces, separated by commas. */
	public static final String DUMP_REPLACES = "dockermod.backup.replaces";

	/** Marks the containers and volumes of the copy that a restore has started. */
	public static final String COPY = "dockermod.backup.copy";

	/** With the value {@code false}, the trial of a backup leaves a service out. */
	public static final String TRY = "dockermod.backup.try";

	/** The journal of a move from this host, as JSON. */
	public static final String MOVE = "dockermod.move";

	/**
	 * The id of the move or backup for which a node has created a container or a volume.
	 */
	public static final String HELPER = "dockermod.helper";

	/** The journal of a backup: the containers that it stops, in their start order. */
	public static final String STOPPED = "dockermod.helper.stopped";

	/** The journal of a restore. */
	public static final String RESTORE = "dockermod.helper.restore";

	/** The name of the project, container or volume whose move has left this volume. */
	public static final String MOVED = "dockermod.moved";

	/**
	 * Puts an administrator's new spread network on all hosts at once, so that the doctor
	 * can measure their paths.
	 */
	public static final String ON_ALL_HOSTS = "dockermod.on-all-hosts";

	/** Only in the index: marks the containers of a node and of its name server. */
	public static final String RUNS_NODE = "dockermod.runs-node";

	/** The owner of that project, container or volume. Empty for the administrators. */
	public static final String MOVED_OWNER = "dockermod.moved.owner";

	/**
	 * The name that a volume had, until another one replaced it while its host was lost.
	 */
	public static final String REPLACED = "dockermod.replaced";

	/** The user of a builder and of its cache. Empty for the network of all builders. */
	public static final String BUILDER = "dockermod.builder";

	/**
	 * Marks a container that has asked for failover, and describes this copy of it, as
	 * JSON.
	 */
	public static final String FAILOVER = "dockermod.restart";

	/** The {@link ReschedulePolicy} with which a client asks for failover. */
	public static final String FAILOVER_POLICY = "dockermod.failover";

	/** The id that all copies of a container with {@link #FAILOVER} share. */
	public static final String LINEAGE = "dockermod.restart.id";

	/**
	 * Stands in an event or in the description of an image for labels that were too large
	 * to show. No object has it.
	 */
	public static final String OMITTED = "dockermod.omitted";

	private Labels() {
	}

}
