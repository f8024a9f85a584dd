package com.deblox.dockermod.core.templates;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.BodyFields;
import com.deblox.dockermod.base.settings.JsonFile;
import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Container templates: files with a create spec of the Docker Engine API. They are read
 * at each use, so a change needs no restart.
 */
public final class Templates {

	private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,127}");

	private static final String EXTENSION = ".json";

	private final Path folder;

	/**
	 * Reads the templates from a folder, which need not exist yet.
	 */
	public Templates(Path folder) {
		this.folder = folder;
	}

	/**
	 * Lists the names of the templates, sorted.
	 */
	public List<String> names() {
		List<String> names = new ArrayList<>();
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.folder, "*" + EXTENSION)) {
			for (Path file : files) {
				String fileName = String.valueOf(file.getFileName());
				String name = fileName.substring(0, fileName.length() - EXTENSION.length());
				if (NAME.matcher(name).matches() && isInside(file)) {
					names.add(name);
				}
			}
		}
		catch (NoSuchFileException | NotDirectoryException ex) {
			return List.of();
		}
		catch (IOException ex) {
			throw new EngineException(ErrorCode.CONFLICT, null,
					"The folder of the templates cannot be read: check its permissions", ex);
		}
		Collections.sort(names);
		return names;
	}

	/**
	 * Describes all templates. One that cannot be read does not hide the others.
	 * @return the name of each, with its spec or an error
	 */
	public List<Described> describe() {
		List<Described> list = new ArrayList<>();
		for (String name : names()) {
			try {
				list.add(new Described(name, get(name), null));
			}
			catch (EngineException ex) {
				list.add(new Described(name, null, ex.getMessage()));
			}
		}
		return list;
	}

	/**
	 * Reads the spec of a template.
	 * @return a new spec, which the caller may change
	 * @throws EngineException if there is no such template, or if its file cannot be used
	 */
	public ObjectNode get(String name) {
		return get(name, UnaryOperator.identity());
	}

	/**
	 * Reads the spec of a template, and changes it. The file can have placeholders of any
	 * type for the values that the change replaces.
	 */
	public ObjectNode get(String name, UnaryOperator<ObjectNode> change) {
		Path file = NAME.matcher(name).matches() ? this.folder.resolve(name + EXTENSION) : null;
		if (file == null || !isInside(file)) {
			throw unknown(name);
		}
		try {
			JsonFile template = JsonFile.read(file);
			List<BodyFields.WrongValue> inFile = BodyFields.findWrongValues(template.object());
			ObjectNode spec = change.apply(template.object());
			List<BodyFields.WrongValue> left = BodyFields.findWrongValues(spec);
			for (BodyFields.WrongValue wrong : inFile) {
				// the change can write a field's name as Docker does
				if (left.stream()
					.anyMatch((other) -> other.place().toString().equalsIgnoreCase(wrong.place().toString()))) {
					throw unusable(name, "has a value that Docker refuses: line " + template.lineOf(wrong.place())
							+ " has " + wrong.advice(), null);
				}
			}
			return spec;
		}
		catch (JsonFile.MalformedException ex) {
			throw unusable(name, ex.getMessage(), ex);
		}
		catch (NoSuchFileException ex) {
			throw unknown(name);
		}
		catch (IOException ex) {
			throw unusable(name, "cannot be read: check its permissions", ex);
		}
	}

	/** A symbolic link may lead to another file of the folder, but not out of it. */
	private boolean isInside(Path file) {
		try {
			Path real = file.toRealPath();
			return real.startsWith(this.folder.toRealPath()) && Files.isRegularFile(real);
		}
		catch (IOException ex) {
			return false;
		}
	}

	private EngineException unknown(String name) {
		List<String> names = names();
		String shown = (name.length() > 60) ? name.substring(0, 60) + "…" : name;
		return new EngineException(ErrorCode.BAD_REQUEST, null, "There is no template \"" + shown + "\": "
				+ (names.isEmpty() ? "this node has none" : "the templates are " + String.join(", ", names)));
	}

	private static EngineException unusable(String name, String why, @Nullable Throwable cause) {
		return new EngineException(ErrorCode.CONFLICT, null, "The template file " + name + EXTENSION + " " + why,
				cause);
	}

	/** A template with its spec, or with the reason why the node cannot read it. */
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public record Described(String name, @Nullable ObjectNode spec, @Nullable String error) {
	}

}
