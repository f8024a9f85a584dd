package com.deblox.dockermod.features.builds;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.base.outgoing.PemBlocks;

/**
 * The private certificate authorities that the daemon of this host trusts. Only
 * certificates are taken, because their folders and files can have private keys, too.
 */
final class HostAuthorities {

	/** Stands for all registries in {@link #byRegistry}, and sorts first. */
	static final String ALL = "";

	/** They travel in variables. Linux allows 128 KiB for one, and 2 MiB for all. */
	private static final int LONGEST = 120_000;

	private static final int LONGEST_TOGETHER = 1_000_000;

	private final Map<String, String> byRegistry = new TreeMap<>();

	private final List<String> problems = new ArrayList<>();

	/**
	 * Reads the folders of Debian, of Red Hat and of Docker.
	 * @param root the root of the file system
	 */
	HostAuthorities(Path root) {
		add(ALL, list(root.resolve("usr/local/share/ca-certificates"), 3, ".crt"));
		add(ALL, list(root.resolve("etc/pki/ca-trust/source/anchors"), 1, ""));
		for (Path folder : list(root.resolve("etc/docker/certs.d"), 1, "")) {
			add(String.valueOf(folder.getFileName()), list(folder, 1, ".crt"));
		}
	}

	/** Returns the certificates as PEM, by the host and port of their registry. */
	Map<String, String> byRegistry() {
		return this.byRegistry;
	}

	List<Finding> findings(NodeName self) {
		return this.problems.stream()
			.map((problem) -> Finding.warning("builds", self.value(),
					"The builders of " + self + " lack a certificate authority: " + problem,
					"Builds of users cannot use the registries that need it.",
					"on " + self + ": let the node's user read it, and keep only your own authorities there"))
			.toList();
	}

	private List<Path> list(Path folder, int depth, String ending) {
		if (!Files.isDirectory(folder)) {
			return List.of();
		}
		try (Stream<Path> paths = Files.walk(folder, depth, FileVisitOption.FOLLOW_LINKS)) {
			return paths.skip(1).filter((path) -> path.toString().endsWith(ending)).sorted().toList();
		}
		catch (IOException | UncheckedIOException ex) {
			this.problems.add(folder + " cannot be read");
			return List.of();
		}
	}

	private void add(String registry, List<Path> files) {
		for (Path file : files.stream().filter(Files::isRegularFile).toList()) {
			try (InputStream in = Files.newInputStream(file)) {
				String text = new String(in.readNBytes(LONGEST + 1), StandardCharsets.ISO_8859_1);
				if (text.length() > room(registry)) {
					this.problems.add(file + " is too long");
				}
				else {
					PemBlocks.certificates(text)
						.forEach((found) -> this.byRegistry.merge(registry, found + "\n", String::concat));
				}
			}
			catch (IOException ex) {
				this.problems.add(file + " cannot be read");
			}
		}
	}

	private int room(String registry) {
		return Math.min(LONGEST - this.byRegistry.getOrDefault(registry, "").length(),
				LONGEST_TOGETHER - this.byRegistry.values().stream().mapToInt(String::length).sum());
	}

}
