package com.deblox.dockermod.cli;

import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

import com.deblox.dockermod.cli.access.CertificateAuthorityCommand;
import com.deblox.dockermod.cli.backups.BackupCommand;
import com.deblox.dockermod.cli.backups.RestoreCommand;
import com.deblox.dockermod.cli.connection.Invocation;
import com.deblox.dockermod.cli.domains.CertificatesCommand;
import com.deblox.dockermod.cli.domains.RemoveCertificateCommand;
import com.deblox.dockermod.cli.nodes.DrainCommand;
import com.deblox.dockermod.cli.nodes.NodeStateCommand;
import com.deblox.dockermod.cli.nodes.RebalanceCommand;
import com.deblox.dockermod.cli.nodes.UnregisterCommand;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * A command that has two spellings: one in its family, and a released one that the help
 * does not list. Both create the same class. It has no fixed parent, so its constructor
 * gets the invocation.
 */
record FamilyMember(String listed, String released, Function<Invocation, Object> command) {

	private static final List<FamilyMember> ALL = List.of(
			new FamilyMember("backups create", "backup", BackupCommand::new),
			new FamilyMember("backups restore", "restore", RestoreCommand::new),
			new FamilyMember("certificates add", "ingress add-certificate", CertificatesCommand.Add::new),
			new FamilyMember("certificates remove", "ingress remove-certificate", RemoveCertificateCommand::new),
			new FamilyMember("certificates renew", "domains renew", CertificatesCommand.Renew::new),
			new FamilyMember("certificates domains-ca", "domains authority", CertificatesCommand.Authority::new),
			new FamilyMember("certificates cluster-ca", "authority", CertificateAuthorityCommand::new),
			new FamilyMember("nodes drain", "drain", DrainCommand::new),
			new FamilyMember("nodes undrain", "undrain", NodeStateCommand::undrain),
			new FamilyMember("nodes rebalance", "rebalance", RebalanceCommand::new),
			new FamilyMember("nodes unregister", "unregister", UnregisterCommand::new),
			new FamilyMember("nodes register", "register", NodeStateCommand::register));

	static boolean hasFirstWord(String word) {
		return ALL.stream().anyMatch((member) -> member.released.equals(word));
	}

	/** Adds the spellings whose first word is wanted. */
	static void addAll(CommandLine root, Predicate<String> isWanted) {
		for (FamilyMember member : ALL) {
			for (String spelling : List.of(member.listed, member.released)) {
				List<String> words = List.of(spelling.split(" ", -1));
				if (isWanted.test(words.getFirst())) {
					member.add(root, words, spelling.equals(member.listed));
				}
			}
		}
	}

	private void add(CommandLine root, List<String> words, boolean isListed) {
		Object created = this.command.apply(root.getCommand());
		CommandLine line = (created instanceof CommandLine given) ? given : new CommandLine(created);
		UsageMessageSpec usage = line.getCommandSpec().name(words.getLast()).usageMessage().hidden(!isListed);
		String other = "'dockermod " + (isListed ? this.released : this.listed) + "' is the same command.";
		usage.footer(Stream.concat(Stream.of(usage.footer()), Stream.of("", other)).toArray(String[]::new));
		if (words.getLast().equals("remove")) {
			line.getCommandSpec().aliases("rm");
		}
		CommandLine parent = (words.size() == 1) ? root
				: Objects.requireNonNull(root.getSubcommands().get(words.getFirst()));
		parent.addSubcommand(words.getLast(), line);
	}

	/**
	 * Refuses the options of a family that its member would ignore, as in
	 * {@code backups -p shop create}.
	 */
	static void checkOptions(ParseResult root) {
		ParseResult family = root.subcommand();
		ParseResult member = (family != null) ? family.subcommand() : null;
		if (family == null || member == null || ALL.stream()
			.noneMatch((one) -> member.commandSpec().qualifiedName().equals("dockermod " + one.listed))) {
			return;
		}
		Stream.concat(family.matchedOptions().stream(), member.matchedOptions().stream().filter(OptionSpec::inherited))
			.map(OptionSpec::longestName)
			.filter((name) -> root.commandSpec().findOption(name) == null)
			.findFirst()
			.ifPresent((name) -> {
				throw new ParameterException(member.commandSpec().commandLine(), name + " has no effect at this place");
			});
	}

}
