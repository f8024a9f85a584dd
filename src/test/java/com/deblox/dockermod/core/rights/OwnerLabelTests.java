package com.deblox.dockermod.core.rights;

import java.util.List;

import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

import static org.assertj.core.api.Assertions.assertThat;

class OwnerLabelTests {

	@Test
	void writeKeepsTheLabelsOfARestartAndDropsUnknownOnesOfDockerMod() {
		ObjectNode sent = JsonNodeFactory.instance.objectNode();
		List.of(ReschedulePolicy.LABEL, Labels.FAILOVER_POLICY, Labels.FAILOVER, Labels.LINEAGE,
				Labels.FAILOVER + ".other", Labels.BUILDER, Caller.OWNER)
			.forEach((name) -> sent.put(name, "bob"));
		ObjectNode written = OwnerLabel.write(sent, "ann");
		assertThat(written.propertyNames()).containsOnly(ReschedulePolicy.LABEL, Labels.FAILOVER_POLICY,
				Labels.FAILOVER, Labels.LINEAGE, Caller.OWNER);
		assertThat(written.path(Caller.OWNER).asString()).isEqualTo("ann");
	}

}
