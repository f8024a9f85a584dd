package com.deblox.dockermod.features.overlay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.deblox.dockermod.base.formats.DockerFormat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes the DNS settings with which the daemon passes a container's queries on to the
 * name servers of its overlays.
 */
record DnsSettings(HostResolvers host) {

	private static final String SERVERS = "Dns";

	private static final String OPTIONS = "DnsOptions";

	private static final String NDOTS = "ndots";

	private static final Pattern SEARCHES_FIRST = Pattern.compile("ndots:0*[1-9]\\d*");

	/**
	 * An option that changes nothing, because it is the default of all resolvers. It
	 * fills an empty list, for which Docker would use the host's options.
	 */
	private static final String NEUTRAL_OPTION = "attempts:2";

	/**
	 * Whether the servers after a container's gateways are those of its host. The node
	 * notes this by repeating the first gateway at the end of the list, where it does no
	 * harm.
	 */
	static boolean usesHostServers(JsonNode hostConfig) {
		List<String> servers = DockerFormat.texts(hostConfig.path(SERVERS));
		return servers.size() > 1 && servers.getFirst().equals(servers.getLast());
	}

	/** Whether a container's queries reach the name server of one of some overlays. */
	static boolean asksOneOf(JsonNode hostConfig, List<LocalNetwork> networks) {
		return !hasNdots(hostConfig) && networks.stream()
			.map(LocalNetwork::gateway)
			.anyMatch(DockerFormat.texts(hostConfig.path(SERVERS))::contains);
	}

	/** Whether a container has its own {@code ndots}, which older nodes left in place. */
	static boolean hasNdots(JsonNode hostConfig) {
		return DockerFormat.texts(hostConfig.path(OPTIONS)).stream().anyMatch((option) -> option.startsWith(NDOTS));
	}

	/**
	 * Whether a spec recreates a container of one of some overlays, as in an update, a
	 * move or a failover. Its first server then is the gateway of some host.
	 */
	static boolean isRecreation(JsonNode hostConfig, List<LocalNetwork> networks) {
		String first = hostConfig.path(SERVERS).path(0).asString("");
		return networks.stream()
			.map(LocalNetwork::overlay)
			.filter((overlay) -> overlay.subnet().hasAddress(first))
			.anyMatch((overlay) -> IntStream.range(0, overlay.slices())
				.anyMatch((slice) -> overlay.withSlice(slice).gateway().equals(first)));
	}

	/**
	 * Puts the name server before a container's servers, of which Docker then asks only
	 * two. One gateway answers for all overlays.
	 * @param networks its overlays, the most important first
	 * @param gateways how many of their gateways to name
	 * @param isGateway knows the gateways of all hosts: a copy of an inspected container
	 * has those of its former host
	 */
	void writeServers(ObjectNode hostConfig, List<LocalNetwork> networks, int gateways, Predicate<String> isGateway) {
		List<String> named = DockerFormat.texts(hostConfig.path(SERVERS));
		boolean isCopy = usesHostServers(hostConfig)
				&& networks.stream().anyMatch((network) -> network.overlay().subnet().hasAddress(named.getFirst()));
		List<String> own = isCopy ? List.of() : named.stream().filter(isGateway.negate()).toList();
		Stream
			.concat(networks.stream().limit(gateways).map(LocalNetwork::gateway),
					(own.isEmpty() ? this.host.find() : own).stream())
			.distinct()
			.forEach(hostConfig.putArray(SERVERS)::add);
		if (own.isEmpty()) {
			hostConfig.withArrayProperty(SERVERS).add(networks.getFirst().gateway());
		}
	}

	/**
	 * Removes {@code ndots}, because with any value of it, the daemon does not pass a
	 * name without a dot on to the overlay's name server.
	 */
	void writeOptions(ObjectNode hostConfig) {
		List<String> options = options(hostConfig);
		List<String> others = options.stream().filter((option) -> !option.startsWith(NDOTS)).toList();
		if (others.size() < options.size()) {
			(others.isEmpty() ? List.of(NEUTRAL_OPTION) : others).forEach(hostConfig.putArray(OPTIONS)::add);
		}
	}

	/**
	 * Describes the settings for which {@code ndots} matters, so that it cannot be
	 * removed: without it, musl uses no search domain, and glibc uses them last.
	 * @return the settings, or {@code null} if it changes no answer
	 */
	@Nullable String findNeededNdots(JsonNode hostConfig) {
		List<String> ndots = options(hostConfig).stream().filter((option) -> option.startsWith(NDOTS)).toList();
		List<String> own = DockerFormat.texts(hostConfig.path("DnsSearch"));
		List<String> domains = (own.isEmpty() ? this.host.searchDomains() : own).stream()
			.filter((domain) -> !domain.equals("."))
			.toList();
		return (ndots.isEmpty() || domains.isEmpty() || !SEARCHES_FIRST.matcher(ndots.getLast()).matches()) ? null
				: "DNS option " + ndots.getLast() + " with the search domain " + domains.getFirst();
	}

	/** Returns the problems of the host, each with its remedy after the last colon. */
	List<String> findProblems() {
		List<String> problems = new ArrayList<>();
		if (this.host.find().isEmpty() && this.host.findForNode().isEmpty()) {
			problems.add("its containers get no name server for other names than their own: "
					+ "set \"dns\" in /etc/docker/daemon.json");
		}
		String ndots = findNeededNdots(MissingNode.getInstance());
		if (ndots != null) {
			problems.add("containers get the " + ndots + ", which spread networks refuse: "
					+ "set \"dns-opts\" to [\"ndots:0\"] in /etc/docker/daemon.json");
		}
		return problems;
	}

	private List<String> options(JsonNode hostConfig) {
		List<String> own = DockerFormat.texts(hostConfig.path(OPTIONS));
		return own.isEmpty() ? this.host.options() : own;
	}

}
