package com.deblox.dockermod;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import org.springframework.modulith.core.ApplicationModule;
import org.springframework.modulith.core.ApplicationModules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;

/**
 * The rules of the tree: its areas, their direction, and the names of its classes.
 */
@Slow
class ModularityTests {

	/** An area uses only itself and those before it. */
	private static final List<String> AREAS = List.of("base", "server", "cluster", "core", "features", "frontends",
			"cli", "app");

	/** To remove a feature, delete its folder and its lines in these classes. */
	private static final List<String> LISTS_OF_FEATURES = List.of("HostFilters", "ActionTable", "ActionsConfiguration",
			"ApiConfiguration", "DockerApiConfiguration", "WebUiConfiguration", "DoctorConfiguration", "Diagnosis");

	private static final String ROOT = DockerModApplication.class.getPackageName() + ".";

	private static final Path SOURCES = Path.of("src/main/java", ROOT.replace('.', '/'));

	private static final ApplicationModules MODULES = CachingModules.ALL;

	@Test
	void packagesUseOnlyDeclaredDependencies() {
		MODULES.verify();
	}

	@Test
	void everyClassLiesInADeclaredPackageOfAnArea() throws IOException {
		List<String> packages = MODULES.stream().map((module) -> nameOf(module).replace('.', '/') + "/").toList();
		assertThat(packages).allMatch((name) -> AREAS.contains(name.substring(0, name.indexOf('/'))));
		assertThat(classes(SOURCES).filter((file) -> file.getNameCount() > 1))
			.allMatch((file) -> packages.stream().anyMatch(file.toString()::startsWith));
	}

	@Test
	void areasUseOnlyThoseBeforeThem() throws IOException {
		for (Path file : classes(SOURCES).filter((file) -> file.getNameCount() > 1).toList()) {
			assertThat(areasNamedIn(file)).as("the areas that %s names", file)
				.isSubsetOf(AREAS.subList(0, AREAS.indexOf(file.getName(0).toString()) + 1));
		}
	}

	@Test
	void onlyExplicitListsNameFeatures() throws IOException {
		assertThat(classes(SOURCES).filter((file) -> !file.startsWith("features"))
			.filter((file) -> areasNamedIn(file).contains("features"))
			.map(ModularityTests::simpleName)).containsExactlyInAnyOrderElementsOf(LISTS_OF_FEATURES);
	}

	@Test
	void onlyOnePackageOpensPrivateMembers() throws IOException {
		assertThat(classes(SOURCES).filter((file) -> read(file).contains("etAccessible(")))
			.containsExactly(Path.of("cluster/hazelcast/PrivateMembers.java"));
	}

	/**
	 * A job has no container between its runs, and the label of a home can be outdated.
	 * The listed classes write that label, pass it on, serve the placement, or want only
	 * the containers.
	 */
	@Test
	void newCodeAsksTheDirectoryOfProjects() throws IOException {
		assertThat(usersOutsideTheIndex("Labels\\.HOME")).isSubsetOf("DockerEvent", "ContainerRow", "NetworkRoutes",
				"NetworkCreate", "HostVolumes", "ComposeProject", "Takeover", "AwaitedHomeFilter", "MovePlanner",
				"TargetBuilder", "OneOffCommand", "ServicePlacement", "StatusCommand", "EventLines", "OwnerLabel",
				"Locations", "SingleCreate");
		assertThat(usersOutsideTheIndex("\\bProjectHomes\\b")).isSubsetOf("ProjectDirectory", "HoldScopes", "Placement",
				"ComposeProjects", "LocalityFilter");
		assertThat(usersOutsideTheIndex("\\.(byProject|nodesOfVolumes|nodesOfNetworks)\\(")).isSubsetOf(
				"BackupSubjects", "ClusterTraffic", "DatabaseGuard", "ExpectedData", "LostParts", "MissingReplicas",
				"ProjectAffinity", "ProjectDirectory", "SpreadStrategy", "MovedContainers", "StatelessHosts",
				"UnspreadServices");
		assertThat(usersOutsideTheIndex("(?s)\\bProjectStore\\b.*\\bstore\\.(of|withFiles)\\("))
			.isSubsetOf("DeployedProjects", "PurgePlanner");
	}

	private static Stream<String> usersOutsideTheIndex(String pattern) throws IOException {
		Predicate<String> uses = Pattern.compile(pattern).asPredicate();
		return classes(SOURCES).filter((file) -> !file.startsWith("core/index") && uses.test(read(file)))
			.map(ModularityTests::simpleName);
	}

	@Test
	void noTwoClassesShareAName() throws IOException {
		assertThat(classes(Path.of("src")).filter((file) -> file.getName(1).toString().equals("java"))
			.map(ModularityTests::simpleName)).doesNotHaveDuplicates();
	}

	@Test
	void designDocumentListsAreasAndTheirPackages() throws IOException {
		Map<String, Set<String>> declared = new TreeMap<>();
		MODULES.forEach((module) -> declared.computeIfAbsent(areaOf(nameOf(module)), (area) -> new TreeSet<>())
			.add(module.getIdentifier().toString()));
		Map<String, Set<String>> described = new TreeMap<>();
		Pattern.compile("(?m)^\\| \\[`(\\w+)`][^|]*\\|[^|]*\\|([^|]*)\\|$")
			.matcher(Files.readString(Path.of("docs/reference/design.md")))
			.results()
			.forEach((row) -> described.put(row.group(1), new TreeSet<>(List.of(row.group(2).strip().split(", ")))));
		assertThat(described).isEqualTo(declared).containsOnlyKeys(AREAS);
	}

	private static String nameOf(ApplicationModule module) {
		return module.getBasePackage().getName().substring(ROOT.length());
	}

	private static String areaOf(String name) {
		return name.split("\\.", 2)[0];
	}

	/**
	 * The text also has the links of comments, and constants that the compiler inlines.
	 */
	private static List<String> areasNamedIn(Path file) {
		return Pattern.compile(Pattern.quote(ROOT) + "([a-z]+)\\.")
			.matcher(read(file))
			.results()
			.map((name) -> name.group(1))
			.toList();
	}

	private static String read(Path file) {
		return contentOf(SOURCES.resolve(file).toFile(), StandardCharsets.UTF_8);
	}

	private static String simpleName(Path file) {
		return file.getFileName().toString().replace(".java", "");
	}

	/** The paths are relative to the folder. */
	private static Stream<Path> classes(Path folder) throws IOException {
		try (Stream<Path> files = Files.walk(folder)) {
			return files.filter((file) -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
				.map(folder::relativize)
				.toList()
				.stream();
		}
	}

}
