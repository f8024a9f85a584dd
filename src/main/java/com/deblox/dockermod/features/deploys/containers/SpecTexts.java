package com.deblox.dockermod.features.deploys.containers;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.features.compose.ModelSecrets;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The texts in the spec of a container into which compose can put a variable. */
record SpecTexts(List<Text> texts) {

	/** Further values in one text count only as all kept or all left out. */
	private static final int MOST_CHOICES = 6;

	/** Leaves out what the daemon has copied from the configuration of the image. */
	static SpecTexts of(JsonNode config, HostConfig settings, JsonNode image) {
		List<Text> texts = new ArrayList<>();
		List<String> ofImage = new CreateRequest(image).env();
		new CreateRequest(config).env()
			.stream()
			.filter((entry) -> !ofImage.contains(entry) && !entry.startsWith(ModelSecrets.SALT + "="))
			.map((entry) -> entry.split("=", 2))
			.forEach((parts) -> texts.add(new Text("the value of " + parts[0], (parts.length == 2) ? parts[1] : "")));
		Map.of("/Cmd", "command", "/Entrypoint", "entrypoint", "/Healthcheck/Test", "health check")
			.forEach((field, name) -> {
				if (!config.at(field).equals(image.at(field))) {
					config.at(field)
						.forEach((word) -> texts.add(new Text("a value in the " + name, word.asString(""))));
				}
			});
		settings.json()
			.at("/LogConfig/Config")
			.forEachEntry((name, value) -> texts.add(new Text("the log option " + name, value.asString(""))));
		return new SpecTexts(texts);
	}

	/** Adds the texts that often have a variable, and never a secret. */
	static SpecTexts allOf(JsonNode config, HostConfig settings, JsonNode image) {
		List<Text> texts = new ArrayList<>(of(config, settings, image).texts());
		CreateRequest spec = new CreateRequest(config);
		texts.add(new Text("the image", spec.image()));
		spec.labels()
			.propertyNames()
			.stream()
			.filter((name) -> !name.startsWith("com.docker.compose."))
			.forEach((name) -> texts.add(new Text("the label " + name, spec.label(name))));
		settings.binds().forEach((bind) -> texts.add(new Text("the mount " + (bind + ":").split(":", -1)[1], bind)));
		settings.mounts().forEach((mount) -> texts.add(new Text("the mount " + mount.target(), mount.source())));
		settings.bindings()
			.forEach((port) -> texts.add(new Text("a published port", port.hostIp() + ":" + port.hostPort())));
		return new SpecTexts(texts);
	}

	/**
	 * Returns the texts that a replacement has only with a default in the place of a
	 * value.
	 */
	SpecTexts defaultedIn(SpecTexts replacement, String value, String fallback) {
		return new SpecTexts(containing(value.isEmpty() ? null : value).stream()
			.filter((text) -> !replacement.texts().contains(text)
					&& replacement.texts().contains(new Text(text.place(), text.value().replace(value, fallback))))
			.toList());
	}

	List<Text> containing(@Nullable String value) {
		return this.texts.stream().filter((text) -> value != null && text.value().contains(value)).toList();
	}

	Stream<String> places() {
		return this.texts.stream().map(Text::place).distinct().sorted();
	}

	/**
	 * Returns the texts that a replacement has only without some of the values. Another
	 * value is an ordinary change, and so is a variable that the file has lost.
	 */
	SpecTexts emptiedIn(SpecTexts replacement, List<String> values) {
		Pattern any = Pattern.compile(values.stream()
			.filter((value) -> !value.isEmpty())
			.sorted(Comparator.comparingInt(String::length).reversed())
			.map(Pattern::quote)
			.reduce((one, other) -> one + "|" + other)
			.orElse("(?!)"));
		Set<Text> wanted = Set.copyOf(replacement.texts());
		List<Text> gone = this.texts.stream().filter((text) -> !wanted.contains(text)).toList();
		// compose splits a command after it has put in the variables, so an empty one
		// leaves no word
		Set<Text> words = gone.stream().filter((text) -> values.contains(text.value())).collect(Collectors.toSet());
		Map<String, List<Text>> rest = this.texts.stream()
			.filter((text) -> !words.contains(text))
			.collect(Collectors.groupingBy(Text::place));
		rest.entrySet().retainAll(replacement.texts().stream().collect(Collectors.groupingBy(Text::place)).entrySet());
		return new SpecTexts(gone.stream()
			.filter((text) -> rest.containsKey(text.place()) || without(any, text.value(), MOST_CHOICES)
				.anyMatch((shorter) -> wanted.contains(new Text(text.place(), shorter))))
			.toList());
	}

	/**
	 * A value can also be in a text by chance, and a shell can have some of the values.
	 */
	private static Stream<String> without(Pattern values, String text, int choices) {
		Matcher found = values.matcher(text);
		if (choices == 0 || !found.find()) {
			return Stream.of(text, found.replaceAll("")).distinct();
		}
		return without(values, text.substring(found.end()), choices - 1).flatMap(
				(rest) -> Stream.of(text.substring(0, found.start()) + rest, text.substring(0, found.end()) + rest));
	}

	/**
	 * One such text, as a variable or a word of a command.
	 *
	 * @param place names it in a message
	 */
	record Text(String place, String value) {
	}

}
