package com.deblox.dockermod.cluster.replication;

import com.deblox.dockermod.cluster.membership.LocalCopy;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/** Durable maps without a cluster and a disk. */
public final class MemoryMaps {

	private MemoryMaps() {
	}

	public static <V extends DurableMap.Value> DurableMap<V> create() {
		LocalCopy<V> records = new LocalCopy<>();
		DurableMap<V> map = mock();
		given(map.copy()).willReturn(records);
		given(map.put(any())).willAnswer((call) -> {
			V value = call.getArgument(0);
			records.set(value.key(), value);
			return true;
		});
		return map;
	}

}
