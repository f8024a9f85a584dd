package com.deblox.dockermod.features.deploys.history;

import java.util.Map;

import com.fasterxml.jackson.annotation.JsonInclude;
import org.jspecify.annotations.Nullable;

/**
 * A deploy that has ended, with the parts of its {@link DeployReport}.
 *
 * @param images the image of each service, as the files name it
 * @param rollbackTo the number of the deploy that it has repeated
 * @param files the text of each of its files, if the client has asked for them
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Deployed(long number, String time, String by, Map<String, String> images, @Nullable Long rollbackTo,
		@Nullable Map<String, String> files, String commit, Map<String, String> changes, boolean failed,
		@Nullable String error, @Nullable String log, @Nullable Map<String, String> replaced) {

}
