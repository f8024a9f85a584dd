package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import com.deblox.dockermod.base.linux.UnixPaths;
import tools.jackson.databind.json.JsonMapper;

/**
 * Imitates the commands of {@code copy.sh} that replace data, and can fail between their
 * steps. {@code SwapScriptTests} interrupts the real ones.
 *
 * @param disk the content of each folder by its path, and an empty string for an empty
 * one
 * @param folder the files of the project's folder, by their names
 * @param mounts the paths of the host by their paths in the helper
 * @param step throws if the command dies
 */
record FakeSwapScript(Map<String, String> disk, Map<String, String> folder, NavigableMap<String, String> mounts,
		Runnable step) {

	private static final String WITHDRAWN = "former/lists/withdrawn";

	private static final String FILLING = "former/lists/filling";

	private static final String SPARED = "former/lists/spared";

	String run(String command, List<String> words, String input) {
		switch (command) {
			case "pick" -> {
				return JsonMapper.shared()
					.writeValueAsString(words.stream().collect(Collectors.toMap(Function.identity(), this::read)));
			}
			case "empty" -> {
				return words.stream().filter(this::isEmpty).collect(Collectors.joining("\n"));
			}
			case "restore" ->
				JsonMapper.shared().readTree(input).forEachEntry((tree, content) -> write(tree, content.asString()));
			case "describe_former" -> write(words.getFirst() + "/manifest.json", input);
			case "set_aside", "adopt" ->
				words.stream().gather(Gatherers.windowFixed(2)).forEach((pair) -> move(pair.get(0), pair.get(1)));
			case "put_back" -> words.stream()
				.gather(Gatherers.windowFixed(3))
				.forEach((three) -> putBack(three.get(0), three.get(1), three.get(2)));
			case "withdraw" -> withdraw(words);
			case "deliver" -> deliver(words);
			case "undeliver" -> undeliver(words);
			default -> throw new IllegalArgumentException(command);
		}
		return "";
	}

	private void putBack(String volume, String former, String spare) {
		if (exists(former)) {
			if (!spare.isEmpty() && !exists(spare) && !isEmpty(volume)) {
				move(volume, spare);
			}
			move(former, volume);
			remove(former);
		}
	}

	private void withdraw(List<String> trees) {
		trees.forEach((tree) -> copy(tree, "former/" + tree));
		write(WITHDRAWN, "");
		this.step.run();
		trees.forEach(this::remove);
	}

	private void deliver(List<String> trees) {
		List<String> lacking = trees.stream().filter(this::isEmpty).toList();
		write(FILLING, String.join("\n", lacking));
		lacking.forEach((tree) -> copy("backup/" + tree, tree));
	}

	private void undeliver(List<String> trees) {
		List<String> withdrawn = exists(WITHDRAWN) ? trees : List.of();
		List<String> delivered = Stream.concat(withdrawn.stream(), (exists(FILLING) ? read(FILLING) : "").lines())
			.distinct()
			.filter(this::exists)
			.toList();
		if (this.mounts.containsKey("/data/spare") && !exists(SPARED)) {
			delivered.forEach((tree) -> copy(tree, "spare/" + tree));
			write(SPARED, "");
		}
		delivered.forEach(this::remove);
		remove(FILLING);
		withdrawn.forEach((tree) -> copy("former/" + tree, tree));
		remove(WITHDRAWN);
	}

	private void move(String from, String to) {
		this.step.run();
		write(to, read(from));
		write(from, "");
	}

	private void copy(String from, String to) {
		write(to, "a part");
		this.step.run();
		write(to, read(from));
	}

	private boolean exists(String tree) {
		return diskOf(tree).containsKey(pathOf(tree));
	}

	private boolean isEmpty(String tree) {
		return diskOf(tree).entrySet()
			.stream()
			.allMatch((one) -> one.getValue().isEmpty() || !UnixPaths.isIn(one.getKey(), List.of(pathOf(tree))));
	}

	private String read(String tree) {
		return Objects.requireNonNull(diskOf(tree).get(pathOf(tree)), tree);
	}

	private void write(String tree, String content) {
		diskOf(tree).put(pathOf(tree), content);
	}

	private void remove(String tree) {
		diskOf(tree).remove(pathOf(tree));
	}

	private Map<String, String> diskOf(String tree) {
		return pathOf(tree).startsWith("/") ? this.disk : this.folder;
	}

	private String pathOf(String tree) {
		String path = "/data/" + tree;
		String target = this.mounts.descendingKeySet()
			.stream()
			.filter((one) -> UnixPaths.isIn(path, List.of(one)))
			.findFirst()
			.orElseThrow();
		return (this.mounts.get(target) + path.substring(target.length())).replaceFirst("^" + ShopData.FOLDER, "");
	}

}
