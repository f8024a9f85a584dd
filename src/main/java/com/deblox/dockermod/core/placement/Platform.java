package com.deblox.dockermod.core.placement;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.docker.DaemonInfo;
import org.jspecify.annotations.Nullable;

/**
 * A platform that programs are built for, as in {@code linux/arm/v7}. Parsed and compared
 * as <a href="https://github.com/containerd/platforms">containerd</a> does for the
 * daemons. An empty part means any.
 */
public record Platform(String os, String architecture, String variant) {

	private static final Set<String> SYSTEMS = Set.of("linux", "windows", "darwin", "freebsd");

	/** From the names that kernels use to the names that images use. */
	private static final Map<String, String> ARCHITECTURES = Map.ofEntries(Map.entry("x86_64", "amd64"),
			Map.entry("x86-64", "amd64"), Map.entry("aarch64", "arm64"), Map.entry("armhf", "arm"),
			Map.entry("armel", "arm"), Map.entry("armv7l", "arm"), Map.entry("armv6l", "arm"),
			Map.entry("armv8l", "arm"), Map.entry("armv5l", "arm"), Map.entry("i686", "386"), Map.entry("i386", "386"));

	private static final Map<String, String> IMPLIED_VARIANTS = Map.of("armhf", "v7", "armel", "v6", "arm", "v7",
			"armv8l", "v8", "armv7l", "v7", "armv6l", "v6", "armv5l", "v5");

	/** Every engine of the architecture runs these variants, so they are left out. */
	private static final Map<String, Set<String>> COMMON_VARIANTS = Map.of("arm64", Set.of("v8", "8"), "amd64",
			Set.of("v1"));

	/** From a 64-bit architecture to the 32-bit one that it runs, too. */
	private static final Map<String, String> COMPATIBLE = Map.of("amd64", "386", "arm64", "arm");

	/**
	 * Parses {@code os}, {@code architecture}, {@code os/architecture} or
	 * {@code os/architecture/variant}. Returns {@code null} for other text.
	 */
	public static @Nullable Platform parse(String text) {
		List<String> parts = List.of(text.toLowerCase(Locale.ROOT).split("/", -1));
		if (parts.size() > 3 || parts.contains("")) {
			return null;
		}
		String first = parts.getFirst().equals("macos") ? "darwin" : parts.getFirst();
		if (parts.size() > 1) {
			return of(first, parts.get(1), (parts.size() > 2) ? parts.get(2) : "");
		}
		return SYSTEMS.contains(first) ? new Platform(first, "", "") : of("", first, "");
	}

	public static Platform of(DaemonInfo engine) {
		return of(engine.osType().toLowerCase(Locale.ROOT), engine.architecture().toLowerCase(Locale.ROOT), "");
	}

	private static Platform of(String os, String architecture, String variant) {
		String known = architecture(architecture);
		String prefixed = variant.matches("[0-9]+") ? "v" + variant : variant;
		String full = prefixed.isEmpty() ? IMPLIED_VARIANTS.getOrDefault(architecture, "") : prefixed;
		return new Platform(os, known, COMMON_VARIANTS.getOrDefault(known, Set.of()).contains(full) ? "" : full);
	}

	/** Translates a kernel's name of an architecture into the name that images use. */
	static String architecture(String kernel) {
		return Objects.requireNonNullElse(ARCHITECTURES.get(kernel), kernel);
	}

	/** Whether an engine of this platform runs programs for another without emulation. */
	public boolean runs(Platform other) {
		if (!other.os.isEmpty() && !this.os.isEmpty() && !other.os.equals(this.os)) {
			return false;
		}
		if (other.architecture.isEmpty() || this.architecture.isEmpty()) {
			return true;
		}
		if (other.architecture.equals(this.architecture)) {
			// variants are in order: v7 runs programs for v6
			return other.variant.isEmpty() || this.variant.isEmpty() || other.variant.compareTo(this.variant) <= 0;
		}
		return other.architecture.equals(COMPATIBLE.get(this.architecture));
	}

	@Override
	public String toString() {
		return Stream.of(this.os, this.architecture, this.variant)
			.filter((part) -> !part.isEmpty())
			.collect(Collectors.joining("/"));
	}

}
