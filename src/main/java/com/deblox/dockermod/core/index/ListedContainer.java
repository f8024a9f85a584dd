package com.deblox.dockermod.core.index;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The fields of one container in a daemon's list that the index needs. An idle node reads
 * the whole list again and again, so this class skips all others, and builds no tree. A
 * field that is missing, or of another type, is empty.
 */
final class ListedContainer {

	/**
	 * Matches the operator of a hard placement rule: one without the tilde of a
	 * preference.
	 */
	private static final Pattern HARD_RULE = Pattern.compile("[=!]=(?!~)");

	String id = "";

	String image = "";

	String state = "";

	String status = "";

	long created;

	final List<String> names = new ArrayList<>();

	/** Those of {@link ContainerEntry#LABELS}. */
	final Map<String, String> labels = new HashMap<>();

	final List<String> networks = new ArrayList<>();

	/** Its IPv4 addresses that a user has fixed, or a node has chosen. */
	final List<String> addresses = new ArrayList<>();

	/** The sources of its binds, and the names of its volumes. */
	final List<String> mounts = new ArrayList<>();

	/** The sources of its read-only binds. */
	final List<String> readOnly = new ArrayList<>();

	final Set<ReplicaTrait> traits = EnumSet.noneOf(ReplicaTrait.class);

	/** Whether compose has created it. */
	boolean isOfCompose;

	private final JsonParser parser;

	/** Reads the object at the parser's position. */
	ListedContainer(JsonParser parser) {
		this.parser = parser;
		forEachField(this::read);
	}

	private void read(String field) {
		switch (field) {
			case "Id" -> this.id = text();
			case "Image" -> this.image = text();
			case "State" -> this.state = text();
			case "Status" -> this.status = text();
			case "Created" -> this.created = this.parser.getValueAsLong(0);
			case "Names" -> forEachElement(() -> this.names.add(text()));
			case "Labels" -> forEachField(this::readLabel);
			case "NetworkSettings" -> forEachField(this::readNetworks);
			case "Ports" -> forEachElement(
					() -> forEachField((name) -> note(ReplicaTrait.PUBLISHED_PORT, name.equals("PublicPort"))));
			case "Mounts" -> forEachElement(this::readMount);
			default -> {
				// the index does not need it
			}
		}
	}

	private void readLabel(String name) {
		if (ContainerEntry.LABELS.contains(name)) {
			this.labels.put(name, text());
		}
		switch (name) {
			case Labels.ONE_OFF -> {
				this.isOfCompose = true;
				note(ReplicaTrait.ONE_OFF, text().equals("True"));
			}
			case "com.docker.swarm.constraints", "com.docker.swarm.whitelists" ->
				note(ReplicaTrait.CONSTRAINT, HARD_RULE.matcher(text()).find());
			case "com.docker.swarm.affinities" -> note(ReplicaTrait.AFFINITY, HARD_RULE.matcher(text()).find());
			default -> {
				// no trait depends on it
			}
		}
	}

	private void note(ReplicaTrait trait, boolean isPresent) {
		if (isPresent) {
			this.traits.add(trait);
		}
	}

	private void readNetworks(String field) {
		if (field.equals("Networks")) {
			forEachField((network) -> {
				this.networks.add(network);
				forEachField(this::readEndpoint);
			});
		}
	}

	private void readEndpoint(String field) {
		if (field.equals("IPAMConfig")) {
			forEachField((name) -> {
				note(ReplicaTrait.FIXED_ADDRESS, name.equals("IPv6Address") && !text().isEmpty());
				if (name.equals("IPv4Address") && !text().isEmpty()) {
					this.addresses.add(text());
				}
			});
		}
	}

	private void readMount() {
		Map<String, String> mount = new HashMap<>();
		forEachField((field) -> mount.put(field, text()));
		note(ReplicaTrait.ANONYMOUS_VOLUME, DockerFormat.isId(mount.getOrDefault("Name", "")));
		switch (mount.getOrDefault("Type", "")) {
			case "bind" -> {
				this.mounts.add(mount.getOrDefault("Source", ""));
				if ("false".equals(mount.get("RW"))) {
					this.readOnly.add(this.mounts.getLast());
				}
			}
			case "volume" -> this.mounts.add(mount.getOrDefault("Name", ""));
			default -> {
				// no other container can refer to it
			}
		}
	}

	private String text() {
		return this.parser.getValueAsString("");
	}

	/** The reader gets each name, with the parser at its value, and need not read it. */
	private void forEachField(Consumer<String> reader) {
		if (this.parser.isExpectedStartObjectToken()) {
			for (String name = this.parser.nextName(); name != null; name = this.parser.nextName()) {
				this.parser.nextToken();
				reader.accept(name);
				this.parser.skipChildren();
			}
		}
		this.parser.skipChildren();
	}

	private void forEachElement(Runnable reader) {
		if (this.parser.isExpectedStartArrayToken()) {
			while (this.parser.nextToken() != JsonToken.END_ARRAY) {
				reader.run();
				this.parser.skipChildren();
			}
		}
	}

}
