package com.deblox.dockermod.features.deploys.plan;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.core.projects.ProjectId;
import com.deblox.dockermod.features.compose.ComposeModel;
import com.deblox.dockermod.features.deploys.request.DeployRequest;

/**
 * The state that a request asks for, as compose reads its files. No pull changes it.
 *
 * @param files the files without those in which a service keeps its data
 * @param hashes compose's hash of each service
 * @param versions the versions of each service's files
 * @param outdated the services whose files have changed, which compose does not notice
 * @param changesNetwork whether compose must stop all containers to create a network
 * again
 */
public record Goal(ProjectId project, DeployRequest request, ComposeModel model, Map<String, String> files,
		Map<String, String> hashes, Map<String, Map<String, String>> versions, Set<String> outdated,
		boolean changesNetwork, WaitingServices waiting) {

}
