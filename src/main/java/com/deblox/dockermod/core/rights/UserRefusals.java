package com.deblox.dockermod.core.rights;

import java.util.Objects;

import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.formats.ImageReference;

/**
 * The refusals that users see. They reveal nothing about objects of others.
 */
final class UserRefusals {

	private UserRefusals() {
	}

	/** Nobody but an administrator may do this. */
	static EngineException forbidden(String what) {
		return forbidden(what, "ask one of them");
	}

	/** The same, with a remedy for the user. */
	static EngineException forbidden(String what, String remedy) {
		return new EngineException(ErrorCode.FORBIDDEN, null, what + " is for administrators only: " + remedy);
	}

	/** The same for a field of a spec, which the message names as people write it. */
	static EngineException forbiddenField(String path) {
		DockerOption option = DockerOption.of(path);
		return (option != null) ? forbidden("The option " + option.names(), option.remedy())
				: forbidden("The field " + path, DockerOption.LEAVE_OUT);
	}

	/** The same for one value of a field. */
	static EngineException forbiddenValue(String value, String path) {
		DockerOption option = DockerOption.of(path);
		return forbidden("The value " + value + " of " + ((option != null) ? option.names() : path),
				(option != null) ? option.remedy() : DockerOption.LEAVE_OUT);
	}

	/** The value of a field is not valid for anybody. */
	static EngineException wrong(String field, String allowed) {
		return new EngineException(ErrorCode.BAD_REQUEST, null, field + " must be " + allowed);
	}

	/**
	 * The object does not exist, or belongs to somebody else: the user cannot tell which.
	 */
	static EngineException notFound(String message) {
		return new EngineException(ErrorCode.NOT_FOUND, null, message);
	}

	/** Uses the daemon's own error text. */
	static EngineException noImage(String reference) {
		return notFound("No such image: " + Objects.requireNonNullElse(ImageReference.toTag(reference), reference));
	}

	static EngineException noContainer(String reference) {
		return notFound("No such container: " + reference);
	}

}
