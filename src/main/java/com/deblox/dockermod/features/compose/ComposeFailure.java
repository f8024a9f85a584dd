package com.deblox.dockermod.features.compose;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;

/**
 * Compose has ended with an error. The message is the last line that it has printed.
 */
public final class ComposeFailure extends EngineException {

	private static final int LONGEST = 1000;

	public ComposeFailure(String line) {
		super(ErrorCode.CONFLICT, null, line.substring(0, Math.min(line.length(), LONGEST)).strip());
	}

}
