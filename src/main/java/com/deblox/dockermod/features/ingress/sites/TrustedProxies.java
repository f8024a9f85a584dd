package com.deblox.dockermod.features.ingress.sites;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import com.deblox.dockermod.server.web.BadRequests;
import org.springframework.security.web.util.matcher.IpAddressMatcher;

/**
 * The load balancers and CDNs that may name the address of a visitor. Each is trusted in
 * one way only: one that passes TCP on would also pass a visitor's own headers. Other
 * versions read the names of the components.
 *
 * @param headers the addresses and networks that send {@code X-Forwarded-For}
 * @param proxyProtocol those that speak the PROXY protocol
 */
public record TrustedProxies(List<String> headers, List<String> proxyProtocol) {

	public static final TrustedProxies NONE = new TrustedProxies(List.of(), List.of());

	/** The rules of each site repeat them. */
	private static final int MOST = 200;

	public List<String> all() {
		return Stream.concat(this.headers.stream(), this.proxyProtocol.stream()).toList();
	}

	/**
	 * Returns the last address of {@code X-Forwarded-For} that is not trusted, or else
	 * the first.
	 */
	public String visitorIn(String addresses) {
		String[] hops = addresses.split(",", -1);
		int last = hops.length - 1;
		while (last > 0 && includes(hops[last].strip())) {
			last--;
		}
		return hops[last].strip();
	}

	/** The matcher gets only literals, so it never asks a name server. */
	private boolean includes(String address) {
		return !address.contains("/") && MiddlewareTypes.isNetwork(address) && all().stream()
			.anyMatch(
					(network) -> MiddlewareTypes.isNetwork(network) && new IpAddressMatcher(network).matches(address));
	}

	/** Says what is wrong with them, and how to fix it. */
	public Optional<String> findFlaw() {
		if (all().size() > MOST) {
			return Optional.of("These are more than " + MOST + " addresses: name whole networks, as in 192.0.2.0/24");
		}
		for (String address : all()) {
			if (!MiddlewareTypes.isNetwork(address)) {
				return Optional.of("\"" + BadRequests.shown(address)
						+ "\" is no address or network: write it as in 192.0.2.1 or 192.0.2.0/24");
			}
			if (address.endsWith("/0")) {
				return Optional
					.of("With " + address + ", each visitor could claim any address: name only your load balancers");
			}
		}
		return this.headers.stream()
			.filter(this.proxyProtocol::contains)
			.findFirst()
			.map((address) -> address
					+ " is named for headers and for the PROXY protocol: choose one. If it ends TLS, turn its PROXY protocol off, and trust its headers");
	}

	/** Returns the arguments of Traefik, which reads them only at its start. */
	public List<String> arguments(String... entryPoints) {
		return Stream.of(entryPoints)
			.flatMap((entryPoint) -> Stream.concat(argument(entryPoint + ".forwardedHeaders", this.headers),
					argument(entryPoint + ".proxyProtocol", this.proxyProtocol)))
			.toList();
	}

	private static Stream<String> argument(String option, List<String> addresses) {
		return addresses.isEmpty() ? Stream.empty()
				: Stream.of("--entryPoints." + option + ".trustedIPs=" + String.join(",", addresses));
	}

}
