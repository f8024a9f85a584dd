/**
 * Fails the containers of a lost host over to other hosts if they have a reschedule
 * policy, and lets compose replace the others.
 * <p>
 * {@code FailoverAdmission} labels a new container, and {@code CopyReconciler} keeps its
 * record right. When a host is lost, the first member probes it ({@code NodeFailover}),
 * decides when its containers leave ({@code FailoverPolicy}), and chooses their hosts
 * ({@code Rescheduler}), which start the next copies ({@code Takeover}).
 * <p>
 * Only its host writes the record of a copy. So a host removes only what it has recorded
 * itself, and the two sides of a network split cannot overwrite each other. A policy
 * counts only with the label {@code dockermod.restart}, because containers may have had
 * the label of classic Swarm before it meant anything, and images pass labels on.
 * <p>
 * A node that hangs counts like one that was killed: its containers still serve, and a
 * busy machine looks the same. A minority waits longer, and its copies give way to a host
 * that never failed. Otherwise, they would be the newer ones, and one wrong firewall rule
 * would pull all containers onto one host. A host keeps its containers after its lease
 * has expired unless another host has won them, so a power cut of all hosts costs no logs
 * and no files.
 * <p>
 * Lists hide the containers of a lost host from compose, which would count them as
 * running replicas. A deploy that cannot succeed is refused at its creates, because no
 * read tells it from {@code compose ps} in all versions, and no stop from
 * {@code compose stop}. The error waits until compose's parallel requests have ended, so
 * that the rollback never reverts the stop of a later command.
 * <p>
 * The label {@code dockermod.restart} and the files {@code restarts} and
 * {@code leftovers} are stored formats, which every later version must read.
 */
@ApplicationModule(id = "failover",
		allowedDependencies = { "projects", "leases", "events", "index", "networks", "placement", "provisioning",
				"recreation", "routing", "membership", "peer", "replication", "observability", "rest", "security",
				"client", "docker", "engine", "shutdown", "tasks" })
@NullMarked
package com.deblox.dockermod.features.failover;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
