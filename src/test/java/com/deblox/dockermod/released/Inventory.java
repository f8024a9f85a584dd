package com.deblox.dockermod.released;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.StringEntry;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.hazelcast.core.HazelcastInstance;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.web.servlet.handler.AbstractUrlHandlerMapping;
import org.springframework.web.servlet.mvc.method.RequestMappingInfo;
import org.springframework.web.servlet.mvc.method.RequestMappingInfoHandlerMapping;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists the names that users and other nodes rely on. The released lists come from the
 * same methods, with the release on the class path.
 */
public final class Inventory {

	private static final Pattern LABEL = Pattern.compile("(\\w+)=\"");

	private Inventory() {
	}

	static Stream<String> settings() throws IOException {
		return resource("settings.txt").lines();
	}

	/** Lists each setting with its declared default, which can be empty. */
	static Stream<String> defaults(Path classes) {
		Map<String, String> defaults = new HashMap<>();
		for (JsonNode setting : JsonMapper.shared()
			.readTree(classes.resolve("META-INF/spring-configuration-metadata.json"))
			.required("properties")) {
			// Several classes can bind the same setting.
			defaults.merge(setting.required("name").asString(), setting.path("defaultValue").toString(),
					(one, other) -> one.equals(other) ? one : one + " or " + other);
		}
		YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
		yaml.setResources(new FileSystemResource(classes.resolve("application.yaml")));
		Objects.requireNonNull(yaml.getObject())
			.forEach((name, value) -> defaults.put(name.toString(), JsonMapper.shared().writeValueAsString(value)));
		return defaults.entrySet().stream().map((setting) -> setting.getKey() + "=" + setting.getValue());
	}

	/** Lists the parameters, fields and values of enums in the OpenAPI description. */
	static Stream<String> api() throws IOException {
		JsonNode api = JsonMapper.shared().readTree(resource("openapi.json"));
		List<String> entries = new ArrayList<>();
		api.path("paths").forEachEntry((path, methods) -> methods.forEachEntry((method, operation) -> {
			for (JsonNode parameter : operation.path("parameters")) {
				JsonNode resolved = parameter.has("$ref") ? api.at(parameter.path("$ref").asString().substring(1))
						: parameter;
				addSchema(method.toUpperCase(Locale.ROOT) + " " + path + " " + resolved.path("name").asString(),
						resolved.path("schema"), entries);
			}
		}));
		api.at("/components/schemas").forEachEntry((name, schema) -> addSchema(name, schema, entries));
		return entries.stream();
	}

	private static void addSchema(String name, JsonNode schema, List<String> entries) {
		entries.add(name);
		schema.path("enum").forEach((value) -> entries.add(name + " = " + value.asString()));
		schema.path("properties").forEachEntry((field, part) -> addSchema(name + "." + field, part, entries));
		schema.path("allOf").forEach((part) -> addSchema(name, part, entries));
		schema.optional("items").ifPresent((items) -> addSchema(name, items, entries));
	}

	private static String resource(String name) throws IOException {
		return new ClassPathResource(name).getContentAsString(StandardCharsets.UTF_8);
	}

	/** Lists a command, its flags, and the same for its subcommands. */
	public static Stream<String> commands(String name, CommandLine command) {
		Stream<String> flags = command.getCommandSpec()
			.options()
			.stream()
			.flatMap((option) -> Stream.of(option.names())
				.map((flag) -> name + " " + flag + ((option.arity().min() > 0) ? " VALUE" : "")));
		Stream<String> below = command.getSubcommands()
			.entrySet()
			.stream()
			.flatMap((each) -> commands(name + " " + each.getKey(), each.getValue()));
		return Stream.concat(Stream.of(name), Stream.concat(flags, below));
	}

	/** Lists the string constants in the classes below a folder. */
	static Stream<String> constants(Path classes) throws IOException {
		Set<String> constants = new HashSet<>();
		try (Stream<Path> files = Files.walk(classes)) {
			for (Path file : files.filter((path) -> path.toString().endsWith(".class")).toList()) {
				for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
					if (entry instanceof StringEntry text) {
						// In a concatenation, this character stands for each variable.
						constants.addAll(List.of(text.stringValue().split("\1", -1)));
					}
				}
			}
		}
		return constants.stream();
	}

	/** Lists the routes of Spring. Those for all methods have only a path. */
	public static Stream<String> routes(ApplicationContext node) {
		List<String> routes = new ArrayList<>();
		for (RequestMappingInfoHandlerMapping mapping : node.getBeansOfType(RequestMappingInfoHandlerMapping.class)
			.values()) {
			for (RequestMappingInfo route : mapping.getHandlerMethods().keySet()) {
				route.getMethodsCondition()
					.getMethods()
					.forEach((method) -> route.getPatternValues().forEach((path) -> routes.add(method + " " + path)));
				if (route.getMethodsCondition().isEmpty()) {
					routes.addAll(route.getPatternValues());
				}
			}
		}
		node.getBeansOfType(AbstractUrlHandlerMapping.class)
			.values()
			.forEach((mapping) -> routes.addAll(mapping.getHandlerMap().keySet()));
		return routes.stream().map((route) -> route.replaceAll("\\{\\w+}", "{}"));
	}

	/** Lists the type and the labels of each of DockerMod's metrics. */
	static Stream<String> metrics(String scrape) {
		return scrape.lines()
			.flatMap((line) -> line.startsWith("dockermod_")
					? LABEL.matcher(line)
						.results()
						.map((label) -> line.substring(0, line.indexOf('{')) + " label " + label.group(1))
					: Stream.of(line.replace("# TYPE ", "")))
			.filter((entry) -> entry.startsWith("dockermod_"));
	}

	static Stream<String> hazelcast(HazelcastInstance member) {
		List<String> entries = new ArrayList<>();
		member.getDistributedObjects()
			.forEach((object) -> entries.add(object.getServiceName() + " " + object.getName()));
		member.getConfig().getExecutorConfigs().keySet().forEach((name) -> entries.add("executor " + name));
		member.getCluster()
			.getLocalMember()
			.getAttributes()
			.keySet()
			.forEach((name) -> entries.add("attribute " + name));
		// Members that differ in one of these refuse each other.
		entries.add("partitions " + member.getPartitionService().getPartitions().size());
		entries.add("version " + member.getCluster().getClusterVersion());
		return entries.stream();
	}

	/**
	 * Lists the files that the beans of a node use in its state folder. Most of them
	 * exist only after a change at a daemon, so a listing of the folder would miss them.
	 */
	static Stream<String> stateFiles(ApplicationContext node) {
		Path folder = Path.of(node.getEnvironment().getRequiredProperty("dockermod.members.remembered"))
			.resolveSibling("");
		Set<Object> reached = Collections.newSetFromMap(new IdentityHashMap<>());
		node.getBeansOfType(Object.class, false, false).values().forEach((bean) -> reach(bean, reached));
		return reached.stream()
			.filter(Path.class::isInstance)
			.map(Path.class::cast)
			.filter((path) -> path.startsWith(folder) && !path.equals(folder))
			.map((path) -> folder.relativize(path).toString());
	}

	private static void reach(@Nullable Object value, Set<Object> reached) {
		if (value != null && reached.add(value) && FieldValues.isOfProduct(value)) {
			FieldValues.forEachField(value, (name, field) -> reach(field, reached));
		}
	}

}
