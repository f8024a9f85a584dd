package com.deblox.dockermod.features.deploys.oneoffs;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.MountPoint;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.DockerFormat;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.features.deploys.checks.TaskSettings;
import com.deblox.dockermod.features.deploys.containers.OomScore;
import com.deblox.dockermod.server.rest.MessageField;
import com.deblox.dockermod.server.web.BadRequests;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a client wants to run in a one-off container of a service. Clients and other
 * versions write these names.
 *
 * @param command empty for that of the service
 * @param env further variables, as {@code NAME=value}
 * @param detach whether it runs without a client
 * @param repair whether it may write to the files of a database
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OneOffCommand(String service, List<String> command, List<String> env, @Nullable String entrypoint,
		@Nullable String user, @Nullable String workdir, boolean tty, boolean detach, boolean repair) {

	private static final List<MessageField> FIELDS = List.of(MessageField.text("service"),
			new MessageField("command", false, "an array of texts",
					(value) -> value.isArray() && value.valueStream().allMatch(JsonNode::isString)),
			MessageField.texts("env"), new MessageField("entrypoint", false, "a text", JsonNode::isString),
			MessageField.text("user"), MessageField.text("workdir"), MessageField.flag("tty"),
			MessageField.flag("detach"), MessageField.flag("repair"));

	/**
	 * Any other label could make a node, a proxy or a scheduler treat it as a replica.
	 */
	private static final List<String> LABELS = List.of(Labels.PROJECT, Labels.SERVICE, Labels.CONFIG_HASH, Labels.HOME,
			Labels.SECRETS, Caller.OWNER);

	/** Reads and checks the body of a request. */
	public static OneOffCommand of(JsonNode body) {
		body.forEachEntry((name, value) -> FIELDS.stream()
			.filter((field) -> field.name().equals(name))
			.findAny()
			.orElseThrow(() -> BadRequests.badRequest("The field \"" + BadRequests.shown(name) + "\" is unknown: use "
					+ FIELDS.stream().map(MessageField::name).collect(Collectors.joining(", "))))
			.check(value));
		if (!body.has("service")) {
			throw FIELDS.getFirst().missing("a one-off container");
		}
		return new OneOffCommand(body.path("service").asString(), DockerFormat.texts(body.path("command")),
				DockerFormat.texts(body.path("env")), body.path("entrypoint").asString(null),
				body.path("user").asString(null), body.path("workdir").asString(null),
				body.path("tty").asBoolean(false), body.path("detach").asBoolean(false),
				body.path("repair").asBoolean(false));
	}

	/** Also protects the data that the {@link DatabaseGuard} does not know. */
	void checkBeside(ContainerSummary replica) {
		if (this.command.isEmpty() && this.entrypoint == null && replica.status().equals("running")
				&& replica.mounts().anyMatch(MountPoint::isWritable)) {
			throw new EngineException(ErrorCode.CONFLICT, null, "This would start the program of " + replica.name()
					+ " a second time on the same data: name a command after the service");
		}
	}

	/**
	 * Turns the spec of a service into that of the one-off container with a name.
	 * @param defaults the {@code Config} of its image
	 */
	void applyTo(ObjectNode spec, String name, JsonNode defaults) {
		boolean isLive = spec.path("Labels").path(Labels.BACKUP).asString("").strip().equals(Labels.BACKUP_LIVE);
		// a backup finds no replica of a task, from which it could read that label
		spec.withObjectProperty("Labels")
			.retain(Stream.concat(LABELS.stream(), Stream.of(Labels.BACKUP).filter((label) -> isLive)).toList())
			.put(Labels.ONE_OFF, "True")
			.put(Labels.RUN, name)
			.put("traefik.enable", "false");
		// Docker's DNS also answers for a host name
		spec.remove(List.of("Hostname", "MacAddress"));
		new CreateRequest(spec).endpoints()
			.forEach((endpoint) -> endpoint.asObject().remove(List.of("Aliases", "IPAMConfig", "MacAddress")));
		spec.withObjectProperty("HostConfig")
			.put("AutoRemove", !this.detach)
			.remove(List.of("RestartPolicy", "PortBindings", "PublishAllPorts"));
		spec.putObject("Healthcheck").putArray("Test").add("NONE");
		List.of("AttachStdin", "AttachStdout", "AttachStderr", "OpenStdin", "StdinOnce")
			.forEach((flag) -> spec.put(flag, !this.detach));
		spec.put("Tty", this.tty);
		OomScore.dieFirstByDefault(spec);
		ObjectNode settings = spec.withObjectProperty("HostConfig");
		if (!this.detach) {
			// a log would show the output to the project's readers and to log collectors
			settings.putObject("LogConfig").put("Type", "none");
		}
		if (!settings.hasNonNull("Init") && (this.entrypoint != null || !hasOwnInit(spec, defaults))) {
			// process 1 ignores each signal that it does not handle, also Ctrl-C
			settings.put("Init", true);
		}
		writeProgram(spec);
	}

	/** The init of s6-overlay runs only as process 1, and tini warns. */
	private static boolean hasOwnInit(JsonNode spec, JsonNode defaults) {
		return (spec.hasNonNull("Entrypoint") ? spec : defaults).path("Entrypoint")
			.path(0)
			.asString("")
			.matches("/init|(.*/)?tini");
	}

	private void writeProgram(ObjectNode spec) {
		Map<String, String> variables = new LinkedHashMap<>();
		Consumer<String> set = (entry) -> variables.put(entry.split("=", 2)[0], entry);
		new CreateRequest(spec).env().forEach(set);
		TaskSettings.OF_PROXIES.forEach(variables::remove);
		this.env.forEach(set);
		variables.values().forEach(spec.putArray("Env")::add);
		if (this.entrypoint != null) {
			spec.putArray("Entrypoint").add(this.entrypoint);
		}
		if (this.entrypoint != null || !this.command.isEmpty()) {
			this.command.forEach(spec.putArray("Cmd")::add);
		}
		if (this.user != null) {
			spec.put("User", this.user);
		}
		if (this.workdir != null) {
			spec.put("WorkingDir", this.workdir);
		}
	}

	/** Leaves out the variables and the arguments, which can hold secrets. */
	@Override
	public String toString() {
		return "OneOffCommand[" + this.service + "]";
	}

}
