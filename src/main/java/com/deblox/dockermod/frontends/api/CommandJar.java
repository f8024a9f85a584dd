package com.deblox.dockermod.frontends.api;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.Deflater;

import org.springframework.core.io.ClassPathResource;
import org.springframework.core.io.InputStreamSource;

/**
 * Packs the {@code dockermod} command into one jar, from the classes that this node runs.
 * So the jar, the package and the image all hand out their own version, and carry no
 * second copy.
 */
final class CommandJar {

	/** One class of DockerMod, and one of each library that the command uses. */
	private static final List<String> PARTS = List.of("com.deblox.dockermod.Start", "picocli.CommandLine",
			"tools.jackson.core.JsonParser", "tools.jackson.databind.JsonNode",
			"com.fasterxml.jackson.annotation.JsonInclude", "org.yaml.snakeyaml.Yaml",
			"org.apache.hc.core5.http.Header", "com.nimbusds.jwt.SignedJWT",
			"org.apache.commons.compress.archivers.ArchiveEntry", "org.apache.commons.io.IOUtils",
			"org.apache.commons.lang3.StringUtils", "org.apache.commons.codec.Charsets",
			"org.apache.commons.logging.Log", "org.springframework.core.SpringVersion",
			"org.springframework.boot.SpringApplication");

	private static final String BUILD_INFO = "META-INF/build-info.properties";

	private final JarOutputStream jar;

	private final Set<String> names = new HashSet<>();

	private CommandJar(JarOutputStream jar) {
		this.jar = jar;
	}

	/** Writes the jar, and closes the stream. */
	static void write(OutputStream out) throws IOException {
		Manifest manifest = new Manifest();
		manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
		manifest.getMainAttributes().putValue("Main-Class", PARTS.getFirst());
		try (JarOutputStream jar = new JarOutputStream(new BufferedOutputStream(out), manifest)) {
			jar.setLevel(Deflater.BEST_SPEED);
			CommandJar command = new CommandJar(jar);
			for (String part : PARTS) {
				command.addPart(part);
			}
			ClassPathResource version = new ClassPathResource(BUILD_INFO);
			if (version.exists()) {
				command.add(BUILD_INFO, version);
			}
		}
	}

	private void addPart(String part) throws IOException {
		String member = part.replace('.', '/') + ".class";
		ClassPathResource resource = new ClassPathResource(member);
		if (resource.getURL().openConnection() instanceof JarURLConnection connection) {
			// the class loader shares this file, so it stays open
			JarFile source = connection.getJarFile();
			for (JarEntry entry : Collections.list(source.entries())) {
				addFile(part, entry.getName(), () -> source.getInputStream(entry));
			}
			return;
		}
		String path = resource.getFile().getPath();
		Path root = Path.of(path.substring(0, path.length() - member.length()));
		try (Stream<Path> files = Files.walk(root)) {
			for (Path file : files.filter(Files::isRegularFile).toList()) {
				addFile(part, root.relativize(file).toString(), () -> Files.newInputStream(file));
			}
		}
	}

	private void addFile(String part, String name, InputStreamSource content) throws IOException {
		if (name.matches("(?i)META-INF/[^/]*(LICENSE|NOTICE)[^/]*")) {
			add(name.replace("META-INF", "META-INF/licenses/" + part), content);
		}
		else if (!name.startsWith("META-INF/") && !name.endsWith("/") && !name.equals("module-info.class")) {
			add(name, content);
		}
	}

	private void add(String name, InputStreamSource content) throws IOException {
		if (this.names.add(name)) {
			this.jar.putNextEntry(new JarEntry(name));
			try (InputStream in = content.getInputStream()) {
				in.transferTo(this.jar);
			}
		}
	}

}
