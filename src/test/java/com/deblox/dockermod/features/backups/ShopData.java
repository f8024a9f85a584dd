package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.routing.FakeCluster;
import com.deblox.dockermod.features.backups.journal.DataSwap;
import com.deblox.dockermod.features.backups.journal.HostSwap;
import com.deblox.dockermod.features.backups.plan.HostPart;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;

import static org.mockito.Mockito.mock;

/**
 * The data of a project on two hosts, which the real {@link HostSwap} replaces. The
 * service {@code db} has a volume on {@code a}, and {@code web} a volume and a folder on
 * {@code b}.
 */
public final class ShopData {

	public static final String DATABASE = "shop_db";

	public static final String MEDIA = "shop_media";

	public static final String UPLOADS = "/srv/uploads";

	public static final List<String> SOURCES = List.of(DATABASE, MEDIA, UPLOADS);

	/** The folder of the project on {@code a}, whose files a restore replaces, too. */
	public static final String FOLDER = "/srv/shop/";

	private static final List<String> FILES = List.of(FOLDER + "compose.yaml", FOLDER + "site.conf");

	private static final NodeName HOME = new NodeName("a");

	private static final NodeName OTHER = new NodeName("b");

	private static final String ARCHIVE = "x000000000000";

	private final FakeSwapDaemon home;

	private final FakeSwapDaemon other;

	private final DataHosts hosts;

	private final Runnable step;

	/**
	 * Creates two empty hosts.
	 * @param containers those of the project
	 * @param passes whether a host accepts a request
	 * @param step throws if a command dies
	 */
	public ShopData(Map<String, String> folder, Supplier<List<ContainerDetails>> containers,
			BiPredicate<NodeName, EngineRequest> passes, Runnable step) {
		this.home = new FakeSwapDaemon(HOME, folder, step);
		this.other = new FakeSwapDaemon(OTHER, Map.of(), step);
		this.step = step;
		Nodes nodes = mock(Nodes.class,
				(call) -> FakeCluster.node(call.<NodeName>getArgument(0).value(), NodeState.UP));
		this.hosts = new DataHosts(nodes, (name) -> (request) -> {
			show(containers.get());
			return passes.test(name, request) ? (name.equals(HOME) ? this.home : this.other).execute(request)
					: EngineResponse.error(name, 500, "not now");
		});
	}

	/** Lets the daemons see who uses their volumes. */
	private synchronized void show(List<ContainerDetails> containers) {
		both().forEach((host) -> host.daemon.containers.keySet().removeIf(DockerFormat::isId));
		for (ContainerDetails one : containers) {
			String volume = sourcesOf(one).getFirst();
			FakeDataDaemon.setRunning(hostOf(volume).daemon.run(one.id(), volume, Map.of()), one.isRunning());
		}
	}

	public static List<String> sourcesOf(ContainerDetails container) {
		return container.label(Labels.SERVICE).equals("db") ? List.of(DATABASE) : List.of(MEDIA, UPLOADS);
	}

	/** Returns what a volume or the folder has in a version of the project. */
	public static String contentOf(String source, String version) {
		return source + " of " + version;
	}

	public String read(String source) {
		return hostOf(source).disk.getOrDefault(FakeSwapDaemon.pathOf(source), "");
	}

	public void write(String source, String content) {
		if (!source.equals(UPLOADS)) {
			hostOf(source).daemon.addVolume(source, JsonNodeFactory.instance.objectNode());
		}
		hostOf(source).disk.put(FakeSwapDaemon.pathOf(source), content);
	}

	/** Returns the content of all folders and volumes. */
	public List<String> contents() {
		return both().flatMap((host) -> host.disk.values().stream()).toList();
	}

	public List<String> volumes() {
		return both().flatMap((host) -> host.daemon.volumes.keySet().stream()).toList();
	}

	public List<String> helpers() {
		return both().flatMap((host) -> host.daemon.containers.keySet().stream())
			.filter(Provenance::isReserved)
			.toList();
	}

	public DeployData.Settlement settlement() {
		return new DataSwap.Settlement(this.hosts);
	}

	/**
	 * Unpacks an archive on the home.
	 * @param archive the content of each source and file
	 * @param hasDump whether the database is in a dump
	 * @param removeDatabase removes its container, or is {@code null} if a failed dump
	 * takes all data back
	 */
	public Restore unpack(UnaryOperator<String> archive, boolean hasDump, @Nullable Runnable removeDatabase) {
		HelperContainer unpacked = HelperContainer.start(this.hosts.open(HOME, RequestContext.ofNode()), ARCHIVE,
				"restore", List.of(HelperContainer.Mount.writableRoot("")));
		this.home.disk.put(FakeSwapDaemon.pathOf(unpacked.name()) + "/manifest.json", "{}");
		Stream.concat(SOURCES.stream(), FILES.stream())
			.forEach((source) -> this.home.disk.put(inside(unpacked.name(), source),
					(hasDump && source.equals(DATABASE)) ? "" : archive.apply(source)));
		return new Restore(unpacked, hasDump ? archive.apply(DATABASE) : null, removeDatabase);
	}

	private static String inside(String volume, String source) {
		return FakeSwapDaemon.pathOf(volume) + (source.startsWith("/") ? "/folders" : "/volumes/") + source;
	}

	private FakeSwapDaemon hostOf(String source) {
		return (source.equals(DATABASE) || FILES.contains(source)) ? this.home : this.other;
	}

	private Stream<FakeSwapDaemon> both() {
		return Stream.of(this.home, this.other);
	}

	/** One restore, which replaces all data that the hosts have. */
	public final class Restore implements DeployData {

		public final List<String> skipped = new CopyOnWriteArrayList<>();

		public final List<String> failed = new CopyOnWriteArrayList<>();

		private final HelperContainer unpacked;

		private final DataSwap swap;

		private final List<HostSwap> parts;

		private final @Nullable Runnable removeDatabase;

		private final @Nullable String dump;

		private List<VolumeDetails> staged = List.of();

		private Restore(HelperContainer unpacked, @Nullable String dump, @Nullable Runnable removeDatabase) {
			this.unpacked = unpacked;
			this.dump = dump;
			this.removeDatabase = removeDatabase;
			RequestId request = RequestId.random();
			this.swap = new DataSwap(request.spanId(), request.value(), "shop", "", false,
					List.of(new HostPart("a", Map.of(DATABASE, DATABASE),
							FILES.stream().collect(Collectors.toMap(Function.identity(), UnixPaths::parent)),
							existing(FILES, DATABASE), List.of()),
							new HostPart("b", Map.of(MEDIA, MEDIA), Map.of(UPLOADS, UPLOADS),
									existing(List.of(UPLOADS), MEDIA), List.of())));
			this.parts = this.swap.on(ShopData.this.hosts);
		}

		private List<String> existing(List<String> paths, String volume) {
			return read(volume).isEmpty() ? List.of() : Stream.concat(paths.stream(), Stream.of(volume)).toList();
		}

		/**
		 * Returns what it has set aside of a source, where {@code --undo} looks for it.
		 */
		public String former(String source) {
			return hostOf(source).disk.getOrDefault(inside(this.parts.getFirst().former(), source), "");
		}

		/** Removes the archive, as the end of the request does. */
		public void removeArchive() {
			this.unpacked.close();
		}

		@Override
		public JsonNode journal(boolean isUsed) {
			return JsonMapper.shared().valueToTree(this.swap.withUse(isUsed));
		}

		@Override
		public Map<String, Map<String, String>> anonymousVolumes() {
			return Map.of();
		}

		@Override
		public void stage() {
			this.staged = this.parts.stream().map((part) -> part.stage(new UnpackedArchive(this.unpacked))).toList();
		}

		@Override
		public void write(Consumer<String> output) {
			Map<String, VolumeDetails> specs = Stream.of(DATABASE, MEDIA)
				.collect(Collectors.toMap(Function.identity(), (name) -> new VolumeDetails(
						JsonNodeFactory.instance.objectNode().put("Name", name).put("Driver", "local"))));
			for (int i = 0; i < this.parts.size(); i++) {
				this.parts.get(i).write(this.staged.get(i), specs, HOME, BackupManifest.empty());
			}
		}

		@Override
		public void checkHost(String service, NodeName host) {
		}

		@Override
		public List<String> skipped() {
			return this.skipped;
		}

		@Override
		public void noteFailed(List<String> services) {
			this.failed.addAll(services);
		}

		@Override
		public Set<String> loaders() {
			return (this.dump != null) ? Set.of("db") : Set.of();
		}

		@Override
		public boolean load(ContainerSummary container, NodeName host, Consumer<String> output) {
			String rows = Objects.requireNonNull(this.dump);
			ShopData.this.write(DATABASE, read(DATABASE) + rows.charAt(0));
			ShopData.this.step.run();
			ShopData.this.write(DATABASE, read(DATABASE) + rows.substring(1));
			return true;
		}

		@Override
		public boolean outlastsFailedDump() {
			return this.removeDatabase != null;
		}

		@Override
		public void removeUnloaded() {
			if (!read(DATABASE).equals(this.dump)) {
				Objects.requireNonNull(this.removeDatabase).run();
			}
		}

	}

}
