package com.deblox.dockermod.docs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.docs.Links.Link;
import com.deblox.dockermod.docs.Page.Fence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the links and the commands of the pages.
 */
class PagesTests {

	/** Only {@code sh} is run; the others are only shown. */
	private static final Set<String> LANGUAGES = Set.of("sh", "text", "json", "yaml", "ini", "xml", "java",
			"javascript", "python", "dockerfile");

	private static final Set<String> PLACES = Set.of("lab", "debian", "clone", "image", "drill", "laptop", "servers",
			"git");

	static Stream<Page> pages() {
		return Page.all().stream();
	}

	@ParameterizedTest
	@MethodSource("pages")
	void everyFenceHasLanguage(Page page) {
		assertThat(page.fences()).as(page.toString()).extracting(Fence::language).isSubsetOf(LANGUAGES);
	}

	@ParameterizedTest
	@MethodSource("pages")
	void everyCommandIsRunByATest(Page page) {
		assertThat(page.fences().stream().filter(Fence::isRun))
			.allSatisfy((fence) -> assertThat(fence.place()).as("%s:%d", page, fence.line()).isIn(PLACES));
	}

	@ParameterizedTest
	@MethodSource("pages")
	void everyLinkHasTarget(Page page) {
		assertThat(Links.of(page).stream().filter(Links::isDead).map(Link::toString)).isEmpty();
	}

	@Test
	void everyPageIsReachableFromReadme() {
		Set<Path> found = new HashSet<>(Set.of(Path.of("README.md")));
		Deque<Path> pages = new ArrayDeque<>(found);
		while (!pages.isEmpty()) {
			for (Link link : Links.of(Page.read(pages.remove()))) {
				if (link.file().toString().endsWith(".md") && Files.exists(link.file()) && found.add(link.file())) {
					pages.add(link.file());
				}
			}
		}
		assertThat(found).containsAll(pages().map(Page::path).toList());
	}

	@Slow
	@Test
	void everyPageThatTheSourcesNameExists() throws IOException {
		Pattern named = Pattern.compile("\\b(docs/[a-z/-]+\\.md)(?:#([a-z-]+))?");
		List<Link> links = new ArrayList<>();
		for (String source : List.of("src/main/java", "src/main/resources", "src/main/dist", "src/main/deb",
				"src/main/web/src", "script", "config", "examples", "Dockerfile", "compose.yaml", "hazelcast.yaml",
				"pom.xml")) {
			try (Stream<Path> files = Files.walk(Path.of(source))) {
				for (Path file : files.filter(Files::isRegularFile).toList()) {
					named.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
						.results()
						.forEach((name) -> links.add(new Link(file, 0, Path.of(name.group(1)),
								Objects.requireNonNullElse(name.group(2), ""))));
				}
			}
		}
		assertThat(links).isNotEmpty().noneMatch(Links::isDead);
	}

	@Test
	void contentsListEveryPage() {
		List<Path> contents = Links.of(Page.read(Path.of("docs", "README.md"))).stream().map(Link::file).toList();
		assertThat(contents).containsAll(pages().map(Page::path)
			.filter((path) -> path.startsWith("docs") && !path.endsWith("README.md"))
			.toList());
	}

}
