package com.deblox.dockermod.features.problems;

import java.time.Instant;
import java.util.Comparator;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.cluster.membership.CompactFields;
import com.deblox.dockermod.cluster.membership.HostNotice;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.core.holds.HoldRecord;
import com.deblox.dockermod.core.holds.HoldScope;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.core.index.ContainerEntry;
import com.deblox.dockermod.features.secrets.SecretStore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.hazelcast.nio.serialization.compact.CompactReader;
import com.hazelcast.nio.serialization.compact.CompactSerializer;
import com.hazelcast.nio.serialization.compact.CompactWriter;
import org.jspecify.annotations.Nullable;

/**
 * Something that is wrong with a container or a node.
 *
 * @param containerId the id of the container, or empty for a problem of the node
 * @param name the name of the container, or of the node
 * @param owner the owner of the container, or {@code null}
 * @param since when it started, in seconds since 1970
 * @param restarts how often the daemon has restarted the container
 * @param reason the cause, or empty if it is not known
 * @param output the output of a failed health check or update, or empty. It can hold
 * secrets that the cluster does not store
 */
public record Problem(Kind kind, NodeName node, String containerId, String name, @Nullable String owner, long since,
		int restarts, String reason, String output) {

	/** The most severe kind first, and then the newest problem. */
	static final Comparator<Problem> ORDER = Comparator.comparing(Problem::kind)
		.thenComparingLong((problem) -> -problem.since())
		.thenComparing(Problem::key);

	private static final int MAX_TEXT = 1000;

	static final Set<Kind> NOTICES = Set.of(Kind.NOT_SERVING, Kind.CLONED, Kind.ROLLED_BACK, Kind.CONTAINER_LOST,
			Kind.ADDRESS_CHANGED, Kind.ADDRESS_LOST, Kind.APART, Kind.STATE_UNSAVED, Kind.NAME_SERVER_DOWN,
			Kind.PATH_BROKEN, Kind.FIREWALL_RULES_LOST);

	static final Set<Kind> OF_DOMAINS = Set.of(Kind.INGRESS_FAILING, Kind.DOMAIN_UNREACHABLE, Kind.SITE_FAILING,
			Kind.CERTIFICATE_NEEDED);

	private static final Set<Kind> OF_PROJECTS = Set.of(Kind.CHANGE_UNFINISHED, Kind.DEPLOY_FAILED, Kind.BACKUP_FAILED,
			Kind.BACKUP_OVERDUE, Kind.NOT_SPREAD, Kind.JOB_FAILED, Kind.RESTORE_FAILED, Kind.DATA_LOST,
			Kind.SERVICE_LOST, Kind.DATA_SET_ASIDE, Kind.DUPLICATE_REPLICA, Kind.BACKUP_AT_RISK, Kind.PROJECT_SPLIT,
			Kind.SHARED_FOLDER, Kind.GIT_FAILED, Kind.UNSAFE_PROJECT, Kind.REPLICAS_MISSING);

	static Problem of(Kind kind, NodeName node, Instant since, String reason) {
		return new Problem(kind, node, "", node.value(), null, since.getEpochSecond(), 0, reason, "");
	}

	public static Problem ofLoss(Node node, String reason) {
		return of(node.leaving() ? Kind.NODE_STOPPED : Kind.NODE_LOST, node.name(), node.since(), reason);
	}

	/** Two hosts can have one name, so the address tells which one does not serve. */
	static Problem of(HostNotice notice) {
		Kind kind = Kind.valueOf(notice.kind().name());
		return new Problem(kind, notice.node(), "",
				notice.node() + ((kind == Kind.NOT_SERVING) ? " at " + notice.address() : ""), null,
				notice.since().getEpochSecond(), 0, shortened(notice.what() + ": " + notice.fix(), MAX_TEXT), "");
	}

	/** A change of the things of several owners is a problem of the administrators. */
	static Problem of(HoldRecord hold) {
		ProjectChange change = hold.change();
		HoldScope first = change.scopes().stream().findFirst().orElse(HoldScope.project("", "A project", ""));
		boolean hasOwner = !first.owner().isEmpty()
				&& change.scopes().stream().allMatch((scope) -> scope.owner().equals(first.owner()));
		return new Problem(Kind.CHANGE_UNFINISHED, new NodeName(hold.node()), "", first.name() + " on " + hold.node(),
				hasOwner ? first.owner() : null, TimeUnit.MILLISECONDS.toSeconds(hold.since()), 0,
				shortened("the node keeps trying to end the " + change.kind().noun() + " by " + change.by() + ": "
						+ hold.trouble(), MAX_TEXT),
				"");
	}

	/**
	 * Describes a problem of a project, a volume or a site.
	 * @param name its name, which may go on with {@code on NODE}
	 * @param owner empty for the administrators
	 */
	public static Problem of(Kind kind, NodeName node, String name, String owner, Instant since, String reason,
			String output) {
		return new Problem(kind, node, "", name, ProjectName.labelOf(owner), since.getEpochSecond(), 0,
				shortened(reason, MAX_TEXT), shortened(output, MAX_TEXT));
	}

	public static Problem of(Kind kind, ContainerEntry container, long since, int restarts, String reason,
			String output) {
		return new Problem(kind, container.node(), container.id(), shortened(container.name(), MAX_TEXT),
				container.owner(), since, restarts, shortened(reason, MAX_TEXT), shortened(output, MAX_TEXT));
	}

	/** Leaves out the middle, because the end of an error names its cause. */
	static String shortened(String text, int most) {
		int[] points = text.strip().codePoints().toArray();
		int half = most / 2;
		return (points.length <= most) ? text.strip()
				: new String(points, 0, half) + "…" + new String(points, points.length - half, half);
	}

	/**
	 * Names the container, node or disk. Each has at most one problem, beside a failed
	 * update, old addresses, and the notices of a host.
	 */
	String key() {
		if (this.kind == Kind.SITE_FAILING) {
			// all ingress hosts see the same failure
			return "site/" + this.owner + "/" + this.name;
		}
		return this.node + "/" + switch (this.kind) {
			case DISK_FULL -> "disk";
			case CHANGE_UNFINISHED -> "change/" + this.owner + "/" + this.name;
			case DEPLOY_FAILED -> "deploy/" + this.owner + "/" + this.name;
			case BACKUP_FAILED, BACKUP_OVERDUE -> "backup/" + this.owner + "/" + this.name;
			case BACKUP_AT_RISK -> "repository/" + this.owner + "/" + this.name;
			case JOB_FAILED -> "job/" + this.owner + "/" + this.name;
			case NOT_SPREAD -> "spread/" + this.owner + "/" + this.name;
			case SHARED_FOLDER -> "folder/" + this.owner + "/" + this.name;
			case RESTORE_FAILED -> "restore/" + this.owner + "/" + this.name;
			case DATA_LOST, SERVICE_LOST, PROJECT_SPLIT, DATA_SET_ASIDE, DUPLICATE_REPLICA, REPLACED_HOST,
					BACKUP_HOST_LOST, GIT_FAILED, UNSAFE_PROJECT, REPLICAS_MISSING ->
				this.kind.label() + "/" + this.owner + "/" + this.name;
			case TOKEN_EXPIRING -> "token/" + this.name;
			case UPDATE_FAILED -> "update/" + this.containerId;
			case STALE_PROXY -> "proxy/" + this.containerId;
			default -> (NOTICES.contains(this.kind) || OF_DOMAINS.contains(this.kind))
					? this.kind.label() + "/" + this.name : this.containerId;
		};
	}

	/** Hides the stored secrets in the texts that can quote a container or a daemon. */
	Problem concealed(SecretStore secrets) {
		UnaryOperator<String> concealer = secrets.concealer(ProjectName.ownerOfLabel(this.owner));
		boolean mayQuote = this.kind == Kind.STALE_PROXY || mayQuoteDaemon();
		return new Problem(this.kind, this.node, this.containerId, this.name, this.owner, this.since, this.restarts,
				mayQuote ? concealer.apply(this.reason) : this.reason, concealer.apply(this.output));
	}

	boolean isOfContainer() {
		return !this.containerId.isEmpty();
	}

	/** Whether each client may know of it, whoever its owner is. */
	boolean isPublic() {
		return !isOfContainer() && !OF_PROJECTS.contains(this.kind) && !OF_DOMAINS.contains(this.kind)
				&& this.kind != Kind.TOKEN_EXPIRING;
	}

	String statement() {
		return this.name + (isOfContainer() ? " on " + this.node : "") + " " + this.kind.words;
	}

	String summary() {
		return statement() + ((this.restarts == 0) ? ""
				: " (" + this.restarts + ((this.restarts == 1) ? " restart)" : " restarts)"));
	}

	/** A restart loop can keep the reason of the failed start before it. */
	private boolean mayQuoteDaemon() {
		return this.kind == Kind.CHANGE_UNFINISHED || (isOfContainer() && this.kind != Kind.UNHEALTHY
				&& this.kind != Kind.UPDATE_FAILED && this.kind != Kind.STALE_PROXY && this.kind != Kind.OUT_OF_MEMORY
				&& !ProblemClassifier.isExit(this.reason));
	}

	/**
	 * After its first sentence, the reason for a full disk names the things of all
	 * owners.
	 */
	private String reasonFor(Caller caller) {
		return (this.kind == Kind.DISK_FULL && !caller.isAdmin()) ? this.reason.split("\\. ", 2)[0] : this.reason;
	}

	Shown shownTo(Caller caller) {
		boolean namesAllOwners = NOTICES.contains(this.kind) || this.kind == Kind.NODE_LOST
				|| this.kind == Kind.NODE_STOPPED;
		boolean hasReason = !this.reason.isEmpty() && (!namesAllOwners || caller.sees(null));
		String shownReason = (mayQuoteDaemon() && !caller.owns(this.owner)) ? Caller.HIDDEN_ERROR : reasonFor(caller);
		return new Shown(this.kind.label(), this.node.value(), Instant.ofEpochSecond(this.since).toString(), summary(),
				isOfContainer() ? this.containerId : null, isOfContainer() ? this.name : null, this.owner,
				(this.restarts > 0) ? this.restarts : null, hasReason ? shownReason : null,
				(!this.output.isEmpty() && caller.owns(this.owner)) ? this.output : null, project(), site());
	}

	/** Returns the address of its site, or {@code null}. */
	public @Nullable String site() {
		return (OF_DOMAINS.contains(this.kind) && this.kind != Kind.INGRESS_FAILING) ? this.name : null;
	}

	/**
	 * The format between nodes has only the name. That of a project can end with its
	 * host, and a volume's begins with its kind.
	 */
	@Nullable String project() {
		return (OF_PROJECTS.contains(this.kind) && this.kind != Kind.CHANGE_UNFINISHED
				&& this.name.matches("\\S+( on \\S+)?")) ? this.name.split(" ", 2)[0] : null;
	}

	/** What one client sees of a problem. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Shown(String kind, String dockerInstance, String since, String summary, @Nullable String containerId,
			@Nullable String name, @Nullable String owner, @Nullable Integer restarts, @Nullable String reason,
			@Nullable String output, @Nullable String project, @Nullable String site) {
	}

	/** The kinds of problems, the most severe first. */
	public enum Kind {

		NODE_LOST("is lost"), NODE_STOPPED("has stopped"), DUPLICATE_REPLICA("runs a replica twice"),

		DATA_LOST("has lost data with a host"), SERVICE_LOST("has lost a service with a host"),
		PROJECT_SPLIT("has two homes"),

		NOT_SERVING("does not serve"), ADDRESS_LOST("has lost its address"), APART("has not rejoined the cluster"),
		ENGINE_DOWN("has no Docker engine that answers"), INDEX_STALE("cannot list its containers"),
		PATH_BROKEN("has no working path to another host"), FIREWALL_RULES_LOST("has lost Docker's firewall rules"),
		NAME_SERVER_DOWN("has no name server for its spread networks"), STATE_UNSAVED("cannot write its state"),
		DISK_FULL("has a nearly full disk"), ROLLED_BACK("is back in an earlier state"),
		CONTAINER_LOST("has lost containers"), CLONED("is a clone"), ADDRESS_CHANGED("has another address"),
		CHANGE_UNFINISHED("has a change that cannot end"), INGRESS_FAILING("fails as an ingress host"),
		REPLICAS_MISSING("lacks replicas of its last deploy"), DOMAIN_UNREACHABLE("misses requests"),
		SITE_FAILING("fails its visitors"), STALE_PROXY("sends requests to old addresses"),
		CERTIFICATE_NEEDED("needs a certificate"), RESTART_LOOP("restarts again and again"),
		OUT_OF_MEMORY("runs out of memory again and again"), UNHEALTHY("is unhealthy"), START_FAILED("could not start"),
		FAILED("has failed"), UPDATE_FAILED("could not get its newer image"), DEPLOY_FAILED("has a failed deploy"),
		GIT_FAILED("does not get the commits of its branch"), BACKUP_FAILED("has a failed backup"),
		BACKUP_OVERDUE("has no recent backup"), RESTORE_FAILED("has a backup that could not be restored"),
		DATA_SET_ASIDE("has its former data on a host that has returned"),
		REPLACED_HOST("was replaced, and still writes to the repository of the backups"),

		UNSAFE_PROJECT("runs with a danger that nobody has accepted"),

		SHARED_FOLDER("shares a folder with another project"), JOB_FAILED("has a scheduled job that has not succeeded"),
		BACKUP_HOST_LOST("is the only server that still makes backups"),
		BACKUP_AT_RISK("would lose its backups with its host"), NOT_SPREAD("has all replicas of a service on one host"),

		TOKEN_EXPIRING("is a token that ends soon");

		private final String words;

		Kind(String words) {
			this.words = words;
		}

		/** Whether a service is down, or data is in danger, as long as it lasts. */
		boolean isSerious() {
			return compareTo(FAILED) <= 0 || this == BACKUP_FAILED || this == BACKUP_OVERDUE || this == RESTORE_FAILED;
		}

		String label() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

		/** A newer node can know more kinds. */
		static Kind of(String label) {
			return Stream.of(values()).filter((kind) -> kind.label().equals(label)).findFirst().orElse(FAILED);
		}

	}

	/** The format between nodes: other versions read these names. */
	static final class Serializer implements CompactSerializer<Problem> {

		@Override
		public Problem read(CompactReader reader) {
			return new Problem(Kind.of(CompactFields.text(reader, "kind")),
					new NodeName(CompactFields.text(reader, "node")), CompactFields.text(reader, "containerId"),
					CompactFields.text(reader, "name"), reader.readString("owner"), reader.readInt64("since"),
					reader.readInt32("restarts"), CompactFields.text(reader, "reason"),
					CompactFields.text(reader, "output"));
		}

		@Override
		public void write(CompactWriter writer, Problem problem) {
			writer.writeString("kind", problem.kind().label());
			writer.writeString("node", problem.node().value());
			writer.writeString("containerId", problem.containerId());
			writer.writeString("name", problem.name());
			writer.writeString("owner", problem.owner());
			writer.writeInt64("since", problem.since());
			writer.writeInt32("restarts", problem.restarts());
			writer.writeString("reason", problem.reason());
			writer.writeString("output", problem.output());
		}

		@Override
		public String getTypeName() {
			return "dockermod.problem";
		}

		@Override
		public Class<Problem> getCompactClass() {
			return Problem.class;
		}

	}

}
