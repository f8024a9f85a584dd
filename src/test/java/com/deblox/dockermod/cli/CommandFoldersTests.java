package com.deblox.dockermod.cli;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import org.junit.jupiter.api.Test;

import com.deblox.dockermod.Slow;

@Slow
class CommandFoldersTests {

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption((location) -> !location.contains("/test-classes/"))
		.importPackagesOf(DockerModCommand.class);

	@Test
	void connectionAndOutputKnowNoCommand() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAnyPackage("..cli.connection", "..cli.output")
			.should()
			.dependOnClassesThat()
			.haveNameMatching(".*dockermod\\.cli\\.(?!connection|output)\\w+\\..*")
			.check(CLASSES);
	}

	@Test
	void noFolderKnowsTheMainCommand() {
		ArchRuleDefinition.noClasses()
			.that()
			.resideInAPackage("..cli.*")
			.should()
			.dependOnClassesThat()
			.belongToAnyOf(DockerModCommand.class, Subcommands.class)
			.check(CLASSES);
	}

}
