package com.deblox.dockermod.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The page about backups names each file that a node stores, and the image keeps them.
 * The names come from the sources, so a new file fails here until the page has it.
 */
class StoredFilesTests {

	private static final Path ROOT = Path.of("src/main/java/com/deblox/dockermod");

	private static final Map<String, String> sources = new TreeMap<>();

	@BeforeAll
	static void readSources() throws IOException {
		try (Stream<Path> files = Files.walk(ROOT)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				sources.put(ROOT.relativize(file).toString(), Files.readString(file));
			}
		}
	}

	@Test
	void pageNamesEachStoredFile() throws IOException {
		List<String> stored = new ArrayList<>();
		sources.forEach((file, source) -> stored.addAll(storedBy(file, source)));
		assertThat(stored).as("one file of each kind").contains("leases", "revoked-tokens", "restarts.key", "secret");
		List<String> named = find("(?m)^\\| (`[^|]+)", Files.readString(Path.of("docs/reference/stored-files.md")))
			.flatMap((cell) -> find("`([^`/]+)/?`", cell))
			.toList();
		assertThat(named).as("the table of files in docs/reference/stored-files.md").containsAll(stored);
	}

	@Slow
	@Test
	void onlyKnownClassesChooseTheirOwnPath() {
		Pattern ownPath = Pattern.compile("new DurableFile\\(|\"(STATE|CACHE)_DIRECTORY\"|\\.remembered\\(\\)");
		assertThat(sources.entrySet()).filteredOn((source) -> ownPath.matcher(source.getValue()).find())
			.extracting(Map.Entry::getKey)
			.as("use StateFiles.inCache or inState, so that this test finds the name of the file")
			.isSubsetOf("features/audit/AuditConfiguration.java", "base/storage/DurableFile.java",
					"base/storage/StateFiles.java", "cluster/discovery/DiscoveryConfiguration.java",
					"cluster/discovery/KnownMembers.java", "features/leases/Guard.java", "features/logs/LogStore.java",
					"features/overlay/NamePublisher.java");
	}

	@Test
	void imageWhenStartedAsDocumentedHasBothFoldersOnAVolume() throws IOException {
		String dockerfile = Files.readString(Path.of("Dockerfile"));
		String run = find("(docker run -d[^`]+)", Files.readString(Path.of("docs/operate/image.md"))).findFirst()
			.orElseThrow();
		for (String start : List.of(run, Files.readString(Path.of("compose.yaml")))) {
			List<String> volumes = find("(?:-v|-) [\\w-]+:(/\\S+)", start).toList();
			for (String variable : List.of("STATE_DIRECTORY", "CACHE_DIRECTORY")) {
				assertThat(find(variable + "(?:=|: )(\\S+)", dockerfile + start)).as("%s of %s", variable, start)
					.isNotEmpty()
					.isSubsetOf(volumes);
			}
		}
	}

	private static List<String> storedBy(String file, String source) {
		if (file.endsWith("/DurableMaps.java")) {
			// its callers have the names
			return List.of();
		}
		if (file.endsWith("/ClusterFolder.java")) {
			return find("\\.resolve\\(\"([^\"]+)\"", source).toList();
		}
		Stream<String> plain = firstArguments("\\.(?:inCache|inState)", source);
		Stream<String> sealed = find("DurableMaps (\\w+)", source)
			.flatMap((maps) -> firstArguments(maps + "\\s*\\.(?:open|openBackedUp|file)", source))
			.flatMap((name) -> Stream.of(name, name + ".key"));
		return Stream.concat(plain, sealed).toList();
	}

	/** Resolves literals and constants. Anything else stays, so the page lacks it. */
	private static Stream<String> firstArguments(String method, String source) {
		return find(method + "\\(\\s*([^,)]+)", source).map((argument) -> {
			int dot = argument.indexOf('.');
			String constant = "String " + Pattern.quote(argument.substring(dot + 1)) + " = ([^;]+);";
			return find(constant, (dot < 0) ? source : sourceOf(argument.substring(0, dot))).findFirst()
				.orElse(argument)
				.replace("\"", "");
		});
	}

	private static String sourceOf(String type) {
		return sources.entrySet()
			.stream()
			.filter((source) -> source.getKey().endsWith("/" + type + ".java"))
			.map(Map.Entry::getValue)
			.findFirst()
			.orElse("");
	}

	private static Stream<String> find(String regex, String text) {
		return Pattern.compile(regex).matcher(text).results().map((match) -> match.group(1));
	}

}
