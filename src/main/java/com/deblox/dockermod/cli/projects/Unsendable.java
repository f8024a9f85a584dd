package com.deblox.dockermod.cli.projects;

import java.io.IOException;

/** A file that can be read, and that a node does not take as a text. */
final class Unsendable extends IOException {

	Unsendable(String reason) {
		super(reason);
	}

}
