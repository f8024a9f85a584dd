package com.deblox.dockermod.frontends.doctor;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import com.deblox.dockermod.base.findings.Finding;
import com.deblox.dockermod.core.templates.Templates;

/**
 * Checks whether this host is set up correctly for a node, whether the node runs or not.
 */
public final class HostCheck {

	private HostCheck() {
	}

	/**
	 * Checks this host. Takes some seconds if something does not answer.
	 * @param directory the folder in which the node starts, with {@code config} and
	 * {@code templates}
	 */
	public static List<Finding> of(Path directory) {
		if (Files.exists(directory) && !Files.isReadable(directory)) {
			return List.of(Finding.warning("settings", "", directory + " cannot be read by this user",
					"The settings of this host, and what they name, were not looked at.", "sudo dockermod doctor"));
		}
		List<Finding> findings = new ArrayList<>();
		LocalSettings settings;
		try {
			settings = LocalSettings.of(directory);
		}
		catch (RuntimeException ex) {
			return List.of(Finding.error("settings", "",
					"The settings in " + directory.toAbsolutePath().normalize() + " cannot be read: " + firstLine(ex),
					"The node does not start.", "correct config/application.yaml at that place"));
		}
		findings.addAll(DockerCheck.of(settings));
		findings.addAll(PortCheck.of(settings));
		findings.addAll(SecretCheck.of(settings));
		templates(settings.path(settings.get("dockermod.templates", "./templates")), findings);
		return findings;
	}

	private static void templates(Path folder, List<Finding> findings) {
		if (Files.exists(folder) && !Files.isReadable(folder)) {
			findings.add(Finding.error("template", "", "The folder of the templates, " + folder + ", cannot be read",
					"Creates that name a template fail here.", "chmod a+rX " + folder));
			return;
		}
		TemplateDigests.of(new Templates(folder))
			.unreadable()
			.forEach((sentence) -> findings.add(Finding.error("template", "", sentence + " (in " + folder + ")",
					"A create that names it fails here.", "correct the file; the next create reads it again")));
	}

	private static String firstLine(RuntimeException ex) {
		Throwable cause = ex;
		while (cause.getCause() != null) {
			cause = cause.getCause();
		}
		return String.valueOf(cause.getMessage()).strip().replaceAll("\\s+", " ");
	}

}
