package com.deblox.dockermod.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.docs.Links.Link;
import com.deblox.dockermod.docs.Page.Fence;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the links, the commands and the length of the pages.
 */
class PagesTests {

	/** Only {@code sh} is run; the others are only shown. */
	private static final Set<String> LANGUAGES = Set.of("sh", "text", "json", "yaml", "ini", "xml", "java",
			"javascript", "python", "dockerfile");

	private static final Set<String> PLACES = Set.of("lab", "debian", "clone", "image");

	private static final Set<Path> GENERATED = Set.of(Path.of("docs/command.md"), Path.of("docs/metrics.md"),
			Path.of("docs/settings.md"));

	private static final Path BUDGETS = Path.of("src/test/resources/docs/word-budgets.txt");

	private static final int MANUAL_BUDGET = 36_000;

	private static final Pattern WORD = Pattern.compile("\\S+");

	static Stream<Page> pages() {
		return Page.all().stream();
	}

	static Stream<Page> writtenPages() {
		return pages().filter((page) -> !GENERATED.contains(page.path()));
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

	@Test
	void contentsListEveryPage() {
		List<Path> contents = Links.of(Page.read(Path.of("docs", "README.md"))).stream().map(Link::file).toList();
		assertThat(contents).containsAll(pages().map(Page::path)
			.filter((path) -> path.startsWith("docs") && !path.endsWith("README.md"))
			.toList());
	}

	@ParameterizedTest
	@MethodSource("writtenPages")
	void everyWrittenPageIsWithinItsBudget(Page page) throws IOException {
		long words = WORD.matcher(String.join("\n", page.lines())).results().count();
		assertThat(words).as("the words of %s: shorten it, or take words from another page in %s", page, BUDGETS)
			.isLessThanOrEqualTo(budgets().getOrDefault(page.path(), 0));
	}

	@Test
	void budgetsAreThoseOfWrittenPagesAndFitTheManual() throws IOException {
		Map<Path, Integer> budgets = budgets();
		assertThat(budgets).containsOnlyKeys(writtenPages().map(Page::path).toList());
		int manual = budgets.keySet().stream().filter((path) -> path.startsWith("docs")).mapToInt(budgets::get).sum();
		assertThat(manual).as("the sum of the budgets in docs").isLessThanOrEqualTo(MANUAL_BUDGET);
	}

	private static Map<Path, Integer> budgets() throws IOException {
		return Files.readAllLines(BUDGETS)
			.stream()
			.filter((line) -> !line.startsWith("#"))
			.map((line) -> line.split(" ", -1))
			.collect(Collectors.toMap((row) -> Path.of(row[0]), (row) -> Integer.valueOf(row[1])));
	}

}
