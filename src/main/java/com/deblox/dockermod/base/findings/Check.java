package com.deblox.dockermod.base.findings;

import java.util.List;

/**
 * A check of {@code dockermod doctor} that needs no report of other nodes. It runs on the
 * node that examines the cluster.
 */
public interface Check {

	List<Finding> run();

}
