package com.deblox.dockermod.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the documentation: what is in its fences, and where its commands are to be
 * run.
 *
 * @param path its file
 * @param lines its text
 * @param fences what stands between lines of three backticks
 * @param has place → files of the clone, or patterns of such, that a reader who follows
 * the page there has at hand
 */
public record Page(Path path, List<String> lines, List<Fence> fences, Map<String, List<String>> has) {

	private static final Pattern RUN = Pattern.compile("<!-- run: (.*) -->");

	private static final Pattern HAS = Pattern.compile("<!-- has: (\\S+) -->");

	private static final Pattern ON = Pattern.compile("<!-- on: (.*) -->");

	private static final Pattern OFF = Pattern.compile("<!-- off: (.*) -->");

	private static final Pattern FIRST = Pattern.compile("<!-- first: (.*) -->");

	private static final Pattern THEN = Pattern.compile("<!-- then: (.*) -->");

	private static final Pattern BEGIN = Pattern.compile("\\s*```(\\S*).*");

	/**
	 * A fenced code block.
	 *
	 * @param line the number of its first line in the page, from 1
	 * @param language only {@code sh} is run
	 * @param place where it is run ({@code lab}, {@code debian}, {@code clone}, {@code
	 * image}); empty if the page names no place
	 * @param hosts the hosts that it is for; none for the first one
	 * @param off the host that loses its power before the commands run, or an empty text
	 * @param text its lines
	 */
	public record Fence(int line, String language, String place, List<String> hosts, String off, List<String> text) {

		boolean isRun() {
			return this.language.equals("sh");
		}

		/** Returns the lines as one text, without a line break at its end. */
		public String content() {
			return String.join("\n", this.text);
		}

	}

	/** Returns the README, HACKING.md, CHANGELOG.md, and all pages in {@code docs}. */
	public static List<Page> all() {
		try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
			Stream<Path> beside = Stream.of("README.md", "HACKING.md", "CHANGELOG.md").map(Path::of);
			return Stream.concat(beside, docs.filter((file) -> file.toString().endsWith(".md")).sorted())
				.map(Page::read)
				.toList();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the pages that have commands for a place.
	 * @param place what follows {@code run:}, either on the first line of the page for
	 * all its fences, or before one fence for that one
	 */
	public static Stream<Page> run(String place) {
		return all().stream().filter((page) -> !page.commands(place).isEmpty());
	}

	/** Whether {@code DOCKERMOD_PAGES} names this page, or is not set. */
	boolean isSelected() {
		String names = System.getenv("DOCKERMOD_PAGES");
		return names == null || List.of(names.split(",", -1)).contains(this.path.getFileName().toString());
	}

	public static Page read(Path path) {
		try {
			return parse(path, Files.readAllLines(path));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Page parse(Path path, List<String> lines) {
		List<Fence> fences = new ArrayList<>();
		Map<String, List<String>> has = new HashMap<>();
		String usual = "";
		String place = "";
		List<String> hosts = List.of();
		String off = "";
		for (int i = 0; i < lines.size(); i++) {
			Matcher begin = BEGIN.matcher(lines.get(i));
			Matcher where = RUN.matcher(lines.get(i));
			Matcher file = HAS.matcher(lines.get(i));
			Matcher on = ON.matcher(lines.get(i));
			Matcher cut = OFF.matcher(lines.get(i));
			if (where.matches()) {
				place = where.group(1);
				usual = (i == 0) ? place : usual;
			}
			else if (file.matches()) {
				has.computeIfAbsent(place, (any) -> new ArrayList<>()).add(file.group(1));
			}
			else if (on.matches()) {
				hosts = List.of(on.group(1).split(", ", -1));
			}
			else if (cut.matches()) {
				off = cut.group(1);
			}
			else if (begin.matches()) {
				int end = i + 1;
				while (!lines.get(end).strip().equals("```")) {
					end++;
				}
				fences.add(new Fence(i + 2, begin.group(1), place, hosts, off, lines.subList(i + 1, end)));
				place = usual;
				hosts = List.of();
				off = "";
				i = end;
			}
		}
		return new Page(path, lines, fences, has);
	}

	/**
	 * The files that a reader has in the working directory.
	 * @param place where it is followed
	 * @return the files, of which each pattern names at least one
	 */
	List<Path> files(String place) throws IOException {
		List<Path> files = new ArrayList<>();
		for (String pattern : this.has.getOrDefault(place, List.of())) {
			Path path = Path.of(pattern);
			try (DirectoryStream<Path> found = Files.newDirectoryStream(path.getParent(),
					path.getFileName().toString())) {
				int before = files.size();
				found.forEach(files::add);
				if (files.size() == before) {
					throw new IOException("There is no " + pattern + ", which " + this.path + " has");
				}
			}
		}
		return files;
	}

	/** Returns the first fence that contains a text. */
	public Fence fenceWith(String text) {
		return this.fences.stream()
			.filter((fence) -> fence.content().contains(text))
			.findFirst()
			.orElseThrow(() -> new AssertionError(this.path + " has no fence with " + text));
	}

	/** The commands of a page for one place, with those that only a test runs. */
	public List<Fence> commands(String place) {
		List<Fence> all = this.fences.stream().filter(Fence::isRun).toList();
		List<Fence> commands = new ArrayList<>();
		for (int i = 0; i < all.size(); i++) {
			Fence fence = all.get(i);
			List<String> text = new ArrayList<>(find(FIRST, (i > 0) ? all.get(i - 1).line() : 0, fence.line()));
			text.addAll(fence.text());
			text.addAll(find(THEN, fence.line(), (i + 1 < all.size()) ? all.get(i + 1).line() : this.lines.size()));
			commands.add(new Fence(fence.line(), fence.language(), fence.place(), fence.hosts(), fence.off(), text));
		}
		return commands.stream().filter((fence) -> fence.place().equals(place)).toList();
	}

	private List<String> find(Pattern comment, int from, int to) {
		return this.lines.subList(from, to)
			.stream()
			.map(comment::matcher)
			.filter(Matcher::matches)
			.map((match) -> match.group(1))
			.toList();
	}

	/** Returns the first cell of each row of the tables in a section. */
	public List<String> firstCellsBelow(String heading) {
		return this.lines.stream()
			.dropWhile((line) -> !line.equals("## " + heading))
			.skip(1)
			.takeWhile((line) -> !line.startsWith("## "))
			.filter((line) -> line.startsWith("| "))
			.map((line) -> line.split("\\|", -1)[1].strip())
			.toList();
	}

	/** Returns the {@code text} that directly follows the commands in a line. */
	ShownOutput outputOf(int line) {
		return new ShownOutput(this.fences.stream()
			.filter((commands) -> commands.isRun() && commands.line() == line)
			.flatMap((commands) -> this.fences.stream()
				.filter((next) -> next.language().equals("text") && next.line() == line + commands.text().size() + 2))
			.flatMap((output) -> output.text().stream())
			.toList());
	}

	@Override
	public String toString() {
		return this.path.toString();
	}

}
