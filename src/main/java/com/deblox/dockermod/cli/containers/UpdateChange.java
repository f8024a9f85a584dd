package com.deblox.dockermod.cli.containers;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.formats.DockerSize;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options of {@code dockermod update} that say what changes.
 */
final class UpdateChange {

	private static final String PORT = "(?<port>\\d{1,5})(?<protocol>/(?:tcp|udp|sctp))?";

	private static final Pattern UNPUBLISHED = Pattern.compile(PORT);

	private static final Pattern PUBLISHED = Pattern
		.compile("(?:(?:(?<address>[\\d.]+|\\[[\\p{XDigit}:.]+]):)?(?<host>\\d{0,5}):)?" + PORT);

	private static final Pattern CPUS = Pattern.compile("\\d{0,4}\\.?\\d{1,5}");

	@Option(names = "--image", paramLabel = "IMAGE",
			description = "Another image. Without it, and without other changes, the newest image of the same tag")
	private @Nullable String image;

	@Option(names = { "-e", "--env" }, paramLabel = "NAME[=VALUE]",
			description = "Set a variable. Without '=', remove it")
	private List<String> env = new ArrayList<>();

	@Option(names = "--publish", paramLabel = "HOST_PORT:PORT",
			description = "Publish a port as 'docker run' does. This replaces the former ports of the host for it")
	private List<String> published = new ArrayList<>();

	@Option(names = "--unpublish", paramLabel = "PORT", description = "Publish a port of the container no more")
	private List<String> unpublished = new ArrayList<>();

	@Option(names = { "-m", "--memory" }, paramLabel = "SIZE",
			description = "Limit the memory, as in 512m. 0 removes the limit")
	private @Nullable String memory;

	@Option(names = "--cpus", paramLabel = "NUMBER", description = "Limit the CPUs, as in 1.5. 0 removes the limit")
	private @Nullable String cpus;

	@Option(names = "--spec", paramLabel = "JSON",
			description = "Any other change, as a JSON merge patch for Docker's create request: '{\"User\": \"www\"}'")
	private String spec = "{}";

	@Option(names = "--keep-image",
			description = "Keep the image that the container runs, also if its tag means a newer one")
	private boolean keepsImage;

	@Option(names = "--keep-going",
			description = "After a failure, go on with the containers of other images and services")
	private boolean keepsGoing;

	@Option(names = "--accept-differences", description = "Go on if the new container lacks a setting of the old one")
	private boolean acceptsDifferences;

	/** Returns the body of the request; it is empty without an option. */
	ObjectNode toJson() {
		ObjectNode change = JsonNodeFactory.instance.objectNode();
		if (this.image != null) {
			change.put("image", this.image);
		}
		Map.of("keepImage", this.keepsImage, "keepGoing", this.keepsGoing, "acceptDifferences", this.acceptsDifferences)
			.forEach((field, isSet) -> {
				if (isSet) {
					change.put(field, true);
				}
			});
		for (String variable : this.env) {
			String[] parts = variable.split("=", 2);
			change.withObject("/env").put(parts[0], (parts.length > 1) ? parts[1] : null);
		}
		ObjectNode patch = readSpec();
		addPorts(patch);
		if (this.memory != null) {
			long size = DockerSize.parse(this.memory);
			if (size < 0) {
				throw invalid("--memory", this.memory, "512m or 2g");
			}
			object(patch, "/HostConfig").put("Memory", size);
		}
		if (this.cpus != null) {
			object(patch, "/HostConfig").put("NanoCpus",
					new BigDecimal(match(CPUS, "--cpus", this.cpus, "1.5").group()).movePointRight(9).longValue());
		}
		return patch.isEmpty() ? change : change.set("spec", patch);
	}

	private void addPorts(ObjectNode patch) {
		ObjectNode ports = JsonNodeFactory.instance.objectNode();
		this.unpublished
			.forEach((text) -> ports.putNull(portOf(match(UNPUBLISHED, "--unpublish", text, "80 or 53/udp"))));
		for (String text : this.published) {
			Matcher binding = match(PUBLISHED, "--publish", text, "8080:80 or 127.0.0.1:53:53/udp");
			ports.withArrayProperty(portOf(binding))
				.addObject()
				.put("HostIp", Objects.toString(binding.group("address"), "").replaceAll("[\\[\\]]", ""))
				.put("HostPort", Objects.toString(binding.group("host"), ""));
		}
		if (!ports.isEmpty()) {
			object(patch, "/HostConfig/PortBindings").setAll(ports);
		}
	}

	private static ObjectNode object(ObjectNode patch, String path) {
		return patch.withObject(path, JsonNode.OverwriteMode.ALL, false);
	}

	private static String portOf(Matcher port) {
		return port.group("port") + Objects.toString(port.group("protocol"), "/tcp");
	}

	private static Matcher match(Pattern pattern, String option, String value, String example) {
		Matcher matcher = pattern.matcher(value);
		if (!matcher.matches()) {
			throw invalid(option, value, example);
		}
		return matcher;
	}

	private static CommandException invalid(String option, String value, String example) {
		return new CommandException(ExitStatus.USAGE, option + " is '" + value + "': write it as in " + example);
	}

	private ObjectNode readSpec() {
		String error = "--spec is no JSON object: write it as in '{\"User\": \"www\"}'";
		try {
			if (CliJson.read(this.spec) instanceof ObjectNode patch) {
				return patch;
			}
			throw new CommandException(ExitStatus.USAGE, error);
		}
		catch (JacksonException ex) {
			throw new CommandException(ExitStatus.USAGE, error, ex);
		}
	}

}
