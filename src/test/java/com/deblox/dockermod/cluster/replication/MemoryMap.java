package com.deblox.dockermod.cluster.replication;

import java.util.function.BooleanSupplier;

import com.deblox.dockermod.cluster.membership.LocalCopy;
import org.mockito.Answers;
import org.mockito.Mockito;
import tools.jackson.databind.json.JsonMapper;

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

	/** Runs when a reader asks for the values whose events are on their way. */
	public volatile Runnable onRefresh = () -> {
	};

	public final DurableMap<V> map = mock(
			Mockito.withSettings().stubOnly().defaultAnswer((call) -> switch (call.getMethod().getName()) {
				case "copy" -> this.values;
				case "put" -> put(call.getArgument(0));
				case "refresh" -> {
					this.onRefresh.run();
					yield null;
				}
				case "isStored" -> true;
				case "size" -> JsonMapper.shared().writeValueAsString(this.values.get(call.getArgument(0))).length();
				case "failure" -> "has a full disk";
				default -> Answers.RETURNS_DEFAULTS.answer(call);
			}));

	private synchronized boolean put(V value) {
		boolean isOnDisk = this.disk.getAsBoolean();
		V known = this.values.get(value.key());
		if (known == null || known.changed() <= value.changed()) {
			this.values.set(value.key(), value);
		}
		return isOnDisk;
	}

}
