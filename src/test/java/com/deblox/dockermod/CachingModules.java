package com.deblox.dockermod;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import org.springframework.modulith.core.ApplicationModule;
import org.springframework.modulith.core.ApplicationModules;
import org.springframework.modulith.core.ModulithMetadata;

/**
 * The packages of the application. Spring Modulith searches all classes for the module of
 * a type, once for each reference to it, so this class remembers the answers.
 */
final class CachingModules extends ApplicationModules {

	// These are static, because the constructor of the superclass can already ask.
	private static final Map<String, Optional<ApplicationModule>> BY_TYPE = new HashMap<>();

	private static final Map<String, Boolean> CONTAINED = new HashMap<>();

	private static final IdentityHashMap<ApplicationModule, Optional<ApplicationModule>> PARENTS = new IdentityHashMap<>();

	static final ApplicationModules ALL = read();

	private CachingModules() {
		super(ModulithMetadata.of(DockerModApplication.class), DescribedPredicate.alwaysFalse(),
				(location) -> !location.contains("/test-classes/"));
	}

	private static ApplicationModules read() {
		String strategy = "spring.modulith.detection-strategy";
		System.setProperty(strategy, "explicitly-annotated");
		try {
			return new CachingModules();
		}
		finally {
			System.clearProperty(strategy);
		}
	}

	@Override
	public Optional<ApplicationModule> getModuleByType(JavaClass type) {
		return BY_TYPE.computeIfAbsent(type.getName(), (name) -> super.getModuleByType(type));
	}

	@Override
	public boolean contains(JavaClass type) {
		return CONTAINED.computeIfAbsent(type.getName(), (name) -> super.contains(type));
	}

	@Override
	public Optional<ApplicationModule> getParentOf(ApplicationModule module) {
		return PARENTS.computeIfAbsent(module, super::getParentOf);
	}

}
