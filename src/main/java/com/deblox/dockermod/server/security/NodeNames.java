package com.deblox.dockermod.server.security;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.server.security.CertificateAuthority.AlternativeName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The host names and addresses by which clients can reach this node. Thread-safe.
 */
final class NodeNames implements Supplier<Set<String>> {

	private static final Logger logger = LoggerFactory.getLogger(NodeNames.class);

	private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)(?:\\*\\.)?[\\w-]{1,63}(?:\\.[\\w-]{1,63})*");

	/** A handshake waits for the name server no longer than this, and only once. */
	private static final Duration PATIENCE = Duration.ofSeconds(1);

	private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");

	private final @Nullable InetAddress served;

	private final List<String> configured;

	private @Nullable CompletableFuture<List<String>> resolved;

	/**
	 * Creates the names.
	 * @param served the address at which the node listens, or {@code null} for all
	 */
	NodeNames(@Nullable InetAddress served, List<String> configured) {
		this.served = (served != null && !served.isAnyLocalAddress()) ? served : null;
		this.configured = configured;
	}

	/**
	 * Encodes a subject alternative name, or returns {@code null} if the name is not
	 * valid for one.
	 */
	static @Nullable AlternativeName encode(String name) {
		if (name.matches("[\\d.]+|.*:.*")) {
			try {
				return new AlternativeName(CertificateAuthority.IP_ADDRESS, InetAddress.ofLiteral(name).getAddress());
			}
			catch (IllegalArgumentException ex) {
				return null;
			}
		}
		return HOST.matcher(name).matches()
				? new AlternativeName(CertificateAuthority.DNS_NAME, name.getBytes(StandardCharsets.US_ASCII)) : null;
	}

	@Override
	public Set<String> get() {
		List<String> names = new ArrayList<>(List.of("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1"));
		names.addAll(this.configured);
		names.addAll(resolved());
		try {
			Stream<InetAddress> addresses = (this.served != null) ? Stream.of(this.served)
					: NetworkInterface.networkInterfaces()
						.flatMap(NetworkInterface::inetAddresses)
						.filter((address) -> !address.isLinkLocalAddress());
			addresses.forEach((address) -> names.add(address.getHostAddress().replaceFirst("%.*", "")));
			names.add(Files.readString(HOST_NAME).strip());
		}
		catch (IOException ex) {
			logger.debug("The certificate of this node lacks some names: {}", ex.toString());
		}
		return names.stream()
			.map((name) -> name.toLowerCase(Locale.ROOT))
			.filter((name) -> encode(name) != null)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private synchronized List<String> resolved() {
		if (this.resolved == null) {
			this.resolved = CompletableFuture.supplyAsync(this::resolve, Thread::startVirtualThread);
			return this.resolved.copy().completeOnTimeout(List.of(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS).join();
		}
		return this.resolved.getNow(List.of());
	}

	/** Returns the fully qualified names of this host. May block. */
	private List<String> resolve() {
		List<String> names = new ArrayList<>();
		if (this.served != null) {
			names.add(this.served.getCanonicalHostName());
		}
		try {
			names.add(InetAddress.getLocalHost().getCanonicalHostName());
		}
		catch (UnknownHostException ex) {
			logger.debug("This host has no full name: {}", ex.toString());
		}
		return names;
	}

}
