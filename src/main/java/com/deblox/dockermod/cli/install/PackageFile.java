package com.deblox.dockermod.cli.install;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.output.TextFormat;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * A Debian package of DockerMod on this machine.
 *
 * @param libc the oldest {@code libc6} with which it runs
 */
record PackageFile(Path path, String version, String architecture, String libc) {

	private static final int MAX_CONTROL = 64 * 1024;

	/** Finds the packages of the newest version among files and folders. */
	static List<PackageFile> findNewest(List<Path> places) {
		List<PackageFile> all = places.stream()
			.flatMap((place) -> filesAt(place).stream())
			.map(PackageFile::read)
			.toList();
		String newest = all.stream().map(PackageFile::version).max(Versions.ORDER).orElse("");
		return all.stream().filter((file) -> file.version().equals(newest)).toList();
	}

	private static List<Path> filesAt(Path place) {
		if (!Files.isDirectory(place)) {
			return List.of(place);
		}
		try (Stream<Path> files = Files.list(place)) {
			return files.filter((file) -> String.valueOf(file.getFileName()).matches("dockermod_.*\\.deb")).toList();
		}
		catch (IOException ex) {
			throw unreadable(place, ex);
		}
	}

	private static PackageFile read(Path file) {
		try (ArArchiveInputStream parts = new ArArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)));
				TarArchiveInputStream files = new TarArchiveInputStream(
						new GZIPInputStream(skipTo("control.tar.gz", parts)))) {
			String control = new String(skipTo("control", files).readNBytes(MAX_CONTROL), StandardCharsets.UTF_8);
			if (!find("^Package: (\\S+)", control).equals("dockermod")) {
				throw new IOException("it has another program");
			}
			ArchiveEntry data = parts.getNextEntry();
			if (data == null || parts.transferTo(OutputStream.nullOutputStream()) != data.getSize()) {
				throw new IOException("it is cut off");
			}
			return new PackageFile(file, find("^Version: (\\S+)", control), find("^Architecture: (\\S+)", control),
					find("libc6 \\(>= ([\\d.]+)", control));
		}
		catch (IOException ex) {
			throw unreadable(file, ex);
		}
	}

	private static InputStream skipTo(String name, ArchiveInputStream<?> archive) throws IOException {
		for (ArchiveEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
			if (entry.getName().equals(name) || entry.getName().equals("./" + name)) {
				return archive;
			}
		}
		throw new IOException("it has no " + name);
	}

	private static String find(String pattern, String control) {
		Matcher field = Pattern.compile(pattern, Pattern.MULTILINE).matcher(control);
		return field.find() ? field.group(1) : "";
	}

	private static CommandException unreadable(Path file, IOException cause) {
		return new CommandException(ExitStatus.USAGE, file + " cannot be read as a package of DockerMod ("
				+ TextFormat.reason(cause) + "): 'script/package' builds one in a clone", cause);
	}

}
