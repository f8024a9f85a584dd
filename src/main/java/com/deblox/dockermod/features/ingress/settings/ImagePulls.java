package com.deblox.dockermod.features.ingress.settings;

import java.time.Duration;
import java.util.List;

import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.docker.DockerEngine;
import com.deblox.dockermod.base.engine.Deadline;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.formats.ImageReference;
import com.deblox.dockermod.core.provisioning.PullResponse;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import com.deblox.dockermod.core.routing.Cluster;
import com.deblox.dockermod.features.ingress.sites.IngressException;

/**
 * Pulls the images that domains need to this host, with the stored registry logins.
 */
public record ImagePulls(DockerEngine daemon, Cluster cluster, RegistryLogins logins) {

	public static final Duration TIME = Duration.ofMinutes(10);

	/** Pulls the image of a setting if this host lacks it. */
	public void ensure(String image, String setting) {
		if (!EngineClient.ofNode(this.daemon, Duration.ofSeconds(20)).findImage(image).isMissing()) {
			return;
		}
		ImageReference reference = ImageReference.parse(image);
		EngineRequest pull = EngineRequest.of("POST",
				DockerPath.of("images", "create").with("fromImage", reference.name()).with("tag", reference.tag()),
				RequestContext.ofNode(), Deadline.in(TIME));
		NodeResponse failure = PullResponse
			.failureOf(this.cluster.executeOn(List.of(this.cluster.self()), this.logins.addTo(pull)).getFirst());
		if (failure != null) {
			throw new IngressException("it cannot pull " + image + " (" + failure.errorMessage() + ")",
					"load the image with 'docker load', or set " + setting);
		}
	}

}
