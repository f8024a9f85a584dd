package com.deblox.dockermod.cli.projects;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Chooses and reads the files that a deploy sends. It keeps within the limits of a node,
 * so that the node can still say whether it has the other files itself.
 */
final class DeployFiles {

	/** The node adds a file of its own. */
	private static final int MOST_FILES = 39;

	private static final int MOST_BYTES = 120_000;

	private static final int LONGEST_NAME = 200;

	private static final Pattern PART = Pattern.compile("[\\w.@+][\\w.@+ -]*");

	private static final int PERMISSIONS = 0b111_111_111;

	private static final String ELSEWHERE = "put it into an image or a volume, or use an absolute path of the host";

	/** The folder in which a node keeps the files that it has replaced. */
	private static final String KEPT = ".dockermod-kept";

	private final LocalProject project;

	/** The files above the project directory that compose reads. */
	private final Map<String, String> outside = new TreeMap<>();

	/** The mounted paths of the project that cannot be sent. */
	private final Set<Path> unsent = new TreeSet<>();

	/** The paths that a service may write to. */
	private final Set<Path> writable = new HashSet<>();

	private final Map<String, String> texts = new LinkedHashMap<>();

	private final ObjectNode modes = JsonNodeFactory.instance.objectNode();

	private final List<Path> dataFolders = new ArrayList<>();

	private final List<String> problems = new ArrayList<>();

	private final Map<String, String> variables;

	DeployFiles(LocalProject project) {
		this.project = project;
		project.composeFiles().forEach((file) -> add(file, false));
		project.envFiles().stream().filter(project::contains).forEach((file) -> add(file, false));
		if (!this.problems.isEmpty()) {
			// without these, a node cannot even make a preview
			throw new CommandException(ExitStatus.FAILED, String.join("\n", this.problems));
		}
		ComposeSources sources = new ComposeSources(project);
		this.variables = sources.variables();
		sources.files().forEach(this::addSource);

		Map<Path, Boolean> mounts = ProjectMounts.of(project);
		mounts.entrySet()
			.stream()
			.filter(Map.Entry::getValue)
			.forEach((mount) -> this.writable.add(real(mount.getKey())));
		// Docker creates a missing path as a folder on the host
		mounts.keySet().removeIf((path) -> Files.notExists(path, LinkOption.NOFOLLOW_LINKS));
		List<Path> folders = mounts.keySet().stream().filter(Files::isDirectory).toList();
		List<Path> written = folders.stream().filter((folder) -> mounts.getOrDefault(folder, false)).toList();
		folders.stream().filter((folder) -> isBelow(folder, written)).forEach(this.dataFolders::add);
		// a large folder must not take the room of single files
		mounts.keySet().stream().filter((path) -> !folders.contains(path)).forEach((file) -> add(file, true));
		folders.stream().filter((folder) -> !this.dataFolders.contains(folder)).forEach((folder) -> add(folder, true));
	}

	/** Adds {@code files}, {@code options} and {@code folder} to a request. */
	void addTo(ObjectNode request) {
		this.texts.forEach(request.putObject("files")::put);
		ObjectNode options = request.putObject("options");
		this.project.composeFiles().stream().map(this.project::nameOf).forEach(options.putArray("composeFiles")::add);
		List<String> envFiles = this.project.envFiles()
			.stream()
			.filter(this.project::contains)
			.map(this.project::nameOf)
			.toList();
		(envFiles.equals(List.of(".env")) ? List.<String>of() : envFiles).forEach(options.putArray("envFiles")::add);
		this.project.profiles().forEach(options.putArray("profiles")::add);
		this.variables.forEach(options.putObject("variables")::put);
		options.set("modes", this.modes);
		watched().forEach((path) -> options.withObjectProperty("unsent").put(this.project.nameOf(path), ""));
		if (Stream.of(this.texts, this.outside, this.variables)
			.flatMap((all) -> all.values().stream())
			.anyMatch((text) -> text.contains("~"))) {
			options.put("home", this.project.compose().environment().variable("HOME"));
		}
		this.outside.forEach((name, text) -> options.withObjectProperty("outside").put(name, text));
		request.put("folder", this.project.directory().toString());
	}

	/**
	 * Lets the node notice a change of the mounts that stay in the folder of its host.
	 */
	void addDigests(ObjectNode options) {
		for (Path path : watched()) {
			try {
				options.withObjectProperty("unsent")
					.put(this.project.nameOf(path), FolderDigest.of(real(path), this.writable::contains));
			}
			catch (IOException ex) {
				throw new CommandException(ExitStatus.FAILED,
						path + " cannot be read (" + TextFormat.reason(ex) + "): try again", ex);
			}
		}
	}

	private List<Path> watched() {
		return this.unsent.stream()
			.filter((path) -> !path.equals(this.project.directory()) && !this.writable.contains(real(path)))
			.toList();
	}

	/** Returns a sentence for each needed file or folder that cannot be sent. */
	List<String> problems() {
		return this.problems;
	}

	void print(LinePrinter out, boolean isSameFolder) {
		out.print("Files: " + Stream.concat(this.texts.keySet().stream(), this.outside.keySet().stream())
			.collect(Collectors.joining(", ")));
		if (isSameFolder && !watched().isEmpty()) {
			out.print("Only in this folder, so no rollback brings them back: "
					+ String.join(", ", watched().stream().map(this.project::nameOf).toList()));
		}
		if (!this.variables.isEmpty()) {
			out.print("Variables: " + String.join(", ", this.variables.keySet()));
		}
		if (!this.dataFolders.isEmpty() && !isSameFolder) {
			out.print("Left out, because a service may write there (:ro on each mount sends a folder): "
					+ String.join(", ", this.dataFolders.stream().map(this.project::nameOf).toList()));
		}
		out.flush();
	}

	private void addSource(Path file) {
		String name = this.project.nameOf(file);
		if (!name.startsWith("../")) {
			add(file, false);
			return;
		}
		try {
			this.outside.put(name, read(file, name));
		}
		catch (IOException ex) {
			addProblem(file, ex);
		}
	}

	/** Adds a file, or all or none of the files below a folder. */
	private void add(Path path, boolean isMounted) {
		Map<String, String> all = new LinkedHashMap<>(this.texts);
		ObjectNode allModes = this.modes.deepCopy();
		try {
			if (!this.project.contains(path)) {
				throw new Unsendable("it is outside the project directory " + this.project.directory(),
						"move it there");
			}
			collect(path, all, isMounted ? allModes : JsonNodeFactory.instance.objectNode());
			this.texts.putAll(all);
			this.modes.setAll(allModes);
		}
		catch (IOException ex) {
			addProblem(path, ex);
			if (isMounted && this.project.contains(path)) {
				this.unsent.add(path);
			}
		}
	}

	private void addProblem(Path path, IOException ex) {
		this.problems.add(CliJson.printable(this.project.nameOf(path) + " cannot be sent, because "
				+ ((ex instanceof Unsendable) ? ex.getMessage() : "it cannot be read (" + TextFormat.reason(ex)
						+ "): check that it exists, and that this user may read all of it")));
	}

	private void collect(Path path, Map<String, String> all, ObjectNode allModes) throws IOException {
		if (Files.isDirectory(path)) {
			for (Path child : children(path)) {
				if (!isBelow(child, this.dataFolders) && !child.endsWith(KEPT)) {
					checkLink(child);
					collect(child, all, allModes);
				}
			}
			return;
		}
		String name = this.project.nameOf(path);
		if (name.length() > LONGEST_NAME || !Stream.of(name.split("/", -1)).allMatch(PART.asMatchPredicate())) {
			throw new Unsendable("a node does not accept the name " + name,
					"use A to Z, digits, spaces, '.', '_' and '-'");
		}
		all.put(name, read(path, name));
		if (all.size() > MOST_FILES || all.values()
			.stream()
			.mapToInt((text) -> text.getBytes(StandardCharsets.UTF_8).length)
			.sum() > MOST_BYTES) {
			throw tooLarge();
		}
		if (path.getFileSystem().supportedFileAttributeViews().contains("unix")) {
			allModes.putObject(name)
				.put("mode", (int) Files.getAttribute(path, "unix:mode") & PERMISSIONS)
				.put("user", Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:uid")))
				.put("group", Integer.toUnsignedLong((int) Files.getAttribute(path, "unix:gid")));
		}
	}

	/** A container does not see the target of such a link, so it must not be uploaded. */
	private void checkLink(Path path) throws IOException {
		if (Files.isSymbolicLink(path)
				&& (!Files.isRegularFile(path) || !real(path).startsWith(real(this.project.directory())))) {
			throw new Unsendable("the link " + this.project.nameOf(path) + " leads to no file of the project",
					"replace it with a copy");
		}
	}

	private static List<Path> children(Path folder) throws IOException {
		try (Stream<Path> children = Files.list(folder)) {
			return children.sorted().toList();
		}
		catch (UncheckedIOException ex) {
			throw new IOException(ex.getMessage(), ex);
		}
	}

	/** Keeps a byte order mark and the line ends, as a mount does. */
	private static String read(Path file, String name) throws IOException {
		if (Files.exists(file) && !Files.isRegularFile(file)) {
			throw new Unsendable(name + " is no regular file", "use an absolute path of the host");
		}
		try (InputStream in = Files.newInputStream(file)) {
			byte[] bytes = in.readNBytes(MOST_BYTES + 1);
			if (bytes.length > MOST_BYTES) {
				throw tooLarge();
			}
			String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
			if (text.indexOf('\0') >= 0) {
				throw new CharacterCodingException();
			}
			return text;
		}
		catch (CharacterCodingException ex) {
			throw new Unsendable(name + " is no text in UTF-8", "save it with this encoding, " + ELSEWHERE);
		}
	}

	private static Unsendable tooLarge() {
		return new Unsendable("a project can have " + MOST_FILES + " files with " + MOST_BYTES + " bytes together",
				ELSEWHERE);
	}

	/** Follows links, so that none leads into a folder of data. */
	private static boolean isBelow(Path path, List<Path> folders) {
		return folders.stream().map(DeployFiles::real).anyMatch(real(path)::startsWith);
	}

	private static Path real(Path path) {
		try {
			return path.toRealPath();
		}
		catch (IOException ex) {
			return path;
		}
	}

	/** A file that can be read, and that a node does not take. */
	private static final class Unsendable extends IOException {

		Unsendable(String reason, String remedy) {
			super(reason + ": " + remedy);
		}

	}

}
