package com.deblox.dockermod.cli.help;

import java.util.List;

import com.deblox.dockermod.base.settings.ProgramVersion;
import com.deblox.dockermod.cli.help.CommandHelp.Term;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Writes the manual page from the descriptions that {@code --help} also prints. It has no
 * date, so that the same build makes the same page.
 */
public final class ManualPage {

	private static final List<Term> FILES = List.of(
			new Term("/etc/dockermod/application.yaml",
					"The settings of this host's node, with an explanation of each."),
			new Term("/etc/dockermod/hazelcast.yaml", "The way in which the nodes find each other."),
			new Term("/etc/dockermod/secret, /etc/dockermod/token",
					"The secret of the cluster, and the token of its clients."),
			new Term("/etc/default/dockermod", "The options of the node's Java."),
			new Term("/run/dockermod/docker.sock",
					"The socket of this host's node, for this command and for Docker clients."),
			new Term("/usr/share/doc/dockermod/docs/", "The documentation: README.md lists its pages."));

	private final Roff roff = new Roff();

	private ManualPage() {
	}

	public static String of(CommandSpec root) {
		ManualPage page = new ManualPage();
		page.write(root);
		return page.roff.toString().stripTrailing();
	}

	private void write(CommandSpec root) {
		this.roff.title("DOCKERMOD", "1", "DockerMod " + ProgramVersion.current());
		this.roff.section("NAME").text("dockermod - show and manage a cluster of Docker hosts");
		this.roff.section("SYNOPSIS").synopsis(root.name(), "[OPTION...] COMMAND [ARGUMENT...]");
		CommandHelp help = new CommandHelp(root);
		this.roff.section("DESCRIPTION").text(help.description());
		this.roff.section("OPTIONS").text("Every command has these options:");
		terms(help.options());
		this.roff.section("COMMANDS");
		commands(help);
		this.roff.section("EXIT STATUS");
		terms(help.commonStatuses());
		this.roff.section("ENVIRONMENT");
		terms(CommandHelp.VARIABLES);
		this.roff.section("FILES");
		terms(FILES);
		this.roff.section("SEE ALSO")
			.text("docker(1), systemctl(1), journalctl(1). The service dockermod.service runs the node of this host: "
					+ "'systemctl status dockermod' shows its state, and 'journalctl -u dockermod' its log.");
	}

	private void commands(CommandHelp parent) {
		for (CommandHelp command : parent.subcommands()) {
			command(command);
			commands(command);
		}
	}

	private void command(CommandHelp command) {
		String name = command.spec().qualifiedName();
		this.roff.subsection(name).synopsis(name, command.arguments()).paragraph().text(command.description());
		terms(command.options());
		for (String part : command.footer()) {
			if (part.startsWith(CommandHelp.ITEM)) {
				this.roff.item().text(part.substring(CommandHelp.ITEM.length()));
			}
			else {
				this.roff.paragraph().text(part);
			}
		}
		if (command.hasOwnStatuses()) {
			this.roff.paragraph().text(command.statusSentence());
		}
	}

	private void terms(List<Term> terms) {
		terms.forEach((term) -> this.roff.term(term.name()).text(term.meaning()));
	}

}
