package com.deblox.dockermod.cluster.replication;

import java.time.Clock;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.cluster.membership.LocalCopy;
import org.jspecify.annotations.Nullable;
import org.mockito.Answers;
import org.mockito.Mockito;
import org.mockito.invocation.InvocationOnMock;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * A {@link DurableMap} without a cluster and a file.
 *
 * @param <V> the type of the values
 */
public final class MemoryMap<V extends DurableMap.Value> {

	private final LocalCopy<V> values = new LocalCopy<>();

	/** Runs before each write, and says whether it reaches the disk. It may throw. */
	public volatile BooleanSupplier disk = () -> true;

	/** The keys of the values that only the other nodes had at the start. */
	public final Set<String> received = new HashSet<>();

	/** The clock of the node that writes. */
	public volatile Clock clock = Clock.systemUTC();

	/** Runs when a reader asks for the values whose events are on their way. */
	public volatile Runnable onRefresh = () -> {
	};

	public final DurableMap<V> map = mock(Mockito.withSettings().stubOnly().defaultAnswer(this::answer));

	/** Whether the last write has reached the disk. */
	private volatile boolean isOnDisk = true;

	private volatile Predicate<V> isExpired = (value) -> false;

	private final Class<V> type;

	/**
	 * Creates an empty map.
	 * @param none only gives the type
	 */
	@SafeVarargs
	@SuppressWarnings({ "unchecked", "varargs" })
	public MemoryMap(V... none) {
		this.type = (Class<V>) none.getClass().getComponentType();
		SealedFile file = mock(Mockito.withSettings()
			.stubOnly()
			.defaultAnswer((call) -> call.getMethod().getName().equals("failure") ? "has a full disk" : true));
		InstantSource time = () -> this.clock.instant();
		Map.of("newest", this.values, "type", this.type, "file", file, "clock", time, "self", new NodeName("a"))
			.forEach((name, value) -> ReflectionTestUtils.setField(this.map, DurableMap.class, name, value, null));
	}

	/** The times of the writes, and the errors of the disk, come from the real class. */
	private @Nullable Object answer(InvocationOnMock call) throws Throwable {
		switch (call.getMethod().getName()) {
			case "store" -> store(call.getArgument(0));
			case "refresh" -> this.onRefresh.run();
			case "expire" -> this.isExpired = call.getArgument(0);
			default -> {
				return switch (call.getMethod().getName()) {
					case "copy", "write", "amend", "overrule", "requireOnDisk", "findFailure" -> call.callRealMethod();
					case "save" -> this.isOnDisk || this.disk.getAsBoolean();
					case "isNewerThanDisk" -> this.received.contains(call.<String>getArgument(0));
					case "size" ->
						JsonMapper.shared().writeValueAsString(this.values.get(call.getArgument(0))).length();
					default -> Answers.RETURNS_DEFAULTS.answer(call);
				};
			}
		}
		return null;
	}

	private synchronized void store(Map<String, String> texts) {
		this.isOnDisk = this.disk.getAsBoolean();
		texts.values().forEach((json) -> receive(JsonMapper.shared().readValue(json, this.type)));
	}

	/** Learns a value of another node, as after a split. */
	public synchronized void receive(V value) {
		V known = this.values.get(value.key());
		if (known == null || known.changed() <= value.changed()) {
			this.values.set(value.key(), value);
		}
	}

	/** Removes the expired values in one pass, as the map does each minute. */
	public void tidy() {
		this.values.all().forEach((key, value) -> this.values.set(key, this.isExpired.test(value) ? null : value));
	}

	/** Returns the time of the only value. */
	public long time() {
		assertThat(this.values.all()).hasSize(1);
		return this.values.all().firstEntry().getValue().changed();
	}

}
