package com.deblox.dockermod.core.networks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.NetworkDetails;
import com.deblox.dockermod.base.docker.DockerBridges;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.Engine;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.EngineResponse;
import com.deblox.dockermod.base.labels.Labels;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds subnets that are free on this host: no network of the daemon has them, and the
 * host has no route into them.
 *
 * @param ranges where to look
 * @param spreadRanges where the cluster looks for the subnets of spread networks
 * @param routes the kernel's table of IPv4 routes
 */
public record FreeSubnets(Engine daemon, List<Subnet> ranges, List<Subnet> spreadRanges, Path routes) {

	private static final Logger logger = LoggerFactory.getLogger(FreeSubnets.class);

	private static final Pattern BLANKS = Pattern.compile("\\s+");

	private static final int DESTINATION = 1;

	private static final int GATEWAY = 2;

	private static final int MASK = 7;

	private static final int HEXADECIMAL = 16;

	/**
	 * Finds a free subnet, or returns {@code null}.
	 * @param refused those that the daemon has refused
	 */
	@Nullable Subnet find(Collection<Subnet> refused, EngineRequest request) {
		List<Subnet> taken = new ArrayList<>(refused);
		taken.addAll(taken(Set.of(), request));
		taken.sort(Comparator.comparingLong(Subnet::first));
		return this.ranges.stream()
			.map((range) -> find(range, taken))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Lists the subnets of this host's networks and routes.
	 * @param without the ids in the cluster of networks that do not count
	 */
	public List<Subnet> taken(Collection<String> without, EngineRequest request) {
		return Stream.concat(ofNetworks(without, request).stream(), ofRoutes().stream()).toList();
	}

	private static @Nullable Subnet find(Subnet range, List<Subnet> taken) {
		Subnet candidate = new Subnet(range.first(), NetworksProperties.LENGTH);
		for (Subnet other : taken) {
			if (other.overlaps(candidate)) {
				// the subnet can end in the middle of the next candidate
				candidate = new Subnet(other.end() + candidate.end() - candidate.first() - 1,
						NetworksProperties.LENGTH);
			}
		}
		return (candidate.first() < range.end()) ? candidate : null;
	}

	private List<Subnet> ofNetworks(Collection<String> without, EngineRequest request) {
		EngineRequest list = EngineRequest.of("GET", DockerPath.of("networks"), request.context(), request.deadline());
		try (EngineResponse response = this.daemon.execute(list)) {
			return JsonMapper.shared()
				.readTree(response.readBody())
				.valueStream()
				.filter((network) -> !without
					.contains(new NetworkDetails(network).labels().path(Labels.NETWORK_ID).asString("-")))
				.flatMap((network) -> Subnet.of(network).stream())
				.toList();
		}
		catch (JacksonException ex) {
			// the daemon refuses a subnet of another network itself
			return List.of();
		}
	}

	/**
	 * Like the default route, such a route through a gateway does not tell which
	 * addresses are in use.
	 */
	private boolean isWide(Subnet route) {
		return Stream.concat(this.ranges.stream(), this.spreadRanges.stream())
			.anyMatch((range) -> route.contains(range) && !route.equals(range));
	}

	/** Each line has the destination and its mask in the CPU's byte order. */
	private List<Subnet> ofRoutes() {
		List<Subnet> subnets = new ArrayList<>();
		try {
			List<String> lines = Files.readAllLines(this.routes);
			for (String line : lines.subList(Math.min(1, lines.size()), lines.size())) {
				List<String> fields = BLANKS.splitAsStream(line).toList();
				int length = Integer.bitCount(Integer.parseUnsignedInt(fields.get(MASK), HEXADECIMAL));
				// the daemon lists the subnets of its bridges itself
				if (length > 0 && !DockerBridges.isBridge(fields.getFirst())) {
					int destination = Integer
						.reverseBytes(Integer.parseUnsignedInt(fields.get(DESTINATION), HEXADECIMAL));
					Subnet route = new Subnet(Integer.toUnsignedLong(destination), length);
					if (Integer.parseUnsignedInt(fields.get(GATEWAY), HEXADECIMAL) == 0 || !isWide(route)) {
						subnets.add(route);
					}
				}
			}
		}
		catch (IOException | RuntimeException ex) {
			logger.debug("The routes of this host are unknown", ex);
		}
		return subnets;
	}

}
