/**
 * Backs up and restores the data of a compose project, a container or a volume.
 * <p>
 * {@code Backups} divides the data among the hosts. On each one, {@code BackupPlan} finds
 * it and {@code HostBackup} packs it, and {@code MergedBackup} joins the parts.
 * {@code HostRestore} unpacks into a volume of its helper, so a broken archive creates
 * nothing. {@code BackupJournals} ends a backup or a restore that has failed or crashed.
 * {@code DumpPlan} finds the databases that print their data, and {@code DumpRestore}
 * loads it. {@code ExpectedData} finds what a backup lacks, and {@code RestoreCheck}
 * keeps each service with its data. {@code ProjectCopy} turns a backup into that of
 * another project, and {@code BackupRecords} remembers how each backup has ended.
 * <p>
 * A restore that starts a project is a deploy: {@code RestoreDeploy} asks for its plan,
 * {@code RestorePlan} divides the data among the hosts, and {@code HostSwap} writes it
 * under the deploy's journal.
 * <p>
 * The archive with its {@code manifest.json} and the labels
 * {@code dockermod.helper.stopped} and {@code dockermod.helper.restore} are stored
 * formats, which every later version must read.
 */
@ApplicationModule(id = "backups",
		allowedDependencies = { "projects", "moves", "membership", "provisioning", "index", "placement", "routing",
				"membership", "observability", "rest", "security", "web", "archive", "bytes", "client", "docker",
				"engine", "formats", "labels", "linux", "storage", "tasks", "deploys", "deploys :: extensions",
				"deploys :: output", "helpers", "projectfiles", "recreation", "holds", "snapshots", "secrets",
				"compose", "replication", "settings", "problems", "updates", "rights" })
@NullMarked
package com.deblox.dockermod.features.backups;

import org.jspecify.annotations.NullMarked;
import org.springframework.modulith.ApplicationModule;
