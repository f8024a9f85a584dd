package com.deblox.dockermod.core.rights;

import java.util.Map;
import java.util.Set;

import com.deblox.dockermod.base.client.Provenance;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.SiteLabels;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The labels of what a user creates. A user chooses the owner with the label
 * {@value Caller#OWNER}: the user, or one of the user's groups. A user may also set
 * {@link #OF_USERS}. The other labels of DockerMod come from the nodes.
 */
final class OwnerLabel {

	private static final String PREFIX = "dockermod.";

	/**
	 * The node that received the request has written these labels, or removed those of
	 * the user. The last three count only between containers of the same owner.
	 */
	private static final Set<String> OF_NODES = Set.of(RequestId.LABEL, Labels.HOME, Labels.NETWORK_ID,
			Labels.PLACEMENT, Labels.OVERLAY, Labels.EDITED, Labels.EARLY_CHECKS, Labels.SECRETS, Labels.RUN,
			Labels.FAILOVER, Labels.LINEAGE, Labels.REPLACES);

	/** They may also set {@link SiteLabels}, which count only for a granted domain. */
	private static final Set<String> OF_USERS = Set.of(Labels.UPDATE, Labels.FAILOVER_POLICY, Labels.BACKUP,
			Labels.BACKUP_LEAVE, Labels.TRY, Labels.DUMP, Labels.LOAD, Labels.DUMP_REPLACES);

	private OwnerLabel() {
	}

	/** Returns the owner that a user chose in a create request. */
	static String of(JsonNode sent, Caller caller) {
		String owner = Provenance.ownerOfResource(sent);
		if (owner.isEmpty()) {
			return caller.defaultOwner();
		}
		if (!caller.owns(owner)) {
			throw UserRefusals.forbidden("The owner " + owner, "use " + String.join(" or ", caller.owners()));
		}
		return owner;
	}

	/** Writes the labels with the owner. */
	static ObjectNode write(JsonNode sent, String owner) {
		ObjectNode labels = sent.isMissingNode() ? JsonNodeFactory.instance.objectNode()
				: AllowedFields.texts(sent, "Labels");
		labels.properties()
			.stream()
			.map(Map.Entry::getKey)
			.filter((name) -> name.startsWith(PREFIX) && !OF_NODES.contains(name) && !OF_USERS.contains(name)
					&& !SiteLabels.includes(name))
			.toList()
			.forEach(labels::remove);
		return labels.put(Caller.OWNER, owner);
	}

}
