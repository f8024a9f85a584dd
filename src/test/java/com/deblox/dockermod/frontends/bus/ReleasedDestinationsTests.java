package com.deblox.dockermod.frontends.bus;

import java.io.IOException;
import java.util.Map;

import com.deblox.dockermod.released.Released;
import com.deblox.dockermod.released.Sample;
import org.junit.jupiter.api.Test;

/** The released destinations of the message bus keep their meaning. */
class ReleasedDestinationsTests {

	@Test
	void findKnowsEachDestination() throws IOException {
		BusAddresses addresses = new BusAddresses("shop");
		Map<Class<?>, String> kinds = Map.of(BusAddresses.Destination.Actions.class, "actions",
				BusAddresses.Destination.Container.class, "container", BusAddresses.Destination.Events.class, "events",
				BusAddresses.Destination.Replies.class, "replies");
		for (Sample sample : Released.samples("bus-destinations")) {
			// Clients write the destinations, so each release has the same ones.
			sample.pin("written", sample::written);
			sample.assertKept("kind", kinds.getOrDefault(sample.read(addresses::find).getClass(), "unknown"));
		}
	}

}
