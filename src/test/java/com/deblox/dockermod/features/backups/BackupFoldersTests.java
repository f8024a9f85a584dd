package com.deblox.dockermod.features.backups;

import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.Slow;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.cluster.membership.Nodes;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.features.deploys.ServicePlacement;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethodCall;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

@Slow
class BackupFoldersTests {

	private static final List<String> FOLDERS = List.of("settings", "databases", "records", "plan", "unpacked",
			"journal", "images", "save", "restore", "backups");

	private static final String FEATURE = BackupFilter.class.getPackageName();

	private static final JavaClasses CLASSES = new ClassFileImporter()
		.withImportOption((location) -> !location.contains("/test-classes/"))
		.importPackages(FEATURE);

	@Test
	void foldersUseOnlyThoseBeforeThem() {
		assertThat(CLASSES).map(BackupFoldersTests::folderOf).hasSameElementsAs(FOLDERS);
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
		List<JavaClass> beans = Stream.of(BackupsConfiguration.class.getAnnotation(Import.class).value())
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

	@Test
	void planCannotReachAHost() {
		assertThat(CLASSES.stream()
			.filter((type) -> folderOf(type).equals("plan"))
			.flatMap((type) -> type.getMethodCallsFromSelf().stream())
			.filter((call) -> Stream
				.of(DataHosts.class, DataHost.class, EngineClient.class, HelperContainer.class, ResourceIndex.class,
						ServicePlacement.class, Nodes.class)
				.anyMatch(call.getTargetOwner()::isEquivalentTo))
			.map(JavaMethodCall::getName)).containsOnly("refusal", "isOfNode");
	}

	private static String folderOf(JavaClass type) {
		return type.getPackageName().substring(type.getPackageName().lastIndexOf('.') + 1);
	}

}
