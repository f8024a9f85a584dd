package com.deblox.dockermod.cluster.discovery;

import java.util.List;
import java.util.Map;

import com.deblox.dockermod.base.docker.HostAddress;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;

/**
 * Updates the node's address from the interface in {@code cluster.yaml}. That file also
 * has the address that the interface had when it was written. An address that is set
 * anywhere else stays as it is, because it can be on another interface on purpose.
 */
public final class FollowedInterface implements EnvironmentPostProcessor {

	private static final String ADDRESS = "server.address";

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		apply(environment);
	}

	/**
	 * Replaces the address of {@code cluster.yaml} by the present one of its interface.
	 */
	public static void apply(ConfigurableEnvironment environment) {
		String written = environment.getProperty(ADDRESS);
		String selector = environment.getProperty(MemberProperties.INTERFACE);
		if (written != null && selector != null && !selector.equals(written) && isOfCluster(environment, written)) {
			apply(environment, written, selector, HostAddress.ofThisHost());
		}
	}

	private static boolean isOfCluster(ConfigurableEnvironment environment, String address) {
		for (PropertySource<?> source : environment.getPropertySources()) {
			if (source.getName().contains("cluster.yaml")
					&& address.equals(String.valueOf(source.getProperty(ADDRESS)))) {
				return true;
			}
		}
		return false;
	}

	static void apply(ConfigurableEnvironment environment, String written, String selector, List<HostAddress> host) {
		String present = HostAddress.following(written, selector, host);
		// an interface can get a second address, such as a floating one
		boolean isAmbiguous = HostAddress.matching(selector, host).size() > 1 && HostAddress.isThere(present, host);
		environment.getPropertySources()
			.addFirst(new MapPropertySource("the address of " + selector,
					Map.of(ADDRESS, present, MemberProperties.INTERFACE, isAmbiguous ? present : selector)));
	}

}
