package com.deblox.dockermod.cli.containers;

import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.cli.CommandException;
import com.deblox.dockermod.cli.ExitStatus;
import com.deblox.dockermod.cli.connection.Invocation;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import static com.deblox.dockermod.cli.output.CliJson.text;

/**
 * {@code dockermod update --dry-run}: shows what an update would do with the containers
 * of a check.
 *
 * @param change the body that the update would send
 */
record UpdatePreview(Invocation command, JsonNode change) {

	/** Prints a line for each container of a response of {@code GET /cluster/updates}. */
	void print(JsonNode check) {
		for (JsonNode image : check.path("images")) {
			for (JsonNode container : image.path("containers")) {
				this.command.out()
					.printNow(text(container, "name") + " on " + text(container, "dockerInstance") + " "
							+ describe(text(image, "image"), text(image, "status")) + ".");
			}
		}
	}

	private String describe(String image, String status) {
		List<String> changes = changes();
		if (changes.isEmpty()) {
			return switch (status) {
				case "outdated" -> "would get the newer image of " + image;
				case "unknown" -> "would be updated if " + image + " has a newer image";
				default -> "has the newest image already";
			};
		}
		if (usesTag() && status.equals("outdated")) {
			changes.add("the image that " + image + " means on its host, which can be newer, unless it keeps data");
		}
		return "would be replaced, with " + String.join("; ", changes);
	}

	private List<String> changes() {
		List<String> changes = new ArrayList<>();
		if (this.change.has("image")) {
			changes.add("the image " + text(this.change, "image"));
		}
		if (this.change.has("keepImage")) {
			changes.add("the same image");
		}
		// the values can be secrets
		this.change.path("env")
			.properties()
			.forEach((variable) -> changes
				.add(variable.getKey() + (variable.getValue().isNull() ? " removed" : " set")));
		if (this.change.has("spec")) {
			changes.add(this.change.path("spec").toString());
		}
		return changes;
	}

	/** Whether the update takes the image from the tag that a container has. */
	boolean usesTag() {
		return !this.change.has("keepImage") && newImage().isEmpty();
	}

	private String newImage() {
		return this.change.path("spec").path("Image").asString(text(this.change, "image"));
	}

	/** Returns why the new image may not exist. */
	List<String> findImageErrors() {
		String image = newImage();
		if (image.isEmpty()) {
			return List.of();
		}
		if (this.change.has("keepImage")) {
			throw new CommandException(ExitStatus.FAILED,
					"The update names another image, and keeps the old one (--keep-image): leave out one of the two");
		}
		String error = (ask("images", image) != null) ? ask("distribution", image) : null;
		if (error == null) {
			return List.of();
		}
		return List
			.of("No host has the image " + image + ", and its registry does not confirm it without a login: " + error);
	}

	private @Nullable String ask(String route, String image) {
		try {
			this.command.node().get(DockerPath.of((route + "/" + image + "/json").split("/", -1)));
			return null;
		}
		catch (CommandException ex) {
			return ex.getMessage();
		}
	}

}
