package com.deblox.dockermod.cli.help;

/**
 * Writes a manual page with the macros of man(7). Not thread-safe.
 */
public final class Roff {

	private final StringBuilder page = new StringBuilder();

	Roff title(String name, String section, String source) {
		return macro("TH", name, section, "", source, "DockerMod");
	}

	Roff section(String heading) {
		return macro("SH", heading);
	}

	Roff subsection(String heading) {
		return macro("SS", heading);
	}

	Roff paragraph() {
		return macro("PP");
	}

	Roff item() {
		return macro("IP", "*", "2");
	}

	public Roff term(String term) {
		return macro("TP").macro("B", term);
	}

	Roff synopsis(String command, String arguments) {
		macro("B", command);
		return arguments.isEmpty() ? this : text(arguments);
	}

	public Roff text(String text) {
		String escaped = escape(text);
		// a line that begins with a dot or an apostrophe would be a macro
		boolean macro = escaped.startsWith(".") || escaped.startsWith("'");
		this.page.append(macro ? "\\&" : "").append(escaped).append('\n');
		return this;
	}

	private Roff macro(String name, String... arguments) {
		this.page.append('.').append(name);
		for (String argument : arguments) {
			this.page.append(" \"").append(escape(argument).replace("\"", "\\(dq")).append('"');
		}
		this.page.append('\n');
		return this;
	}

	/** Escapes hyphens too, so that readers can copy options. */
	private static String escape(String text) {
		return text.replace("\\", "\\e").replace("-", "\\-").replace('\n', ' ');
	}

	@Override
	public String toString() {
		return this.page.toString();
	}

}
