package com.deblox.dockermod.app.legacy;

import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

import com.deblox.dockermod.base.settings.Ranges;
import com.deblox.dockermod.base.settings.WrongSettingException;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.CommandLinePropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.util.StringUtils;

/**
 * Translates the command line of DockerMod 1,
 * {@code -conf conf.json -cluster -cluster-host HOST}, into settings. The options have
 * the priority of the command line. The settings in the file override
 * {@code application.yaml}, and environment variables override them.
 */
final class LegacyCommandLine implements EnvironmentPostProcessor, Ordered {

	private static final String COMMAND_LINE = CommandLinePropertySource.COMMAND_LINE_PROPERTY_SOURCE_NAME;

	private static final String SECRET = "dockermod.security.secret";

	private static final ConfigurationPropertyName SERVER_ADDRESS = ConfigurationPropertyName.of("server.address");

	private static final Set<String> FLAGS = Set.of("-cluster", "-ha", "-worker");

	private static final String FAILOVER = "a container fails over if it has a failover policy, "
			+ "such as --label dockermod.failover=on-node-failure";

	/** Options of Vert.x 2 that are ignored, each with the reason. */
	private static final Map<String, String> IGNORED = Map.of("-cluster-port",
			"nodes speak over the members' port, which hazelcast.yaml or dockermod.members.port has", "-instances",
			"one node serves with as many threads as it needs", "-worker", "every request has a thread of its own",
			"-includes", "the jar has all that it needs", "-cp", "the jar has all that it needs", "-ha", FAILOVER,
			"-hagroup", FAILOVER, "-quorum", "there is none");

	private final Log log;

	LegacyCommandLine(DeferredLogFactory logs) {
		this.log = logs.getLog(LegacyCommandLine.class);
	}

	/** After the files of settings are read, because one of them may have the secret. */
	@Override
	public int getOrder() {
		return ConfigDataEnvironmentPostProcessor.ORDER + 1;
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		translate(environment, this.log::warn);
	}

	static void translate(ConfigurableEnvironment environment, Consumer<String> warnings) {
		PropertySource<?> commandLine = environment.getPropertySources().get(COMMAND_LINE);
		Object arguments = (commandLine != null)
				? commandLine.getProperty(CommandLinePropertySource.DEFAULT_NON_OPTION_ARGS_PROPERTY_NAME) : null;
		if (arguments == null || arguments.toString().isEmpty()) {
			return;
		}
		List<String> words = List.of(StringUtils.commaDelimitedListToStringArray(arguments.toString()));
		Map<String, Object> settings = new LinkedHashMap<>();
		settings.put("dockermod.join", false);
		for (int i = 0; i < words.size(); i++) {
			String option = words.get(i);
			String value = FLAGS.contains(option) ? "" : (i + 1 < words.size()) ? words.get(++i) : null;
			switch (option) {
				case "-conf" ->
					readFile(Path.of(required(option, value, "a file with a JSON object")), environment, warnings);
				case "-cluster" -> settings.put("dockermod.join", true);
				case "-cluster-host" ->
					setHost(required(option, value, "an address of this host"), environment, settings);
				default -> ignore(option, value, warnings);
			}
		}
		environment.getPropertySources()
			.addAfter(COMMAND_LINE, new MapPropertySource("options of DockerMod 1", settings));
	}

	private static void readFile(Path file, ConfigurableEnvironment environment, Consumer<String> warnings) {
		environment.getPropertySources()
			.addAfter(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
					new MapPropertySource(file.toString(), LegacyConfFile.read(file, warnings)));
	}

	private static void ignore(String option, @Nullable String value, Consumer<String> warnings) {
		String reason = IGNORED.get(option);
		if (reason == null) {
			throw new WrongSettingException(option
					+ " is no option of a node: use -conf FILE, -cluster, -cluster-host HOST, and each setting as --name=value");
		}
		if (option.equals("-cluster-port")) {
			requirePort(required(option, value, "a port"));
		}
		warnings.accept(option + " has no counterpart: " + reason);
	}

	private static void requirePort(String value) {
		try {
			Ranges.number("-cluster-port", Integer.parseInt(value), 1, Ranges.MAX_PORT);
		}
		catch (NumberFormatException ex) {
			throw new WrongSettingException("-cluster-port is " + value + ": use 1 to " + Ranges.MAX_PORT, ex);
		}
	}

	private static String required(String option, @Nullable String value, String allowed) {
		if (value == null || value.isEmpty() || value.startsWith("-")) {
			throw new WrongSettingException(option + " has no value: use " + allowed);
		}
		return value;
	}

	private static void setHost(String host, ConfigurableEnvironment environment, Map<String, Object> settings) {
		InetAddress address = resolve(host);
		if (!address.isLoopbackAddress() && !environment.containsProperty(SECRET)
				&& !environment.containsProperty(SECRET + "-file")) {
			throw new WrongSettingException("-cluster-host is " + host
					+ ", where every program that connects would be a node: use a loopback address, or any of this "
					+ "host with " + SECRET + "-file or " + SECRET + " set");
		}
		settings.put("dockermod.join", true);
		settings.put("dockermod.members.interface", address.getHostAddress());
		if (!isServerAddressSet(environment)) {
			settings.put("server.address", address.getHostAddress());
		}
	}

	private static InetAddress resolve(String host) {
		try {
			InetAddress address = InetAddress.getByName(host);
			if (NetworkInterface.getByInetAddress(address) != null) {
				return address;
			}
			String digits = address.getHostAddress();
			String which = digits.equals(host) ? "" : "is " + digits + ", an address that ";
			throw wrongHost(host, which + "this host does not have", null);
		}
		catch (UnknownHostException ex) {
			throw wrongHost(host, "no name server and no /etc/hosts knows", ex);
		}
		catch (SocketException ex) {
			throw wrongHost(host, "cannot be looked for among this host's", ex);
		}
	}

	private static WrongSettingException wrongHost(String host, String reason, @Nullable Exception cause) {
		return new WrongSettingException("-cluster-host is " + host + ", which " + reason
				+ ": use an address of this host, as 'ip -brief address' lists them", cause);
	}

	/** Whether the user has set it. The default is in the jar. */
	private static boolean isServerAddressSet(ConfigurableEnvironment environment) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			ConfigurationProperty property = source.getConfigurationProperty(SERVER_ADDRESS);
			if (property != null) {
				return !String.valueOf(property.getOrigin()).contains("class path resource");
			}
		}
		return false;
	}

}
