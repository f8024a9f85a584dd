/**
 * Fails the containers of a lost host over to other hosts if they have a failover policy,
 * and lets compose replace the others.
 * <p>
 * {@code FailoverAdmission} labels a new container, and {@code CopyReconciler} keeps its
 * record right. When a host is lost, the first member probes it ({@code NodeFailover}),
 * decides when its containers leave ({@code FailoverPolicy}), and chooses their hosts
 * ({@code Rescheduler}), which start the next copies ({@code Takeover}).
 * <p>
 * Only its host writes the record of a copy. So a host removes only what it has recorded
 * itself, and the two sides of a network split cannot overwrite each other. A policy
 * counts only with the label {@code dockermod.restart}, because older containers may
 * carry classic Swarm's label from a time when the cluster ignored it, and because
 * containers inherit the labels of images.
 * <p>
 * The coordinator treats a node that hangs like one that was killed, because the
 * containers of both still serve, and a busy machine looks the same. A minority of the
 * nodes waits longer, and a host that never failed keeps its containers against the
 * minority's copies. Otherwise, those copies would win as the newer ones, and one wrong
 * firewall rule would pull all containers onto one host. A host keeps its containers
 * after its lease has expired unless another host has won them, so a power cut of all
 * hosts costs no logs and no files.
 * <p>
 * Lists hide the containers of a lost host from compose, which would count them as
 * running replicas. The node refuses a deploy that cannot succeed only at its creates,
 * because it cannot tell the deploy's reads from {@code compose ps} in all versions, nor
 * its stops from {@code compose stop}. It holds the error back until compose's parallel
 * requests have ended, so that the rollback never reverts the stop of a later command.
 * <p>
 * The label {@code dockermod.restart} and the files {@code restarts} and
 * {@code leftovers} are stored formats, which every later version must read.
 */
@ApplicationModule(id = "failover",
		allowedDependencies = { "projects", "leases", "events", "images", "index", "networks", "placement",
				"provisioning", "recreation", "routing", "membership", "peer", "replication", "observability", "rest",
				"security", "bytes", "client", "docker", "engine", "findings", "formats", "labels", "shutdown",
				"tasks" })
@NullMarked
package com.deblox.dockermod.features.failover;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
