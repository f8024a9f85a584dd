package com.deblox.dockermod.features.deploys.plan;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.ContainerView;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.compose.ComposeModel;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A reason why the new replica of a service does not start while the old one runs.
 *
 * @param reason a clause about the service
 * @param remedy what would avoid it, or an empty string
 */
public record Obstacle(String reason, String remedy) {

	private static final String OVERRIDE = ", or set deploy.update_config.order to start-first if two at once do no harm";

	private static final Obstacle UNCHECKED = new Obstacle("it has no health check", "add one");

	/**
	 * Finds the first obstacle of a service.
	 * @param image its new image, which can be missing before the pull
	 * @param replicas its listed containers
	 * @param shares whether it shares a namespace or all volumes with another service
	 */
	public static Optional<Obstacle> find(ComposeService service, ImageDetails image, List<ContainerSummary> replicas,
			boolean shares) {
		return shares ? ofSharing() : find(service, image, replicas);
	}

	private static Optional<Obstacle> find(ComposeService service, ImageDetails image,
			List<ContainerSummary> replicas) {
		Optional<Obstacle> found = findFinal(service);
		DeployStep.Order order = UpdateConfig.of(service.json()).order();
		if (found.isPresent() || order == DeployStep.Order.START_FIRST) {
			return found;
		}
		return (order == DeployStep.Order.STOP_FIRST) ? of("its update_config asks for stop-first", "remove that line")
				: findData(service, image, replicas).or(() -> findOther(service, image, replicas));
	}

	/** Finds the first obstacle of a service that has no containers yet. */
	public static Optional<Obstacle> findOfNew(ComposeService service, ImageDetails image) {
		return find(service, image, List.of());
	}

	private static Optional<Obstacle> ofSharing() {
		return of("it shares a namespace or its volumes with another service", "connect them through a network");
	}

	/**
	 * Finds an obstacle that {@code update_config} cannot override, because Docker could
	 * not run both replicas.
	 */
	private static Optional<Obstacle> findFinal(ComposeService service) {
		if (Stream.of("network_mode", "pid", "ipc")
			.anyMatch((key) -> service.json().path(key).asString("").startsWith("container:"))) {
			return ofSharing();
		}
		if (service.json()
			.path("networks")
			.valueStream()
			.anyMatch((one) -> one.has("ipv4_address") || one.has("ipv6_address"))) {
			return of("it has a fixed address", "let clients use its name");
		}
		return service.publishedPorts()
			.filter((port) -> port.matches("[1-9][\\d-]*"))
			.findFirst()
			.map((port) -> new Obstacle("it publishes the port " + port, "publish it on a proxy instead"));
	}

	private static Optional<Obstacle> findData(ComposeService service, ImageDetails image,
			List<ContainerSummary> replicas) {
		Map<String, Boolean> isWritten = new TreeMap<>();
		image.volumePaths().forEach((path) -> isWritten.put(UnixPaths.clean(path), true));
		service.tmpfsPaths().forEach((path) -> isWritten.put(path, false));
		service.mounts()
			.forEach((mount) -> isWritten.put(mount.destination(),
					(mount.isVolume() || mount.isBind()) && !mount.isReadOnly()));
		isWritten.values().removeIf((written) -> !written);
		if (isWritten.isEmpty()) {
			return Optional.empty();
		}
		boolean isOfImage = image.volumePaths().stream().map(UnixPaths::clean).anyMatch(isWritten::containsKey);
		return of("it writes to " + String.join(" and ", isWritten.keySet()),
				remedyForData(service, isOfImage, findOther(service, image, replicas).orElse(null)));
	}

	/**
	 * Only the user knows what a volume holds, so the remedy names its condition. A known
	 * database gets none.
	 * @param other a further obstacle, which start-first would override, too
	 */
	private static String remedyForData(ComposeService service, boolean isOfImage, @Nullable Obstacle other) {
		if (!List.of("", Labels.BACKUP_LIVE).contains(service.label(Labels.BACKUP).strip())
				|| service.labels().containsKey(Labels.DUMP)) {
			return "";
		}
		if (!service.label(Labels.DOMAIN).isBlank() && (other == null || other.equals(UNCHECKED))) {
			return ((other != null) ? "add a health check and " : "")
					+ "set deploy.update_config.order to start-first if it keeps only files such as uploads there, "
					+ "and no database such as SQLite, which two replicas at once can ruin";
		}
		return isOfImage ? "" : "add :ro if it only reads there" + OVERRIDE + " (they ruin the files of a database)";
	}

	private static Optional<Obstacle> findOther(ComposeService service, ImageDetails image,
			List<ContainerSummary> replicas) {
		for (String key : List.of("container_name", "mac_address", "devices")) {
			if (service.has(key)
					|| service.json().path("networks").valueStream().anyMatch((network) -> network.has(key))) {
				return of("it has " + key, "remove that" + OVERRIDE);
			}
		}
		if (service.networkMode().equals("host")) {
			return of("it uses the network of its host", "give it a network of its own" + OVERRIDE);
		}
		if (policyOf(service) == ReschedulePolicy.EXCLUSIVE) {
			return of("its failover policy never runs two copies", "use on-node-failure-or-split" + OVERRIDE);
		}
		return hasHealthCheck(service, image, replicas) ? Optional.empty() : Optional.of(UNCHECKED);
	}

	/** Returns the failover policy that a service asks for. */
	public static @Nullable ReschedulePolicy policyOf(ComposeService service) {
		ObjectNode spec = JsonNodeFactory.instance.objectNode().set("Labels", service.json().path("labels"));
		service.json().path("environment").forEachEntry((name, value) -> spec.withArrayProperty("Env").add(name));
		return ReschedulePolicy.askedIn(spec);
	}

	private static boolean hasHealthCheck(ComposeService service, ImageDetails image, List<ContainerSummary> replicas) {
		JsonNode check = service.json().path("healthcheck");
		if (check.path("disable").asBoolean(false)) {
			return false;
		}
		if (!check.has("test") && image.isMissing()) {
			return replicas.stream().anyMatch((row) -> row.statusText().contains("health"));
		}
		JsonNode test = check.has("test") ? check.path("test") : image.config().path("Healthcheck").path("Test");
		return !test.path(0).asString("NONE").equals("NONE");
	}

	/**
	 * Finds a port or a writable volume that a service gives up, and another one gets.
	 */
	public static Optional<Obstacle> findHandover(ComposeModel model, String service,
			List<? extends ContainerView> replicas) {
		Set<String> held = new TreeSet<>();
		for (ContainerView replica : replicas) {
			replica.mounts()
				.filter((mount) -> mount.isVolume() && mount.isWritable())
				.forEach((mount) -> held.add("volume " + mount.name()));
			new ContainerSummary(replica.json()).ports().forEach((port) -> held.add("port " + port.publicPort()));
			replica.settings()
				.portBindings()
				.findValuesAsString("HostPort")
				.forEach((port) -> held.add("port " + port));
		}
		held.removeAll(needs(model, service));
		return model.services()
			.keySet()
			.stream()
			.flatMap((other) -> needs(model, other).stream()
				.filter(held::contains)
				.map((thing) -> new Obstacle(other + " gets its " + thing, "give the two different ones")))
			.findFirst();
	}

	private static List<String> needs(ComposeModel model, String name) {
		ComposeService service = model.service(name);
		return Stream
			.concat(service.publishedPorts().map("port "::concat),
					service.mounts().map((mount) -> "volume " + model.volume(mount.source()).name()))
			.toList();
	}

	private static Optional<Obstacle> of(String reason, String remedy) {
		return Optional.of(new Obstacle(reason, remedy));
	}

	/**
	 * Explains the obstacle.
	 * @param isDown whether all replicas stop at once
	 */
	String describe(boolean isDown) {
		return isDown ? describeDowntime() : explain("Its old replicas stop first");
	}

	String describeDowntime() {
		return explain("It has downtime");
	}

	private String explain(String effect) {
		return effect + ", because " + this.reason
				+ (this.remedy.isEmpty() ? "." : ". To avoid that, " + this.remedy + ".");
	}

}
