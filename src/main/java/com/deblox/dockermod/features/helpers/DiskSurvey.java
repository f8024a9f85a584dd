package com.deblox.dockermod.features.helpers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The state of some volumes and paths of one host. Its JSON is the format between nodes.
 *
 * @param freeBytes the free space for new volumes
 * @param entries the volumes by their names, and the paths that exist
 */
public record DiskSurvey(long freeBytes, Map<String, Entry> entries) {

	public static final DiskSurvey EMPTY = new DiskSurvey(0, Map.of());

	private static final Pattern MISSING = Pattern.compile("does not exist: (/.*)", Pattern.DOTALL);

	/**
	 * The helper measures free space in a new volume, as volumes can have their own disk.
	 */
	private static final HelperContainer.Mount NEW_VOLUME = HelperContainer.Mount.writableRoot("");

	private static final int KIB = 1024;

	/** Asks the node of a host. */
	public static DiskSurvey of(DataHost host, Question question) {
		return JsonMapper.shared().treeToValue(host.ask("survey", question), DiskSurvey.class);
	}

	/**
	 * Inspects the disks of this host. The caller removes the helper containers of
	 * {@code work}.
	 */
	public static DiskSurvey take(DataHost self, String work, Question question) {
		List<String> sources = new ArrayList<>(question.sources());
		HelperContainer helper = null;
		while (helper == null) {
			try {
				helper = HelperContainer.startAsHostRoot(self, work, "survey",
						Stream.concat(Stream.of(NEW_VOLUME), sources.stream().map((source) -> mount(source, sources)))
							.toList());
			}
			catch (DaemonError ex) {
				Matcher missing = MISSING.matcher(ex.getMessage());
				if (!missing.find() || !sources.remove(missing.group(1).strip())) {
					throw ex;
				}
			}
		}
		List<String> lines = helper
			.open(sources.stream().map((source) -> mount(source, sources).tree()).toList(), "probe",
					String.valueOf(question.seconds()))
			.text()
			.lines()
			.toList();
		Map<String, String> links = findLinks(helper, sources);
		Map<String, Entry> entries = new LinkedHashMap<>();
		for (int i = 0; i < sources.size(); i++) {
			String[] words = lines.get(i + 1).split(" +", -1);
			entries.put(sources.get(i), new Entry(words[0], words[1], !words[2].equals("-"),
					Long.parseLong(words[3]) * KIB, Long.parseLong(words[4]) * KIB, links.get(sources.get(i))));
		}
		return new DiskSurvey(Long.parseLong(lines.getFirst()), entries);
	}

	/**
	 * Resolves each path that has a symbolic link between it and its nearest parent among
	 * the sources.
	 */
	private static Map<String, String> findLinks(HelperContainer helper, List<String> sources) {
		Map<String, String> parents = new LinkedHashMap<>();
		sources.forEach((path) -> sources.stream()
			.filter((other) -> other.startsWith("/") && path.startsWith(other + "/"))
			.max(Comparator.comparingInt(String::length))
			.ifPresent((parent) -> parents.put(path, parent)));
		List<String> trees = parents.entrySet()
			.stream()
			.map((each) -> mount(each.getValue(), sources).tree() + each.getKey().substring(each.getValue().length()))
			.toList();
		Iterator<String> words = List.of((trees.isEmpty() ? "" : helper.open(trees, "links").text()).split("\0", -1))
			.iterator();
		Map<String, String> links = new HashMap<>();
		parents.keySet().forEach((path) -> {
			String rest = words.next();
			String target = words.next();
			if (!target.isEmpty()) {
				String folder = UnixPaths.parent(path.substring(0, path.length() - rest.length()));
				links.put(path, UnixPaths.clean((target.startsWith("/") ? target : folder + "/" + target) + rest));
			}
		});
		return links;
	}

	private static HelperContainer.Mount mount(String source, List<String> sources) {
		return new HelperContainer.Mount(source, String.valueOf(sources.indexOf(source)), false);
	}

	public Entry get(String source) {
		return this.entries.getOrDefault(source, Entry.MISSING);
	}

	/**
	 * The volumes and paths to inspect.
	 *
	 * @param sources the names of volumes that exist, and paths
	 * @param seconds the time limit for adding up sizes, after which a size is too small
	 */
	public record Question(List<String> sources, int seconds) {
	}

	/**
	 * A volume, a folder or a file.
	 *
	 * @param type its type as {@code find} prints it, or an empty string if it is missing
	 * @param identity a string that two entries share only if they are the same file
	 * @param hasContent whether it is anything but an empty folder
	 * @param bytes its size on the disk
	 * @param recentBytes the size of the files that changed in the last minutes
	 * @param link the resolved path if a symbolic link lies between this entry and its
	 * nearest parent in the survey, or {@code null}
	 */
	public record Entry(String type, String identity, boolean hasContent, long bytes, long recentBytes,
			@JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String link) {

		static final Entry MISSING = new Entry("", "", false, 0, 0, null);

		public boolean exists() {
			return !this.type.isEmpty();
		}

		/** Whether it is a socket, a device or a pipe. */
		@JsonIgnore
		public boolean isSpecial() {
			return exists() && !folder() && !this.type.equals("f");
		}

		public boolean folder() {
			return this.type.equals("d");
		}

	}

}
