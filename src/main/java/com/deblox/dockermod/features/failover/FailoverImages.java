package com.deblox.dockermod.features.failover;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.DockerPath;
import com.deblox.dockermod.base.engine.EngineException;
import com.deblox.dockermod.base.engine.EngineRequest;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.NodeResponse;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.core.provisioning.ImageSupply;
import com.deblox.dockermod.core.provisioning.RegistryLogins;
import tools.jackson.databind.JsonNode;

/**
 * Brings exactly the same image that a container uses to another host, so that a failover
 * never updates the container.
 */
record FailoverImages(ImageSupply.Sources sources, RegistryLogins logins) {

	/** Returns those of some nodes that have the image of a container. */
	List<NodeName> holders(CopyRecord copy, List<NodeName> nodes) {
		return holders(copy.summary().imageId(), copy, nodes);
	}

	/**
	 * Returns the nodes on which a name or an id resolves to the image of a container.
	 * Those that can send it come first.
	 */
	private List<NodeName> holders(String reference, CopyRecord copy, List<NodeName> nodes) {
		EngineRequest inspect = EngineRequest.of("GET", ImageDetails.withManifests(reference), RequestContext.ofNode(),
				this.sources.deadlines().quick());
		List<NodeName> holders = new ArrayList<>();
		List<NodeName> partial = new ArrayList<>();
		for (NodeResponse response : this.sources.fanOut().find(nodes, inspect, null)) {
			JsonNode image = response.json();
			if (image != null && new ImageDetails(image).hasId(copy.summary().imageId())) {
				(new ImageDetails(image).isPartial() ? partial : holders).add(Objects.requireNonNull(response.node()));
			}
		}
		holders.addAll(partial);
		return holders;
	}

	/**
	 * Brings the image from another host, or else from its registry.
	 * @return the name by which the target knows it; its id if the name points to another
	 * image by now
	 */
	String bring(CopyRecord copy, NodeName target) {
		String name = copy.summary().image();
		if (!holders(name, copy, List.of(target)).isEmpty()) {
			return name;
		}
		List<NodeName> up = this.sources.nodes().up();
		for (String reference : List.of(name, copy.summary().imageId())) {
			List<NodeName> holders = holders(reference, copy, up);
			if (holders.contains(target)) {
				return reference;
			}
			if (!holders.isEmpty()) {
				String known = this.sources.copies()
					.bring(reference, holders.getFirst(), target, RequestContext.ofNode());
				// use the id if the name has moved to another image meanwhile; a copy by
				// id can get another id in the other kind of image store
				boolean isSame = !reference.equals(name) || !holders(known, copy, List.of(target)).isEmpty();
				return isSame ? known : copy.summary().imageId();
			}
		}
		return pull(copy, target);
	}

	private String pull(CopyRecord copy, NodeName target) {
		for (String digest : PortableSpec.of(copy).digests()) {
			this.sources.fanOut()
				.askOne(target,
						this.logins
							.addTo(EngineRequest.of("POST", DockerPath.of("images", "create").with("fromImage", digest),
									RequestContext.ofNode(), this.sources.deadlines().pull())));
			if (!holders(digest, copy, List.of(target)).isEmpty()) {
				return digest;
			}
		}
		throw new EngineException(ErrorCode.NOT_FOUND, target,
				"No host that answers has its image " + copy.summary().image()
						+ ", and no registry gives it: pull or load this image, or use 'dockermod registry login'");
	}

}
