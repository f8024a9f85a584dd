package com.deblox.dockermod.features.backups;

import java.lang.reflect.Constructor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.deblox.dockermod.features.backups.records.MountMemory;
import com.deblox.dockermod.features.backups.settings.BackupProperties;

import org.springframework.beans.BeanUtils;

import static org.mockito.Mockito.mock;

/**
 * Creates the beans of backups, with mocks for those of other packages unless a test
 * gives some.
 */
public final class BackupBeans {

	private final List<Object> beans = new ArrayList<>(
			List.of(new BackupProperties(null, Duration.ofHours(1), Duration.ofHours(1)), mock(MountMemory.class)));

	public BackupBeans(Object... given) {
		this.beans.addAll(List.of(given));
	}

	public synchronized <T> T get(Class<T> type) {
		return type.cast(this.beans.stream().filter(type::isInstance).findFirst().orElseGet(() -> {
			this.beans.add(type.getName().startsWith(getClass().getPackageName()) ? create(type) : mock(type));
			return this.beans.getLast();
		}));
	}

	private Object create(Class<?> type) {
		Constructor<?> constructor = type.getDeclaredConstructors()[0];
		return BeanUtils.instantiateClass(constructor,
				Stream.of(constructor.getParameterTypes()).map((part) -> get(part)).toArray());
	}

}
