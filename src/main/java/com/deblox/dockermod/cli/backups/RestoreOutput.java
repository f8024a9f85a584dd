package com.deblox.dockermod.cli.backups;

import java.util.List;
import java.util.stream.Collectors;

import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.output.CliJson;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Prints what a restore has done, or would do.
 *
 * @param copy the name of the copy, or {@code null}
 */
record RestoreOutput(Invocation command, JsonNode result, boolean dryRun, @Nullable String copy) {

	void print(boolean starts) {
		CliJson.texts(this.result, "warnings").forEach((warning) -> this.command.err().printNow("Warning: " + warning));
		if (this.result.path("volumes").isEmpty() && !starts) {
			say("The backup contains no volume.");
		}
		List<JsonNode> hosts = this.result.path("hosts").valueStream().toList();
		for (JsonNode host : hosts) {
			list(host, "replaced", "has set aside its", "would set aside its");
			list(host, "volumes", "has these volumes now:", "would get these volumes:");
			list(host, "folders", "has these folders now:", "would get these folders:");
		}
		CliJson.texts(this.result, "loaded")
			.forEach((name) -> say(name + (this.dryRun ? " would load" : " has loaded") + " its dump."));
		if (starts) {
			printStart();
		}
		String former = CliJson.text(this.result, "former");
		if (!former.isEmpty()) {
			say("To return to the former version and its data, run 'dockermod backups restore --undo " + former + "'.");
			say("That data stays until you run 'docker volume rm " + hosts.stream()
				.filter((host) -> !host.path("replaced").isEmpty())
				.map((host) -> CliJson.text(host, "dockerInstance") + "/" + former)
				.collect(Collectors.joining(" ")) + "'.");
		}
	}

	private void list(JsonNode host, String field, String done, String planned) {
		if (!host.path(field).isEmpty()) {
			say(CliJson.text(host, "dockerInstance") + " " + (this.dryRun ? planned : done) + " "
					+ String.join(", ", CliJson.texts(host, field)));
		}
	}

	private void printStart() {
		String subject = (this.copy != null) ? "The copy" : "The project";
		String home = CliJson.text(this.result, "dockerInstance");
		List<String> skipped = CliJson.texts(this.result, "skipped");
		if (this.dryRun) {
			say(subject + " would be deployed on " + home + ".");
			this.result.path("services")
				.forEachEntry((name, action) -> say("  service " + name + ": " + action.asString("")
						+ (skipped.contains(name) ? ", and leave stopped" : "")));
			return;
		}
		if (this.result.path("started").asBoolean(false)) {
			say(subject + " runs on " + home + ".");
			skipped
				.forEach((name) -> say("The service " + name + " is stopped: 'docker start' starts its containers."));
		}
		if (this.copy != null) {
			say("To remove the copy with its data, run 'docker compose -p " + this.copy + " down --volumes'.");
		}
	}

	private void say(String line) {
		this.command.out().printNow(line);
	}

}
