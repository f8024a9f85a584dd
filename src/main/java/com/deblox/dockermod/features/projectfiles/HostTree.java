package com.deblox.dockermod.features.projectfiles;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.docker.Snapshot;
import com.deblox.dockermod.base.docker.TarStream;
import com.deblox.dockermod.base.docker.TreeFile;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.ToolContainers;

/**
 * A project's folder on this host, as a helper container sees it. Each path starts with
 * {@code ./}.
 */
public record HostTree(HelperContainer helper) {

	private static final int OCTAL = 8;

	/**
	 * Describes those of some paths that exist. A folder that has further entries gets
	 * one of them, without its content, so the result stays small.
	 */
	public NavigableMap<String, Snapshot.Entry> describe(Set<String> paths) {
		note(paths);
		NavigableMap<String, Snapshot.Entry> entries = new TreeMap<>();
		Set<String> haveMore = new HashSet<>();
		read((records) -> {
			for (String head = records.next(); !head.isEmpty(); head = records.next()) {
				String[] words = head.split(" ", 5);
				Snapshot.Entry entry = new Snapshot.Entry("",
						words[0].equals("d") ? Snapshot.Type.FOLDER
								: words[0].equals("l") ? Snapshot.Type.LINK : Snapshot.Type.FILE,
						Long.parseLong(words[1], OCTAL), Long.parseLong(words[2]), Long.parseLong(words[3]), 0,
						records.next());
				if (paths.contains(words[4]) || haveMore.add(UnixPaths.parent(words[4]))) {
					entries.put(words[4], entry);
				}
			}
			records.forEachRemaining((line) -> {
				String[] words = line.split("  ", 2);
				entries.computeIfPresent(words[1], (path, file) -> new Snapshot.Entry("", file.type(), file.mode(),
						file.user(), file.group(), 0, words[0]));
			});
		}, "describe");
		return entries;
	}

	/** Returns the paths that a {@link #swap} has begun to replace. */
	public List<String> changedBy(String copies) {
		List<String> paths = new ArrayList<>();
		read((records) -> records.forEachRemaining(paths::add), "changed", copies);
		return paths;
	}

	/**
	 * Replaces whole files and folders. This needs a helper, because Docker's API takes
	 * ten requests for a file, and cannot move a folder.
	 * @param paths what to replace, or to remove if {@code files} lacks it. None lies in
	 * another one
	 * @param files the new entries at and below these paths
	 * @return the folder that has what was there
	 */
	public String swap(Collection<String> paths, Map<String, TreeFile> files, String copies) {
		note(paths);
		this.helper.feed(new TarStream(files.entrySet().stream()), List.of(), "stage", copies);
		return this.helper.open(List.of(), "swap", copies).text();
	}

	/** Gives some paths what an earlier {@link #swap} has kept of them. */
	public String swapBack(Collection<String> paths, String earlier, String copies) {
		note(paths);
		this.helper.open(List.of(), "restage", copies, earlier).text();
		return this.helper.open(List.of(), "swap", copies).text();
	}

	private void note(Collection<String> paths) {
		this.helper.feed(new ByteArrayInputStream(paths.stream()
			.map((path) -> path + "\0")
			.collect(Collectors.joining())
			.getBytes(StandardCharsets.UTF_8)), List.of(), "note");
	}

	private void read(Consumer<Iterator<String>> reader, String... command) {
		try (InputStream output = new BufferedInputStream(this.helper.open(List.of(), command))) {
			reader.accept(Stream.generate(() -> readRecord(output))
				.takeWhile(Optional::isPresent)
				.map(Optional::orElseThrow)
				.iterator());
		}
		catch (IOException ex) {
			throw EngineException.brokeOff(this.helper.host().name(), ex);
		}
	}

	private static Optional<String> readRecord(InputStream output) {
		ByteArrayOutputStream text = new ByteArrayOutputStream();
		try {
			for (int next = output.read(); next != 0; next = output.read()) {
				if (next < 0) {
					return Optional.empty();
				}
				text.write(next);
			}
			return Optional.of(text.toString(StandardCharsets.UTF_8));
		}
		catch (IOException ex) {
			throw DataHost.refusal("The folder of the project cannot be read: " + ex.getMessage());
		}
	}

	/** Starts the helper for a folder, and removes it after some work. */
	public record Opener(DataHosts hosts, ToolContainers tools) {

		public <T> T use(String folder, Function<HostTree, T> work) {
			List<HelperContainer.Mount> mounts = List.of(HelperContainer.Mount.writableRoot(folder));
			try {
				return this.tools.use((id) -> work.apply(new HostTree(HelperContainer
					.startAsHostRoot(this.hosts.self(RequestContext.ofNode()), id, "folder", mounts))));
			}
			catch (DaemonError ex) {
				throw DataHost.refusedStep(this.hosts.nodes().self(), ex);
			}
		}

	}

}
