package com.deblox.dockermod.base.docker;

import java.util.List;

import tools.jackson.databind.JsonNode;

/**
 * The security features that a daemon has switched on.
 *
 * @param options the entries of its list, such as {@code name=seccomp,profile=builtin}
 */
public record SecurityOptions(List<String> options) {

	/** Reads the response to {@code GET /info}. */
	public static SecurityOptions of(JsonNode info) {
		return new SecurityOptions(
				info.path("SecurityOptions").valueStream().map((option) -> option.asString("")).toList());
	}

	/** Whether a feature is on, such as {@code userns} or {@code rootless}. */
	public boolean has(String name) {
		return this.options.stream().anyMatch((option) -> (option + ",").startsWith("name=" + name + ","));
	}

}
