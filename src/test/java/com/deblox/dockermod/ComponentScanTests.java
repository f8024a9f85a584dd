package com.deblox.dockermod;

import java.util.List;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.ClassPathScanningCandidateComponentProvider;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a start, which reads only the files with certain names, misses no bean.
 */
class ComponentScanTests {

	@Slow
	@Test
	void scanFindsEachComponentOfTheMainCode() {
		assertThat(scan(DockerModApplication.COMPONENTS))
			.as("The name of a component ends with Configuration, Controller or Errors")
			.contains("com.deblox.dockermod.core.index.IndexConfiguration")
			.containsExactlyInAnyOrderElementsOf(scan("**/*.class"));
	}

	private static List<String> scan(String files) {
		ClassPathScanningCandidateComponentProvider scanner = new ClassPathScanningCandidateComponentProvider(true);
		scanner.setResourcePattern(files);
		return scanner.findCandidateComponents("com.deblox.dockermod")
			.stream()
			.filter((bean) -> !String.valueOf(bean.getResourceDescription()).contains("test-classes"))
			.map(BeanDefinition::getBeanClassName)
			.map(String::valueOf)
			.filter((name) -> !name.equals(DockerModApplication.class.getName()))
			.toList();
	}

}
