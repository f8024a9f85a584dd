package com.deblox.dockermod.core.images;

import java.util.stream.Stream;

/** A bean through which a feature names the images that it needs without a container. */
public interface NeededImages {

	/** Returns their ids and names, for the whole cluster. It must answer from memory. */
	Stream<String> references();

}
