package com.deblox.dockermod.core.networks;

import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.NodeResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A host's answer to the question whether it can have overlays. Other versions read the
 * names of the components.
 *
 * @param rights the privilege or program that its node lacks, with the remedy, or an
 * empty text
 * @param wireGuard the same for WireGuard
 * @param encrypts whether it refuses overlays without encryption
 * @param mtu the size of the largest packet to other hosts
 * @param taken the subnets of its routes and networks, without the networks of the
 * question
 * @param fixed the addresses that its containers have outside its slices of these
 * networks
 * @param lookedUp the addresses in these networks that its running containers can have
 * looked up, or {@code null} from the latest release
 */
public record OverlayHost(String rights, String wireGuard, boolean encrypts, int mtu, List<String> taken,
		List<String> fixed, @Nullable List<String> lookedUp) {

	/** The path of the query. The parameter {@link #NETWORKS} is optional. */
	public static final DockerPath PATH = DockerPath.of("networks", "overlay", "host");

	/** The parameter with the ids of some networks, with commas between them. */
	public static final String NETWORKS = "networks";

	/**
	 * Reads the response of a host, or returns {@code null} if it did not answer.
	 */
	public static @Nullable OverlayHost of(NodeResponse response) {
		JsonNode json = response.json();
		return (json != null) ? JsonMapper.shared().treeToValue(json, OverlayHost.class) : null;
	}

	public List<Subnet> subnets() {
		return this.taken.stream().map(Subnet::parse).filter(Objects::nonNull).toList();
	}

	/** Returns the host as it is once the network with some subnets is removed. */
	public OverlayHost without(List<Subnet> freed) {
		List<String> left = subnets().stream()
			.filter((subnet) -> freed.stream().noneMatch((other) -> other.contains(subnet)))
			.map(Subnet::toString)
			.toList();
		return new OverlayHost(this.rights, this.wireGuard, this.encrypts, this.mtu, left, this.fixed, this.lookedUp);
	}

	/**
	 * Checks whether the host can have an overlay.
	 * @return the reason against it with the remedy, or {@code null} if there is none
	 */
	public @Nullable String refuse(Overlay overlay) {
		if (!this.rights.isEmpty()) {
			return this.rights;
		}
		if (overlay.encrypted() && !this.wireGuard.isEmpty()) {
			return this.wireGuard;
		}
		if (!overlay.encrypted() && this.encrypts) {
			return "the network has no encryption, and this host demands it: give dockermod.overlay.encrypted "
					+ "the same value on all nodes, and create the network again";
		}
		return subnets().stream()
			.filter(overlay.subnet()::overlaps)
			.map((subnet) -> "a route or network of this host, " + subnet + ", overlaps the subnet " + overlay.subnet()
					+ ": remove it, or give the network another subnet")
			.findFirst()
			.orElse(null);
	}

}
