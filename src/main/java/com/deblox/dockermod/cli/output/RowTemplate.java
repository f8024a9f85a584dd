package com.deblox.dockermod.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The value of {@code --format}. It knows the part of Go's templates that people use with
 * docker's lists, and refuses the rest.
 */
final class RowTemplate {

	private static final String LABELS = "Labels";

	private static final String ALL = "";

	private static final Pattern ACTION = Pattern
		.compile("\\{\\{\\s*(?<json>json\\s+)?\\.(?:Label\\s+\"(?<label>[^\"\\\\]*)\"|(?<field>\\w*))\\s*}}");

	private final List<Part> parts = new ArrayList<>();

	private final String end;

	private final boolean isTable;

	RowTemplate(String format, List<String> fields) {
		this.isTable = format.startsWith("table");
		String text = (format.equals("json") ? "{{json .}}"
				: this.isTable ? format.substring("table".length()).strip() : format)
			.replace("\\t", "\t")
			.replace("\\n", "\n");
		Matcher action = ACTION.matcher(text);
		int read = 0;
		for (int start = text.indexOf("{{"); start >= 0; start = text.indexOf("{{", read)) {
			if (!action.region(start, text.length()).lookingAt()) {
				int close = text.indexOf("}}", start);
				throw unknown(text.substring(start, (close >= 0) ? close + 2 : text.length()), fields);
			}
			this.parts.add(part(text.substring(read, start), action, fields));
			read = action.end();
		}
		this.end = text.substring(read);
		if (this.parts.isEmpty()) {
			throw wrong("prints no field: use json, table, or a template such as '{{." + fields.getFirst() + "}}'");
		}
		if (this.isTable && (text.contains("\n") || this.parts.stream().anyMatch((part) -> part.field().equals(ALL)))) {
			throw wrong("has a table with a line break or a whole row in a cell: separate single fields with \\t");
		}
	}

	private static Part part(String before, Matcher action, List<String> fields) {
		String label = action.group("label");
		String field = (label != null) ? LABELS : action.group("field");
		boolean isJson = action.group("json") != null;
		if (!fields.contains(field) && !(isJson && field.equals(ALL))) {
			throw unknown(action.group(), fields);
		}
		return new Part(before, field, label, isJson);
	}

	private static CommandException unknown(String action, List<String> fields) {
		return wrong("has " + action + ", which this command does not know: use {{.FIELD}}, {{json .FIELD}}"
				+ (fields.contains(LABELS) ? ", {{.Label \"KEY\"}}" : "") + " or {{json .}}. The fields are "
				+ String.join(", ", fields));
	}

	private static CommandException wrong(String message) {
		return new CommandException(ExitStatus.USAGE, "--format " + message);
	}

	boolean isTable() {
		return this.isTable;
	}

	boolean uses(String field) {
		return this.parts.stream().anyMatch((part) -> part.field().equals(field) || part.field().equals(ALL));
	}

	/** Returns the first line of a table. */
	String headings(Map<String, String> headings) {
		return join((part) -> {
			String label = part.label();
			return (label != null) ? printable(label.substring(label.lastIndexOf('.') + 1)).toUpperCase(Locale.ROOT)
					: headings.getOrDefault(part.field(), "");
		});
	}

	String render(Listing.Row row) {
		return join((part) -> {
			if (part.field().equals(ALL)) {
				ObjectNode all = JsonNodeFactory.instance.objectNode();
				row.values().forEach(all::put);
				return TextFormat.escaped(all.toString());
			}
			String label = part.label();
			String value = (label != null) ? row.labels().path(label).asString("") : row.get(part.field());
			return part.isJson() ? TextFormat.escaped(JsonNodeFactory.instance.stringNode(value).toString())
					: printable(value);
		});
	}

	private String join(Function<Part, String> values) {
		StringBuilder line = new StringBuilder();
		this.parts.forEach((part) -> line.append(part.before()).append(values.apply(part)));
		return line.append(this.end).toString();
	}

	/** The text of other people must not begin another row or column. */
	private static String printable(String value) {
		return value.replaceAll("\\p{Cc}", "?");
	}

	/**
	 * An action of the template.
	 *
	 * @param before the plain text before it
	 * @param field the field that it prints, or {@link #ALL}
	 * @param label the only label that it prints, or {@code null}
	 */
	private record Part(String before, String field, @Nullable String label, boolean isJson) {
	}

}
