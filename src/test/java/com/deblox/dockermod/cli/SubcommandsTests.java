package com.deblox.dockermod.cli;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Stack;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

import static org.assertj.core.api.Assertions.assertThat;

/** Pins the traits of each spelling of each command. */
class SubcommandsTests {

	private static final String TRAITS = """
			audit: ls
			backups create: change unless --dry-run --verify
			backups disable: change unless --dry-run
			backups fence: repository, change unless --dry-run
			backups restore: change unless --dry-run
			backups run: repository, change unless --dry-run
			backups secret: repository
			backups setup: change unless --dry-run
			backups verify:
			backups: repository, ls
			certificates add: change unless --dry-run
			certificates cluster-ca:
			certificates domains-ca:
			certificates order: change unless --dry-run
			certificates remove: change unless --dry-run
			certificates renew: change unless --dry-run
			certificates replace-keys: change unless --dry-run
			certificates: ls
			cluster address: host-only, change unless --dry-run
			cluster create: host-only, change unless --dry-run
			cluster install: change unless --dry-run
			cluster invite: host-only
			cluster join: host-only, change unless --dry-run
			cluster leave: host-only, change unless --dry-run
			cluster remove: change unless --dry-run
			cluster restore: change unless --dry-run
			cluster:
			completion:
			context:
			deploy: change unless --dry-run
			doctor:
			domains grant: change unless --dry-run
			domains grants:
			domains logs:
			domains revoke: change unless --dry-run
			domains: ls
			download:
			events:
			failover: change with --force --forget
			git check: change unless --dry-run
			git connect: change unless --dry-run
			git disconnect: change unless --dry-run
			git pause: change unless --dry-run
			git resume: change unless --dry-run
			git: ls
			help:
			history: ls
			ingress add-middleware: change unless --dry-run
			ingress add: change unless --dry-run
			ingress remove-middleware: change unless --dry-run
			ingress remove: change unless --dry-run
			ingress trust: change unless --dry-run
			ingress: ls
			limits: ls
			login:
			logout:
			logs:
			manual:
			move: change unless --dry-run --follow --list
			nodes drain: change unless --dry-run
			nodes rebalance: change unless --dry-run
			nodes recover: repository, change unless --dry-run
			nodes register: change unless --dry-run
			nodes undrain: change unless --dry-run
			nodes unregister: change unless --dry-run
			nodes: ls
			problems: ls
			projects apply: change unless --dry-run
			projects list:
			projects purge: change unless --dry-run
			projects remove: change unless --dry-run
			projects:
			ps: ls
			registry list:
			registry login: change unless --dry-run
			registry logout: change unless --dry-run
			registry:
			restart: change unless --dry-run
			rollback: change unless --dry-run --list --show
			run: change unless --dry-run
			secret export:
			secret list:
			secret remove: change unless --dry-run
			secret set: change unless --dry-run
			secret:
			share: change unless --dry-run --list
			status:
			token create: change unless --dry-run
			token list:
			token renew: change unless --dry-run
			token revoke: change unless --dry-run
			token:
			update: change unless --check --dry-run
			version:
			webhook list:
			webhook remove: change unless --dry-run
			webhook set: change unless --dry-run
			webhook:
			""";

	private final CommandLine root = new DockerModCommand(CliEnvironment.ofProcess()).commandLine();

	@Test
	void eachCommandHasItsTraits() {
		List<CommandLine> commands = below(this.root).toList();
		// a command is recognized without its required arguments
		commands.forEach((command) -> command.getCommandSpec().parser().collectErrors(true));
		assertThat(commands.stream().map(this::describe).sorted()).containsExactlyElementsOf(TRAITS.lines().toList());
	}

	@Test
	void pathInOneArgumentIsWrongUsage() {
		assertThat(CommandResult.with(Map.of(), false, "nodes drain").status()).isEqualTo(ExitStatus.USAGE);
	}

	private static Stream<CommandLine> below(CommandLine parent) {
		return parent.getSubcommands()
			.values()
			.stream()
			.distinct()
			.flatMap((command) -> Stream.concat(Stream.of(command), below(command)));
	}

	private String describe(CommandLine command) {
		CommandSpec spec = command.getCommandSpec();
		String path = spec.qualifiedName().substring("dockermod ".length());
		List<String> traits = new ArrayList<>();
		if (Subcommands.isHostOnly(parse(path))) {
			traits.add("host-only");
		}
		if (Subcommands.opensRepository(parse(path))) {
			traits.add("repository");
		}
		boolean isChange = Subcommands.isChange(parse(path));
		String exceptions = spec.options()
			.stream()
			.filter((option) -> !option.usageHelp() && !option.versionHelp())
			.filter((option) -> Subcommands.isChange(parse(path + " " + written(option))) != isChange)
			.map(OptionSpec::longestName)
			.sorted()
			.collect(Collectors.joining(" "));
		if (isChange || !exceptions.isEmpty()) {
			traits.add(exceptions.isEmpty() ? "change" : (isChange ? "change unless " : "change with ") + exceptions);
		}
		if (skipsLs(spec)) {
			traits.add("ls");
		}
		return (path + ": " + String.join(", ", traits)).strip();
	}

	private static String written(OptionSpec option) {
		return option.longestName() + ((option.arity().min() > 0) ? "=1" : "");
	}

	private ParseResult parse(String words) {
		return this.root.parseArgs(words.split(" ", -1));
	}

	@SuppressWarnings("JdkObsolete")
	private static boolean skipsLs(CommandSpec spec) {
		Stack<String> words = new Stack<>();
		words.push("ls");
		spec.preprocessor().preprocess(words, spec, null, new HashMap<>());
		return words.isEmpty();
	}

}
