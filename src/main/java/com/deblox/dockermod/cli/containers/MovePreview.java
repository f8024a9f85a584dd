package com.deblox.dockermod.cli.containers;

import java.time.Duration;

import com.deblox.dockermod.cli.output.CliJson;
import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.Table;
import com.deblox.dockermod.cli.output.TextFormat;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Prints what a move includes, before it begins.
 */
public final class MovePreview {

	private MovePreview() {
	}

	public static void print(JsonNode preview, boolean isDryRun, LinePrinter out) {
		out.print(heading(preview, isDryRun ? "would move" : "moves") + ":");
		// the empty first column indents the rows
		Table parts = Table.withoutHeadings(4);
		preview.path("containers")
			.forEach((container) -> parts.row("", "container", text(container, "name"),
					isRunning(container) ? "running" : "stopped"));
		preview.path("volumes").forEach((volume) -> parts.row("", "volume", text(volume, "name"), size(volume)));
		preview.path("folders").forEach((folder) -> parts.row("", "folder", text(folder, "path"), size(folder)));
		preview.path("staying").forEach((part) -> parts.row("", "stays", text(part, "name"), text(part, "reason")));
		parts.print(out);
		if (isDryRun) {
			printMounts(preview, out);
		}
		Duration away = Duration.ofSeconds(Math.max(1, preview.path("awaySeconds").asLong(0)));
		boolean runs = preview.path("containers").valueStream().anyMatch(MovePreview::isRunning);
		out.printNow("The move copies " + size(preview) + "." + (runs
				? " " + text(preview, "name") + " will be unavailable for about " + TextFormat.duration(away) + "."
				: ""));
	}

	/** Prints what a move or a backup does with each mount. */
	public static void printMounts(JsonNode preview, LinePrinter out) {
		if (!preview.path("mounts").isEmpty()) {
			out.print("The containers have these mounts:");
			Table mounts = Table.withoutHeadings(5);
			preview.path("mounts")
				.forEach((mount) -> mounts.row("", text(mount, "container"), text(mount, "path"), text(mount, "source"),
						mount.has("reason") ? "not copied: " + text(mount, "reason") : mount.has("database")
								? "copied, with a consistent copy of " + text(mount, "database") : "copied"));
			mounts.print(out);
		}
		CliJson.texts(preview, "mountsUnknownOn")
			.forEach((node) -> out.print(node + " does not list its mounts, because it does not answer."));
		out.flush();
	}

	/** Describes a preview or a status, without a full stop. */
	public static String heading(JsonNode move, String verb) {
		return "The " + text(move, "kind") + " " + text(move, "name") + " " + verb + " from " + text(move, "from")
				+ " to " + text(move, "to");
	}

	private static boolean isRunning(JsonNode container) {
		return container.path("running").asBoolean(false);
	}

	private static String size(JsonNode part) {
		return TextFormat.memory(part.path("bytes").asLong(0));
	}

}
