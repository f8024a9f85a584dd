package com.deblox.dockermod.features.compose;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.formats.ComposeMount;
import com.deblox.dockermod.base.formats.ComposeService;
import com.deblox.dockermod.base.formats.ComposeText;
import com.deblox.dockermod.base.formats.ComposeVolume;
import com.deblox.dockermod.base.formats.InactiveServices;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.projects.Dependency;
import com.deblox.dockermod.core.projects.Project;
import com.deblox.dockermod.features.projectfiles.DeployOptions;
import com.deblox.dockermod.features.projectfiles.FileVolumes;
import com.deblox.dockermod.features.projectfiles.MountedFile;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A project as {@code docker compose config} prints it: one JSON document, with all
 * files, variables and paths resolved. Compose creates the same containers from it as
 * from the files. Each {@code $} in its strings is doubled.
 */
public final class ComposeModel {

	private static final Pattern ENV_FILE = Pattern.compile("(?<![a-z])env(?![a-z])");

	private static final String PLATFORM = "DOCKER_DEFAULT_PLATFORM";

	private final String project;

	private final String folder;

	private final ObjectNode json;

	private final Map<String, String> variables = new HashMap<>(Map.of("COMPOSE_DISABLE_ENV_FILE", "true"));

	private final Set<String> kept = new HashSet<>();

	/** A model for each service whose profile is off. */
	private final Map<String, ComposeModel> inactive = new TreeMap<>();

	private final Set<MountedFile> files = new LinkedHashSet<>();

	/** The {@code config.json} of compose. */
	private String config = "{}";

	private final ModelSecrets secrets;

	public ComposeModel(String project, String folder, ObjectNode json) {
		this(project, folder, json, new ModelSecrets(new ProjectName("", project), Map.of()));
	}

	ComposeModel(String project, String folder, ObjectNode json, ModelSecrets secrets) {
		this.secrets = secrets;
		this.project = project;
		this.folder = folder;
		this.json = json;
		// compose has left out the services of inactive profiles
		for (ObjectNode service : services().values()) {

			if (service.get("depends_on") instanceof ObjectNode needed) {
				needed.retain(json.path("services").propertyNames());
			}
			scaleDownIfScheduled(service);
		}
	}

	/** Keeps compose from starting a service that has a schedule. */
	static void scaleDownIfScheduled(ObjectNode service) {
		if (new ComposeService("", service).isScheduled()) {
			service.put("scale", 0).path("deploy").asObjectOpt().ifPresent((deploy) -> deploy.remove("replicas"));
		}
	}

	public ComposeModel copy() {
		ComposeModel copy = with(this.json.deepCopy());
		copy.kept.addAll(this.kept);
		return copy;
	}

	/** Returns a model with one service, and with what that uses. */
	public ComposeModel only(String service) {
		ComposeModel part = with(InactiveServices.only(service, this.json));
		List<String> paths = service(service).json().findValuesAsString("subpath");
		this.files.stream().filter((file) -> paths.contains(file.subpath())).forEach(part.files::add);
		return part;
	}

	/** The cluster keeps the files of such a service, too. */
	void addInactive(String service, ComposeModel model) {
		this.inactive.put(service, model);
		model.files.stream().filter(MountedFile::isPortable).forEach(this.files::add);
	}

	/** Returns the model of each service to which a deploy gives no container. */
	public Map<String, ComposeModel> tasks() {
		Map<String, ComposeModel> tasks = new TreeMap<>(this.inactive);
		allServices().filter((service) -> service.replicas() == 0)
			.forEach((service) -> tasks.put(service.name(), this));
		return tasks;
	}

	private ComposeModel with(ObjectNode json) {
		ComposeModel copy = new ComposeModel(this.project, this.folder, json, this.secrets);
		copy.config = this.config;
		copy.variables.putAll(this.variables);
		return copy;
	}

	/** Gives compose the proxies and the default platform of the client. */
	void setClient(DeployOptions options) {
		this.config = JsonMapper.shared().writeValueAsString(Map.of("proxies", Map.of("default", options.proxies())));
		String platform = options.variables().getOrDefault(PLATFORM, "");
		if (platform.matches("[\\w./-]+")) {
			this.variables.put(PLATFORM, platform);
		}
	}

	public ModelSecrets secrets() {
		return this.secrets;
	}

	/**
	 * Returns the platform for which a service's image is pulled, or {@code null} for
	 * that of the host.
	 */
	public @Nullable String platformOf(JsonNode service) {
		return service.path("platform").asString(this.variables.get(PLATFORM));
	}

	/**
	 * Returns the text of a config or a secret that a service uses, or an empty string if
	 * that is a file.
	 */
	String contentOf(String section, JsonNode use) {
		JsonNode source = entry(section, use.path("source").asString(""));
		return this.variables.getOrDefault(source.path("environment").asString(""),
				source.path("content").asString(""));
	}

	public String folder() {
		return this.folder;
	}

	/** Returns a section such as {@code configs}, and creates a missing one. */
	public ObjectNode section(String name) {
		return this.json.withObjectProperty(name);
	}

	/** Returns one entry of a section, or a missing node. */
	public JsonNode entry(String section, String name) {
		return this.json.path(section).path(name);
	}

	public Stream<JsonNode> all(String section) {
		return this.json.path(section).valueStream();
	}

	/** Declares the volume of a file as external, because the node creates it. */
	void add(String key, MountedFile file) {
		this.files.add(file);
		section("volumes").putObject(key).put("external", true).put("name", file.volume());
	}

	/** Returns the files that the services mount from the {@link FileVolumes}. */
	public Set<MountedFile> files() {
		return this.files;
	}

	/** Returns the volumes that compose creates. */
	public Stream<ComposeVolume> volumes() {
		return this.json.path("volumes")
			.propertyNames()
			.stream()
			.map(this::volume)
			.filter(ComposeVolume::isCreatedByCompose);
	}

	public ComposeVolume volume(String key) {
		return ComposeVolume.of(this.json, key);
	}

	public ComposeService service(String name) {
		return new ComposeService(name, entry("services", name));
	}

	public Stream<ComposeService> allServices() {
		return ComposeService.allOf(this.json);
	}

	private Stream<ComposeMount> mounts() {
		return allServices().flatMap(ComposeService::mounts);
	}

	public Map<String, ObjectNode> services() {
		Map<String, ObjectNode> services = new TreeMap<>();
		this.json.path("services").forEachEntry((name, service) -> services.put(name, (ObjectNode) service));
		return services;
	}

	/**
	 * Whether a file of the project holds variables, or is the source of a secret. A
	 * mounted file such as {@code envoy.yaml} is neither, and its container must be able
	 * to read it.
	 */
	public boolean isSecret(String name) {
		boolean isMounted = mounts().anyMatch((mount) -> mount.source().endsWith("/" + name));
		return ENV_FILE.matcher(name).find() || (name.contains("env") && !isMounted)
				|| all("secrets").anyMatch((secret) -> ComposeText.of(secret.path("file")).endsWith("/" + name));
	}

	public List<String> images() {
		return services().keySet().stream().map(this::imageOf).toList();
	}

	/** Compose names the image that it builds after the project and the service. */
	public String imageOf(String service) {
		JsonNode image = entry("services", service).path("image");
		return image.isString() ? ComposeText.of(image) : this.project + "-" + service;
	}

	public List<Dependency> dependencies(String service) {
		return entry("services", service).path("depends_on")
			.propertyStream()
			.map((entry) -> new Dependency(entry.getKey(), entry.getValue().path("condition").asString(""),
					entry.getValue().path("restart").asBoolean(false)))
			.toList();
	}

	/** Whether any service depends on one with a condition. */
	public boolean isNeeded(String service, String condition) {
		return services().keySet()
			.stream()
			.flatMap((other) -> dependencies(other).stream())
			.anyMatch((one) -> one.service().equals(service) && one.condition().equals(condition));
	}

	/** Groups the services in their start order. */
	public List<List<String>> levels() {
		return Project.inLevels(services().keySet(),
				(one, other) -> dependencies(one).stream().anyMatch((needed) -> needed.service().equals(other)));
	}

	/** Returns a model with only some of the networks, and without containers. */
	public ComposeModel onlyNetworks(Set<String> names) {
		ObjectNode model = JsonNodeFactory.instance.objectNode();
		ObjectNode used = model.putObject("services")
			.putObject("dockermod")
			.put("image", "none")
			.put("scale", 0)
			.putObject("networks");
		this.json.path("networks").forEachEntry((key, network) -> {
			if (names.contains(ComposeText.of(network.path("name")))) {
				model.withObjectProperty("networks").set(key, network);
				used.putNull(key);
			}
		});
		return new ComposeModel(this.project, this.folder, model);
	}

	/** Sets the images of some services, and keeps compose from pulling newer ones. */
	public void setImages(Map<String, String> images) {
		this.inactive.values().forEach((model) -> model.setImages(images));
		services().forEach((name, service) -> {
			if (images.containsKey(name)) {
				service.put("pull_policy", "missing");
				// a service without an image must not get its default name written out,
				// because compose would see a change and recreate it
				if (service.has("image") || !images.get(name).equals(this.project + "-" + name)) {
					service.put("image", images.get(name));
				}
			}
		});
	}

	/** Whether a service mounts a file of the project's folder, and may write to it. */
	public boolean mayWrite(String name) {
		return writtenPaths().contains(UnixPaths.resolve(this.folder, name));
	}

	/** Returns the sources of the mounts to which a service may write. */
	public Set<String> writtenPaths() {
		return mounts().filter((mount) -> !mount.isReadOnly()).map(ComposeMount::source).collect(Collectors.toSet());
	}

	/** Returns the owners that the labels of the services name. */
	public Set<String> owners() {
		return allServices().map((service) -> service.label(Caller.OWNER)).collect(Collectors.toSet());
	}

	/**
	 * Returns the variables that hold configs and secrets. The model lacks their values.
	 */
	Set<String> neededVariables() {
		return fromVariables().map((each) -> ComposeText.of(each.path("environment"))).collect(Collectors.toSet());
	}

	/**
	 * Sets the values of the configs and secrets that come from variables. Renames each
	 * variable, so that a user's name such as {@code DOCKER_HOST} cannot control compose.
	 */
	void setVariables(Map<String, String> values) {
		fromVariables().forEach((each) -> {
			String name = ComposeProgram.VALUE + this.variables.size();
			this.variables.put(name, values.getOrDefault(ComposeText.of(each.path("environment")), ""));
			each.put("environment", name).remove("content");
		});
	}

	private Stream<ObjectNode> fromVariables() {
		return Stream.of("configs", "secrets")
			.flatMap((section) -> this.json.path(section).valueStream())
			.filter((each) -> each.has("environment"))
			.map(ObjectNode.class::cast);
	}

	/**
	 * Keeps compose from removing the containers of a service whose profile is inactive.
	 */
	void keep(String service) {
		if (!this.json.path("services").has(service)) {
			this.kept.add(service);
		}
	}

	public boolean keeps(String service) {
		return this.kept.contains(service);
	}

	/**
	 * Returns a compose command that reads this model from its standard input, so
	 * {@code docker compose ls} shows a dash as the file.
	 */
	public ComposeProgram.Command command(String... words) {
		ObjectNode input = this.json.deepCopy();
		this.kept.forEach((name) -> input.withObjectProperty("services")
			.putObject(name)
			.put("image", "none")
			.putArray("profiles")
			.add("dockermod-inactive"));
		List<String> arguments = new ArrayList<>(
				List.of("--project-name=" + this.project, "--project-directory=" + this.folder, "--file=-"));
		// the services keep their profiles, because compose before 2.30.2 hashes them
		all("services").flatMap((service) -> service.path("profiles").valueStream().limit(1))
			.distinct()
			.forEach((profile) -> arguments.add("--profile=" + ComposeText.of(profile)));
		arguments.addAll(List.of(words));
		this.secrets.mark(input);
		Map<String, String> values = this.secrets.reveal(this.variables);
		return new ComposeProgram.Command(arguments, values, ComposeText.asYaml(this.secrets.reveal(input)),
				this.config);
	}

	/**
	 * Leaves out the volumes that only some services mount, so that compose creates none
	 * of them.
	 */
	public void dropVolumesOf(Collection<String> names) {
		names
			.forEach((name) -> entry("services", name).asObjectOpt().ifPresent((service) -> service.remove("volumes")));
		section("volumes").retain(mounts().map(ComposeMount::source).toList());
	}

	/** Whether a service gets any file from the folder of the project on the host. */
	public boolean mountsFolder(String name) {
		return sourcesOf(name).anyMatch((path) -> UnixPaths.isIn(path, List.of(this.folder)));
	}

	/**
	 * Returns the paths of the host that a service mounts, also as configs and secrets.
	 */
	public Stream<String> sourcesOf(String name) {
		JsonNode service = entry("services", name);
		Stream<JsonNode> files = Stream.of("configs", "secrets")
			.flatMap((section) -> service.path(section)
				.valueStream()
				.map((use) -> entry(section, use.path("source").asString("")).path("file")));
		return Stream.concat(files.map(ComposeText::of), service(name).mounts().map(ComposeMount::source))
			.filter((path) -> path.startsWith("/"));
	}

}
