package com.deblox.dockermod.cli.backups;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import org.junit.jupiter.api.Test;

import com.deblox.dockermod.Slow;

@Slow
class BackupClassesTests {

	private static final String FOLDER = BackupsCommand.class.getPackageName();

	@Test
	void filesHaveNoCycle() {
		SlicesRuleDefinition.slices()
			.assignedFrom(new ByFile())
			.should()
			.beFreeOfCycles()
			.check(new ClassFileImporter().withImportOption((location) -> !location.contains("/test-classes/"))
				.importPackages(FOLDER));
	}

	private static final class ByFile implements SliceAssignment {

		@Override
		public SliceIdentifier getIdentifierOf(JavaClass type) {
			return type.getPackageName().startsWith(FOLDER)
					? SliceIdentifier.of(type.getName().replaceFirst("\\$.*", "")) : SliceIdentifier.ignore();
		}

		@Override
		public String getDescription() {
			return "files";
		}

	}

}
