package com.deblox.dockermod.core.rights;

import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.EngineRequest;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static com.deblox.dockermod.core.rights.AllowedFields.FLAG;
import static com.deblox.dockermod.core.rights.AllowedFields.NAMES;
import static com.deblox.dockermod.core.rights.AllowedFields.NUMBER;
import static com.deblox.dockermod.core.rights.AllowedFields.TEXT;
import static com.deblox.dockermod.core.rights.AllowedFields.TEXTS;
import static com.deblox.dockermod.core.rights.AllowedFields.WORDS;

/**
 * The specs that a user may send for a container: to create it, to update it, and to run
 * a command in it. {@link AllowedFields#write} refuses a field that is not listed here,
 * such as {@code Privileged}. For one request.
 */
final class ContainerSpec {

	private static final int MAX_PROCESSES = 4096;

	/**
	 * A program cannot gain rights that its container does not have, as by {@code sudo}.
	 */
	private static final String NO_NEW_PRIVILEGES = "no-new-privileges";

	/**
	 * Docker's default capabilities, without {@code NET_RAW}, which can forge packets,
	 * and with {@code IPC_LOCK}: locked memory counts against the limit of the container.
	 */
	private static final Set<String> CAPABILITIES = Set.of("AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID",
			"IPC_LOCK", "KILL", "MKNOD", "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT");

	private static final String NET_RAW = "NET_RAW";

	/** These kernel settings apply only to the container's own network and IPC. */
	private static final Pattern SYSCTLS = Pattern.compile("net\\.core\\.somaxconn|net\\.unix\\.max_dgram_qlen"
			+ "|net\\.ipv4\\.(ip_local_port_range|ip_local_reserved_ports|ip_unprivileged_port_start|ping_group_range"
			+ "|tcp_(syncookies|max_syn_backlog|tw_reuse|fin_timeout|keepalive_(time|intvl|probes)|retries2|rmem|wmem))"
			+ "|net\\.ipv6\\.conf\\.(all|default|lo|eth\\d+)\\.disable_ipv6"
			+ "|kernel\\.(shm(max|all|mni|_rmid_forced)|msg(max|mnb|mni)|sem)|fs\\.mqueue\\.(msg|msgsize|queues)_max");

	/** Some clients send their own options, which no daemon knows. */
	private static final AllowedFields.Rule IGNORED = (value, path) -> null;

	private static final AllowedFields EXEC = new AllowedFields()
		.with(FLAG, "AttachStdin", "AttachStdout", "AttachStderr", "Tty")
		.with(WORDS, "Cmd")
		.with(TEXTS, "Env")
		.with(TEXT, "WorkingDir", "User", "DetachKeys")
		.with(IGNORED, "Detach", "Container", "containerId")
		.with(AllowedFields.listOf(NUMBER), "ConsoleSize");

	private static final AllowedFields EXEC_START = new AllowedFields().with(FLAG, "Detach", "Tty")
		.with(IGNORED, "hijack", "stdin")
		.with(AllowedFields.listOf(NUMBER), "ConsoleSize");

	private static final AllowedFields HEALTHCHECK = new AllowedFields().with(TEXTS, "Test")
		.with(NUMBER, "Interval", "Timeout", "Retries", "StartPeriod", "StartInterval");

	private static final AllowedFields RESTART_POLICY = new AllowedFields().with(TEXT, "Name")
		.with(NUMBER, "MaximumRetryCount");

	private static final AllowedFields ULIMIT = new AllowedFields()
		.with(AllowedFields.oneOf("as", "core", "cpu", "data", "fsize", "locks", "memlock", "msgqueue", "nofile",
				"nproc", "rss", "sigpending", "stack"), "Name")
		.with(NUMBER, "Soft", "Hard");

	private final UserObjects objects;

	private final HostPorts ports;

	private final UsersProperties settings;

	private final EngineRequest request;

	private final ContainerReferences references;

	ContainerSpec(UserObjects objects, HostPorts ports, UsersProperties settings, EngineRequest request) {
		this.objects = objects;
		this.ports = ports;
		this.settings = settings;
		this.request = request;
		this.references = new ContainerReferences(objects, request);
	}

	static ObjectNode exec(JsonNode sent) {
		return EXEC.write(sent, "");
	}

	static ObjectNode execStart(JsonNode sent) {
		return EXEC_START.write(sent, "");
	}

	/**
	 * Writes the spec of a new container, with its owner.
	 * @param image its inspected image
	 */
	ObjectNode create(JsonNode sent, JsonNode image) {
		String owner = OwnerLabel.of(sent, this.request.caller());
		MountSpec mounts = new MountSpec(this.settings.folders(), owner);
		AllowedFields fields = new AllowedFields()
			.with(TEXT, "Hostname", "Domainname", "User", "Image", "WorkingDir", "StopSignal")
			.with(FLAG, "AttachStdin", "AttachStdout", "AttachStderr", "Tty", "OpenStdin", "StdinOnce", "ArgsEscaped",
					"NetworkDisabled")
			.with(WORDS, "Cmd", "Entrypoint", "Shell")
			.with(TEXTS, "Env")
			.with(NAMES, "ExposedPorts")
			.with(MountSpec::newVolumes, "Volumes")
			.with(HEALTHCHECK.asRule(), "Healthcheck")
			.with(NUMBER, "StopTimeout")
			.with(IGNORED, "name", "aliases", "authConfig", "platform", "ipv4Address", "ipv6Address")
			.with((labels, path) -> OwnerLabel.write(labels, owner), "Labels")
			.with(hostConfig(mounts).asRule(), "HostConfig")
			.with(new AllowedFields().with(this.references::endpoints, "EndpointsConfig").asRule(), "NetworkingConfig");
		ObjectNode spec = fields.write(sent, "");
		SpecSizes.checkContainer(spec, image, this.references.inheritedMounts(spec));
		this.references.addNetwork(spec);
		mounts.ensureVolumes(this.objects, this.request);
		protect((spec.get("HostConfig") instanceof ObjectNode object) ? object : spec.putObject("HostConfig"));
		Provenance.writeOwner(owner, spec);
		return spec;
	}

	ObjectNode update(JsonNode sent) {
		return resources(new AllowedFields()).with(RESTART_POLICY.asRule(), "RestartPolicy").write(sent, "");
	}

	private AllowedFields hostConfig(MountSpec mounts) {
		return resources(new AllowedFields()).with(FLAG, "AutoRemove", "PublishAllPorts", "ReadonlyRootfs", "Init")
			.with(NUMBER, "ShmSize")
			.with(AllowedFields.listOf(NUMBER), "ConsoleSize")
			.with(TEXTS, "Dns", "DnsOptions", "DnsSearch", "ExtraHosts", "CapDrop", "GroupAdd")
			.with(AllowedFields.textsNamed(SYSCTLS.asMatchPredicate()), "Sysctls")
			.with(ContainerSpec::oomScore, "OomScoreAdj")
			.with(AllowedFields::texts, "Tmpfs")
			.with(RESTART_POLICY.asRule(), "RestartPolicy")
			.with(AllowedFields.listOf(ULIMIT.asRule()), "Ulimits")
			.with(new AllowedFields().with(AllowedFields.oneOf("", "json-file", "local", "none"), "Type")
				.with(LogOptions::check, "Config")
				.asRule(), "LogConfig")
			.with(AllowedFields.oneOf("", "private"), "CgroupnsMode")
			.with(AllowedFields.oneOf("", "local"), "VolumeDriver")
			.with(AllowedFields.oneOf("", "default"), "Isolation")
			.with(AllowedFields.text(this.references::ipcMode), "IpcMode")
			.with(AllowedFields.text(this.references::pidMode), "PidMode")
			.with(AllowedFields.text(this.references::networkMode), "NetworkMode")
			.with(AllowedFields.listOf(AllowedFields.text(ContainerSpec::capability)), "CapAdd")
			.with(AllowedFields.listOf(AllowedFields.text(ContainerSpec::securityOption)), "SecurityOpt")
			.with(AllowedFields.mapOf(AllowedFields.listOf(new AllowedFields().with(TEXT, "HostIp")
				.with(AllowedFields.text(this.ports::check), "HostPort")
				.asRule())), "PortBindings")
			.with(AllowedFields.listOf(AllowedFields.text(mounts::bind)), "Binds")
			.with(AllowedFields.listOf(mounts::mount), "Mounts")
			.with(AllowedFields.listOf(AllowedFields.text((text, path) -> this.references.container(text))),
					"VolumesFrom")
			.with(AllowedFields.listOf(AllowedFields.text((text, path) -> this.references.link(text))), "Links")
			// the client writes this file itself
			.with(IGNORED, "ContainerIDFile");
	}

	private static AllowedFields resources(AllowedFields fields) {
		return fields
			.with(NUMBER, "Memory", "MemoryReservation", "MemorySwap", "MemorySwappiness", "NanoCpus", "CpuShares",
					"CpuPeriod", "CpuQuota")
			.with(TEXT, "CpusetCpus")
			.with(ContainerSpec::processes, "PidsLimit");
	}

	private static JsonNode processes(JsonNode value, String path) {
		long limit = AllowedFields.number(value, path);
		if (limit > MAX_PROCESSES) {
			throw UserRefusals.wrong(path, "at most " + MAX_PROCESSES);
		}
		return JsonNodeFactory.instance.numberNode((limit > 0) ? limit : MAX_PROCESSES);
	}

	/** Adds the limits that apply to each container of a user. */
	private static void protect(ObjectNode hostConfig) {
		hostConfig.putArray("SecurityOpt").add(NO_NEW_PRIVILEGES);
		Set<String> dropped = new LinkedHashSet<>();
		hostConfig.path("CapDrop").forEach((capability) -> dropped.add(capability.asString("")));
		dropped.add(NET_RAW);
		ArrayNode drop = hostConfig.putArray("CapDrop");
		dropped.forEach(drop::add);
		if (!hostConfig.has("PidsLimit")) {
			hostConfig.put("PidsLimit", MAX_PROCESSES);
		}
	}

	private static String capability(String name, String path) {
		String capability = name.toUpperCase(Locale.ROOT).replaceFirst("^CAP_", "");
		if (!CAPABILITIES.contains(capability)) {
			throw UserRefusals.forbiddenValue(name, path);
		}
		return capability;
	}

	private static @Nullable String securityOption(String option, String path) {
		if (!option.matches(NO_NEW_PRIVILEGES + "([:=]true)?")) {
			throw UserRefusals.forbiddenValue(option, path);
		}
		return null;
	}

	/** A lower score would let the kernel kill the processes of others first. */
	private static JsonNode oomScore(JsonNode value, String path) {
		if (AllowedFields.number(value, path) < 0) {
			throw UserRefusals.forbiddenValue(value.toString(), path);
		}
		return value;
	}

	/**
	 * Checks a host configuration that names no container and no network, and creates
	 * nothing.
	 */
	void check(JsonNode hostConfig) {
		hostConfig(new MountSpec(this.settings.folders(), this.request.caller().defaultOwner())).write(hostConfig,
				"HostConfig.");
	}

}
