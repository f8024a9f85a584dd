package com.deblox.dockermod.features.names;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;

/**
 * The table in the node's file, as it is at the moment of each call. Thread-safe.
 */
final class StoredNames {

	/** The name of the file in the folder of the name server. */
	static final String FILE = "table";

	private final Path file;

	private List<Object> version = List.of();

	private NameTable table = NameTable.NONE;

	StoredNames(Path folder) {
		this.file = folder.resolve(FILE);
	}

	synchronized NameTable read() {
		try {
			BasicFileAttributes now = Files.readAttributes(this.file, BasicFileAttributes.class);
			List<Object> version = List.of(Objects.toString(now.fileKey()), now.lastModifiedTime(), now.size());
			if (!version.equals(this.version)) {
				this.table = NameTableFormat.read(Files.readAllLines(this.file));
				this.version = version;
			}
		}
		catch (NoSuchFileException ex) {
			this.table = NameTable.NONE;
			this.version = List.of();
		}
		catch (IOException ex) {
			// the last table is the best one that is left
		}
		return this.table;
	}

	boolean exists() {
		return Files.exists(this.file);
	}

}
