package com.deblox.dockermod.features.deploys;

import java.util.List;
import java.util.stream.Stream;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

import org.springframework.context.annotation.Import;

import com.deblox.dockermod.Slow;

import static org.assertj.core.api.Assertions.assertThat;

@Slow
class DeployFoldersTests {

	private static final List<String> FOLDERS = List.of("extensions", "runs", "history", "containers", "request",
			"plan", "files", "checks", "journal", "rollout", "settlement", "purge", "oneoffs", "replicas", "deploys");

	private static final String FEATURE = DeploySequence.class.getPackageName();

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption((location) -> !location.contains("/test-classes/"))
		.importPackages(FEATURE);

	@Test
	void foldersUseOnlyThoseBeforeThem() {
		assertThat(CLASSES).map(DeployFoldersTests::folderOf).hasSameElementsAs(FOLDERS);
		assertThat(CLASSES.stream()
			.flatMap((type) -> type.getDirectDependenciesFromSelf().stream())
			.filter((use) -> use.getTargetClass().getPackageName().startsWith(FEATURE))
			.filter((use) -> FOLDERS.indexOf(folderOf(use.getTargetClass())) > FOLDERS
				.indexOf(folderOf(use.getOriginClass()))))
			.isEmpty();
	}

	/**
	 * A bean that is a record has accessors, through which others could get its parts.
	 */
	@Test
	void noClassReachesThroughABean() {
		List<JavaClass> beans = Stream.of(DeploysConfiguration.class.getAnnotation(Import.class).value())
			.filter((bean) -> bean.isRecord() && !bean.isMemberClass())
			.map(CLASSES::get)
			.toList();
		assertThat(beans).isNotEmpty()
			.allSatisfy((bean) -> assertThat(bean.getFields()
				.stream()
				.flatMap((part) -> bean.tryGetMethod(part.getName()).stream())
				.flatMap((accessor) -> accessor.getAccessesToSelf().stream())
				.filter((use) -> !use.getOriginOwner().equals(bean))).isEmpty());
	}

	private static String folderOf(JavaClass type) {
		return type.getPackageName().substring(type.getPackageName().lastIndexOf('.') + 1);
	}

}
