package com.deblox.dockermod.features.failover;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.core.events.Relocation;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The label {@value Labels#FAILOVER}, which describes one copy of a container. With it, a
 * host can write the record of a copy again. Other versions read the names of the
 * components.
 *
 * @param lineage the id that all copies of the container share
 * @param generation the number of copies before this one
 * @param witnesses the witnesses, sorted; empty unless the policy is
 * {@code on-node-failure}
 * @param engine the id of the daemon that got this copy
 * @param request the label {@value RequestId#LABEL} of this copy
 * @param previous the lineage of the container that an administrator has moved here, or
 * {@code null}
 * @param relocation how this copy came to its host, or {@code null} for the first one
 * @param minority whether fewer than half of the nodes decided to create this copy
 */
record FailoverLabel(String lineage, int generation, ReschedulePolicy policy, List<String> witnesses, String engine,
		String request, @Nullable String previous, @Nullable Relocation relocation, boolean minority) {

	private static final Pattern LINEAGE = Pattern.compile("[\\w-]{1,64}");

	/**
	 * Refuses invalid values, so that a forged label or a damaged record fails to parse,
	 * and no other code has to check them.
	 */
	FailoverLabel {
		Objects.requireNonNull(policy);
		Objects.requireNonNull(engine);
		boolean isValid = isLineage(lineage) && (previous == null || isLineage(previous)) && generation >= 0
				&& witnesses.stream().allMatch(NodeName::isValid)
				&& (relocation == null || (NodeName.isValid(relocation.from()) && NodeName.isValid(relocation.to())));
		if (!isValid) {
			throw new IllegalArgumentException("No node has written this failover label");
		}
	}

	static boolean isLineage(String text) {
		return LINEAGE.matcher(text).matches();
	}

	/**
	 * Parses the failover label among the labels of a container. Only
	 * {@link LocalCopies#labelOf} tells whether a node has written it.
	 * @return the label, or {@code null} if there is no valid one
	 */
	static @Nullable FailoverLabel of(JsonNode labels) {
		try {
			FailoverLabel label = JsonMapper.shared()
				.readValue(labels.path(Labels.FAILOVER).asString(""), FailoverLabel.class);
			return (label != null && labels.path(Labels.LINEAGE).asString("").equals(label.lineage)
					&& labels.path(RequestId.LABEL).asString("").equals(label.request)) ? label : null;
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	void write(ObjectNode spec) {
		spec.withObjectProperty("Labels")
			.put(Labels.FAILOVER, JsonMapper.shared().writeValueAsString(this))
			.put(Labels.LINEAGE, this.lineage)
			.put(RequestId.LABEL, this.request);
	}

	boolean needsLease() {
		return this.policy == ReschedulePolicy.EXCLUSIVE;
	}

	/** Returns the label of a container that takes the place of this copy. */
	FailoverLabel createdBy(String request) {
		return new FailoverLabel(this.lineage, this.generation, this.policy, this.witnesses, this.engine, request,
				this.previous, this.relocation, this.minority);
	}

	/**
	 * Returns this label with another daemon id. The id can change, as with an upgrade of
	 * Docker.
	 */
	FailoverLabel on(String engine) {
		return new FailoverLabel(this.lineage, this.generation, this.policy, this.witnesses, engine, this.request,
				this.previous, this.relocation, this.minority);
	}

	/** Returns this label in the generation after another one. */
	FailoverLabel after(FailoverLabel other) {
		return new FailoverLabel(this.lineage, other.generation + 1, this.policy, this.witnesses, this.engine,
				this.request, this.previous, this.relocation, false);
	}

}
