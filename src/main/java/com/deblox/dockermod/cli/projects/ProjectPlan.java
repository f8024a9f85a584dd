package com.deblox.dockermod.cli.projects;

import java.util.LinkedHashMap;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.output.LinePrinter;
import com.deblox.dockermod.cli.output.Table;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * Prints what an apply, a deploy or a rollback does to each service, and how.
 */
final class ProjectPlan {

	/** The empty first column indents the rows. */
	private final Table rows = Table.withoutHeadings(6);

	private final String heading;

	ProjectPlan(String project, String home) {
		this.heading = "The plan for the project " + project + " on " + home + ":";
	}

	void addFile(String name, String action, String place) {
		this.rows.row("", "file", name, action, place);
	}

	void print(JsonNode services, LinePrinter out) {
		out.print(this.heading);
		services.forEach((step) -> this.rows.row("", "service", text(step, "service"), text(step, "action"),
				text(step, "image"), text(step, "order")));
		this.rows.print(out);
		services.valueStream()
			.filter((step) -> !text(step, "reason").isEmpty())
			.collect(Collectors.groupingBy((step) -> text(step, "reason"), LinkedHashMap::new,
					Collectors.mapping((step) -> text(step, "service"), Collectors.joining(", "))))
			.forEach((reason, names) -> out.printNow(names + ": " + reason));
	}

}
