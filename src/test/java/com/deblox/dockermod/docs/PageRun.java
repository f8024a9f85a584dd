package com.deblox.dockermod.docs;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.deblox.dockermod.docs.Page.Fence;

/**
 * Runs the commands of a page like a reader who follows it: in their order, in one bash,
 * where a command that fails ends it. They must print what the page shows.
 */
public final class PageRun {

	/**
	 * Takes the place of a line that another test runs. Its output is then not compared.
	 */
	static final String SKIPPED = ": skipped";

	private static final Path DRIVER = Path.of("src/test/resources/docs/run-page.sh");

	/** Gets what each fence has printed, from which the pages take their outputs. */
	private static final Path OUTPUTS = Path.of("target/page-outputs");

	private final Page page;

	private final List<String> shell;

	private final int seconds;

	private Path root = Path.of("/");

	private UnaryOperator<String> wording = UnaryOperator.identity();

	private UnaryOperator<String> reading = UnaryOperator.identity();

	/**
	 * Creates a run of a page.
	 * @param seconds the time limit for the whole run
	 * @param shell the prefix of bash's command line, which makes it run in the right
	 * place
	 */
	public PageRun(Page page, int seconds, String... shell) {
		this.page = page;
		this.shell = List.of(shell);
		this.seconds = seconds;
	}

	/**
	 * Changes lines before they are run.
	 * @param wording rewrites a line, which must stay one line
	 */
	public PageRun as(UnaryOperator<String> wording) {
		this.wording = wording;
		return this;
	}

	/**
	 * Changes what the commands have printed, before it is compared with the page.
	 * @param reading rewrites the output of a fence
	 */
	public PageRun readAs(UnaryOperator<String> reading) {
		this.reading = reading;
		return this;
	}

	/**
	 * Runs on a host with files of its own.
	 * @param root where they are on this machine
	 */
	public PageRun in(Path root) {
		this.root = root;
		return this;
	}

	/**
	 * Runs fences of the page, which must all be for one place.
	 * @throws AssertionError that says which line failed, and what it printed
	 */
	public void run(List<Fence> fences) throws IOException, InterruptedException {
		Path folder = Files.createTempDirectory(this.root.resolve("var/tmp"), "page");
		try {
			Files.copy(DRIVER, folder.resolve("run-page"));
			for (Fence fence : fences) {
				Files.writeString(folder.resolve("%05d.sh".formatted(fence.line())), script(fence));
			}
			execute(folder, this.page.files(fences.getFirst().place()));
			checkOutputs(folder, fences);
		}
		finally {
			try (Stream<Path> files = Files.list(folder)) {
				for (Path file : files.toList()) {
					keepIfOutput(file);
					Files.delete(file);
				}
			}
			Files.delete(folder);
		}
	}

	private void checkOutputs(Path folder, List<Fence> fences) throws IOException {
		StringBuilder wrong = new StringBuilder();
		for (Fence fence : fences) {
			// a program can print any bytes
			String printed = new String(Files.readAllBytes(folder.resolve("%05d.sh.out".formatted(fence.line()))),
					StandardCharsets.UTF_8);
			List<String> missing = this.page.outputOf(fence.line()).missingIn(this.reading.apply(printed));
			if (!missing.isEmpty() && !script(fence).lines().toList().contains(SKIPPED)) {
				wrong.append("%s:%d shows %s, but its commands printed:\n%s\n".formatted(this.page, fence.line(),
						missing, ShownOutput.onScreen(printed)));
			}
		}
		if (!wrong.isEmpty()) {
			throw new AssertionError(wrong.toString());
		}
	}

	private void keepIfOutput(Path file) throws IOException {
		if (file.toString().endsWith(".out")) {
			Path kept = Files.createDirectories(OUTPUTS.resolve(this.page.path().getFileName()));
			Files.copy(file, kept.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
		}
	}

	/**
	 * Pads the script with empty lines, so that bash's messages have the line numbers of
	 * the page.
	 */
	private String script(Fence fence) {
		return "\n".repeat(fence.line() - 1) + String.join("\n", fence.text().stream().map(this.wording).toList())
				+ "\n";
	}

	private void execute(Path folder, List<Path> files) throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(this.shell);
		String inside = "/" + this.root.relativize(folder);
		command.addAll(List.of("bash", inside + "/run-page", inside));
		for (Path file : files) {
			Path copy = folder.resolve(file.getFileName());
			Files.copy(file, copy);
			command.add(inside + "/" + copy.getFileName());
		}
		Path output = folder.resolve("output");
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		boolean ended = process.waitFor(this.seconds, TimeUnit.SECONDS);
		if (!ended) {
			process.descendants().forEach(ProcessHandle::destroyForcibly);
			process.destroyForcibly().waitFor();
		}
		if (!ended || process.exitValue() != 0) {
			throw new AssertionError(failure(folder, ended) + Files.readString(output));
		}
	}

	private String failure(Path folder, boolean ended) throws IOException {
		try (Stream<Path> files = Files.list(folder)) {
			for (Path fence : files.filter((file) -> file.toString().endsWith(".sh")).sorted().toList()) {
				if (!Files.exists(Path.of(fence + ".done"))) {
					int line = Integer.parseInt(fence.getFileName().toString().substring(0, 5));
					Path said = Path.of(fence + ".out");
					return "%s:%d: %s\n%s\nwhich printed:\n%s".formatted(this.page, line,
							ended ? "a command failed" : "did not end within " + this.seconds + " s",
							Files.readString(fence).stripLeading(),
							Files.exists(said) ? Files.readString(said) : "(it was not begun)");
				}
			}
		}
		return this.page + ": all commands were run, and yet it failed\n";
	}

}
