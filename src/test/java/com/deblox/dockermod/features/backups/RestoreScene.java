package com.deblox.dockermod.features.backups;

import java.io.InputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.cluster.membership.Node;
import com.deblox.dockermod.cluster.membership.NodeFixtures;
import com.deblox.dockermod.cluster.membership.NodeState;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.core.placement.PlacementProperties;
import com.deblox.dockermod.features.backups.images.BackupImages;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.restore.RestoreReceiver;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.compose.FileHosts;
import com.deblox.dockermod.features.deploys.ProjectCatalog;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.deploys.extensions.DeployData;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.DiskSurvey;
import com.deblox.dockermod.features.helpers.HelperCommand;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.MovedFolder;
import com.deblox.dockermod.features.helpers.ToolContainers;
import com.deblox.dockermod.features.projectfiles.Findings;
import com.deblox.dockermod.features.projectfiles.ProjectFiles;
import com.deblox.dockermod.features.projectfiles.ProjectLayout;
import org.jspecify.annotations.Nullable;
import org.mockito.MockedStatic;
import org.mockito.invocation.InvocationOnMock;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockStatic;
import static org.mockito.Mockito.when;

/**
 * The hosts a and b for a row of {@code restore-plans.txt}. The host a gets the restore.
 */
final class RestoreScene {

	private static final NodeName A = new NodeName("a");

	private static final NodeName B = new NodeName("b");

	final BackupBeans beans;

	private final List<String> words;

	private final ShopArchive archive;

	private final List<String> lines = new ArrayList<>();

	RestoreScene(String row) {
		this.words = List.of(row.split("[ |]+", -1));
		this.archive = new ShopArchive(this.words);
		Nodes nodes = mock(Nodes.class, this::answerAsNodes);
		this.beans = new BackupBeans(A, nodes, mock(BackupImages.class),
				mock(DataHosts.class, (call) -> switch (call.getMethod().getName()) {
					case "nodes" -> nodes;
					case "self" -> host(A);
					default -> host(call.getArgument(0));
				}), mock(ProjectStarts.class, this::answerAsDeploy),
				mock(ToolContainers.class, (call) -> call.<Function<String, ?>>getArgument(0).apply("work")),
				mock(ServicePlacement.class, (call) -> hostsFor(call.getArgument(0), call.getArgument(1))),
				mock(PlacementProperties.class, (call) -> has("shared")),
				mock(FileHosts.class, (call) -> has("overlay")), mock(ResourceIndex.class, (call) -> new TreeSet<>(
						Stream.of(A, B).filter((node) -> has(node, call.getArgument(1))).toList())));
		when(this.beans.get(ProjectCatalog.class).containersOf(any())).thenReturn(containers());
		when(this.beans.get(ProjectFiles.class).layout(any(), any()))
			.thenReturn(new ProjectLayout("/srv/try", List.of(), List.of()));
	}

	/** Returns what the restore would write and report, or its refusal. */
	List<String> restore() {
		boolean starts = has("--start") || has("--replace") || has("--as=try");
		RestoreOptions options = new RestoreOptions(has("--folders"), values("--leave="), starts,
				has("--as=try") ? "try" : null, values("--skip="), has("--replace"), values("--service="), Map.of(),
				!starts || has("--dry-run"), null);
		try (MockedStatic<HelperContainer> _ = mockStatic(HelperContainer.class,
				(call) -> call.getMethod().getName().equals("start") ? mock(HelperContainer.class, this::answerAsHelper)
						: false);
				MockedStatic<DiskSurvey> _ = mockStatic(DiskSurvey.class, this::survey)) {
			JsonNode report = this.beans.get(RestoreReceiver.class)
				.run(InputStream.nullInputStream(), options, false, (line) -> {
				}, RequestContext.ofNode());
			if (options.dryRun()) {
				report.path("hosts").forEach((host) -> describe(host.path("dockerInstance").asString(), host));
			}
			report.path("loaded").forEach((name) -> this.lines.add("loads the dump of " + name.asString()));
			String kind = report.path("complete").asBoolean() ? "warns: " : "incomplete: ";
			report.path("warnings").forEach((text) -> this.lines.add(kind + text.asString()));
		}
		catch (EngineException ex) {
			this.lines.add("refuses: " + ex.getMessage());
		}
		return this.lines.stream()
			.map((line) -> line.replace('\n', ' '))
			.map((line) -> line.replaceAll("(\\d)\\1{63}", "#$1").replaceAll("\\p{XDigit}{64}", "#new"))
			.toList();
	}

	private void describe(String node, JsonNode part) {
		this.lines.add(node + " gets"
				+ Stream.of("volumes", "folders", "replaced", "left")
					.filter((field) -> !part.path(field).isEmpty())
					.map((field) -> " " + field + " " + part.path(field).toString().replace("\"", ""))
					.collect(Collectors.joining(";")));
	}

	private boolean has(String word) {
		return this.words.contains(word);
	}

	private boolean has(NodeName node, String source) {
		return values(node + ":").stream()
			.anyMatch((own) -> (own + "/").startsWith(source.replaceAll("(\\d)\\1{63}", "#$1") + "/"));
	}

	private List<String> values(String prefix) {
		return this.words.stream()
			.filter((word) -> word.startsWith(prefix))
			.map((word) -> word.substring(prefix.length()))
			.toList();
	}

	private boolean isLost(NodeName node) {
		return has(node + "-lost");
	}

	private void checkUp(NodeName node) {
		if (isLost(node)) {
			throw new EngineException(ErrorCode.NODE_LOST, node, node + " is lost");
		}
	}

	private List<NodeName> hostsFor(JsonNode service, NodeName preferred) {
		List<String> rule = values(service.path("image").asString("") + "@");
		return Stream.of(preferred, A, B)
			.filter((node) -> !isLost(node) && (rule.isEmpty() || rule.contains(node.value())))
			.limit(1)
			.toList();
	}

	private Object answerAsNodes(InvocationOnMock call) {
		return switch (call.getMethod().getName()) {
			case "self" -> A;
			case "up" -> Stream.of(A, B).filter((node) -> !isLost(node)).toList();
			case "isLost" -> isLost(call.getArgument(0));
			case "allKnown" -> List.of(node(A), node(B));
			default -> node(call.getArgument(0));
		};
	}

	private Node node(NodeName name) {
		return NodeFixtures.node(name, isLost(name) ? NodeState.LOST : NodeState.UP, Instant.EPOCH, true, false, "",
				Map.of(), null);
	}

	private List<ContainerSummary> containers() {
		return !has("running") ? List.of()
				: List.of(container("web", "a", "2".repeat(64)), container("db", has("db@b") ? "b" : "a", "shop_log"));
	}

	private static ContainerSummary container(String service, String node, String volume) {
		ObjectNode row = ShopArchive.json("""
				{'Id': '%s', 'Names': ['/%1$s'], 'State': 'running', 'dockermod.node': '%s',
				'Mounts': [{'Type': 'volume', 'Name': '%s', 'Destination': '/own'}]}""".formatted(service, node,
				volume));
		row.putObject("Labels").put(Labels.SERVICE, service).put(Labels.NUMBER, "1");
		return new ContainerSummary(row);
	}

	private DataHost host(NodeName node) {
		return new DataHost(node,
				new EngineClient((request) -> answerAsDaemon(node, request), RequestContext.ofNode(), (time) -> {
				}), () -> {
				});
	}

	private EngineResponse answerAsDaemon(NodeName node, EngineRequest request) {
		checkUp(node);
		assertThat(request.isRead()).as("%s only reads", request.path()).isTrue();
		List<String> path = request.path().segments();
		if (path.getFirst().equals("volumes")) {
			return (has(node, path.get(1)) || path.get(1).equals("unpacked"))
					? EngineResponse.json(node,
							Map.of("Name", path.get(1), "Driver", "local", "Labels",
									Map.of(Labels.PROJECT, has("foreign") ? "other" : "shop")))
					: EngineResponse.error(node, 404, "No such volume");
		}
		if (path.equals(List.of("containers", "json"))) {
			return EngineResponse.json(node,
					Stream
						.concat(containers().stream(),
								has("stranger") ? Stream.of(container("stranger", "a", "shop_files")) : Stream.empty())
						.map(ContainerSummary::json)
						.toList());
		}
		return EngineResponse.json(node,
				!path.getFirst().equals("info") ? container("helper", "a", "unpacked").json()
						: Map.of("DockerRootDir", "/docker/1000.1000", "SecurityOptions",
								has(node + "-remaps") ? List.of("name=userns") : List.of()));
	}

	private DiskSurvey survey(InvocationOnMock call) {
		NodeName node = call.<DataHost>getArgument(0).name();
		checkUp(node);
		return new DiskSurvey(0, call.<DiskSurvey.Question>getArgument(call.getArguments().length - 1)
			.sources()
			.stream()
			.filter((path) -> has(node, path))
			.collect(Collectors.toMap(Function.identity(),
					(path) -> new DiskSurvey.Entry(typeOf(path), "", !has(node + ":" + path + "/"), 0, 0, null))));
	}

	private static String typeOf(String path) {
		return path.endsWith(".yaml") ? "f" : "d";
	}

	private @Nullable Object answerAsHelper(InvocationOnMock call) {
		return switch (call.getMethod().getName()) {
			case "host" -> host(A);
			case "name" -> "helper";
			case "feed" -> this.archive.manifest.toString();
			case "open" -> mock(HelperCommand.class, (text) -> print(call.getArgument(1), call.getArgument(0)));
			default -> null;
		};
	}

	private String print(String command, List<String> trees) {
		return switch (command) {
			case "types" -> trees.stream().map(RestoreScene::typeOf).collect(Collectors.joining("\n"));
			case "absent" -> trees.stream()
				.filter((tree) -> values("lacks:").contains(MovedFolder.pathOfTree(tree)))
				.map((tree) -> tree + "\0")
				.collect(Collectors.joining());
			case "lacking" -> has("differs") ? String.join(" ", trees) : "";
			case "regroup" -> "";
			default -> throw new AssertionError("A plan must not run " + command);
		};
	}

	private Object answerAsDeploy(InvocationOnMock call) {
		if (call.getMethod().getName().equals("parse")) {
			return this.archive.model.deepCopy();
		}
		if (call.getMethod().getName().equals("preview")) {
			if (has("objection")) {
				throw DataHost.refusal("Nothing was restored. The deploy objects");
			}
			Map<String, String> actions = new TreeMap<>();
			this.archive.model.path("services").propertyNames().forEach((name) -> actions.put(name, "create"));
			return new ProjectStarts.Preview(new ComposeModel("shop", "/srv/shop", this.archive.model), containers(),
					actions, new Findings());
		}
		DeployData data = call.getArgument(3);
		data.journal(false).path("parts").forEach((part) -> describe(part.path("node").asString(), part));
		data.skipped().forEach((service) -> this.lines.add(service + " stays stopped"));
		if (!values("fails:").isEmpty()) {
			data.noteFailed(values("fails:"));
			return new ProjectStarts.Outcome(false, "It has failed.", List.of());
		}
		List<ContainerSummary> started = new ArrayList<>();
		data.anonymousVolumes().forEach((replica, volumes) -> {
			this.lines.add(replica + " mounts " + volumes);
			volumes.values().forEach((volume) -> started.add(container(replica, "a", volume)));
		});
		when(this.beans.get(ProjectCatalog.class).containersOf(any())).thenReturn(started);
		return new ProjectStarts.Outcome(true, null, List.of());
	}

}
