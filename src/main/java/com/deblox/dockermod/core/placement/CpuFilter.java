package com.deblox.dockermod.core.placement;

import java.math.BigDecimal;

import com.deblox.dockermod.base.docker.DaemonInfo;
import com.deblox.dockermod.cluster.membership.Node;
import org.jspecify.annotations.Nullable;

/**
 * Excludes the nodes whose daemon would refuse the value of {@code --cpus}, because they
 * have fewer CPUs. The limits of other containers do not count.
 */
final class CpuFilter implements PlacementFilter {

	private static final int NANO = 9;

	private final BigDecimal wanted;

	CpuFilter(CreateOrder order) {
		this.wanted = BigDecimal.valueOf(order.request().settings().json().path("NanoCpus").asLong(0), NANO);
	}

	@Override
	public String name() {
		return "cpus";
	}

	@Override
	public @Nullable String refuse(Node node) {
		DaemonInfo engine = node.engine();
		return (engine == null || this.wanted.compareTo(BigDecimal.valueOf(engine.cpus())) <= 0) ? null
				: "the container asks for " + this.wanted.stripTrailingZeros().toPlainString()
						+ " CPUs, and the node has " + engine.cpus();
	}

}
