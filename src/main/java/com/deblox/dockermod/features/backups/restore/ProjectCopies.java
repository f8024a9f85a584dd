package com.deblox.dockermod.features.backups.restore;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.docker.MountFeature;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.RequestContext;
import com.deblox.dockermod.base.labels.ProjectName;
import com.deblox.dockermod.core.index.ResourceEntry;
import com.deblox.dockermod.core.index.ResourceIndex;
import com.deblox.dockermod.features.backups.plan.RestoreOptions;
import com.deblox.dockermod.features.backups.plan.RestoreRequest;
import com.deblox.dockermod.features.backups.save.SavedProjectReader;
import com.deblox.dockermod.features.backups.unpacked.RestoreRun;
import com.deblox.dockermod.features.compose.IsolatedModel;
import com.deblox.dockermod.features.deploys.ProjectEraser;
import com.deblox.dockermod.features.deploys.ProjectStarts;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.DataHosts;
import com.deblox.dockermod.features.moves.MoveOrder;
import com.deblox.dockermod.features.projectfiles.SavedProject;
import com.deblox.dockermod.features.secrets.Secret;
import com.deblox.dockermod.features.secrets.SecretStore;

/** Plans the restore of a project under another name, and gives that copy its secrets. */
public record ProjectCopies(DataHosts hosts, ResourceIndex resources, SecretStore store, RestoreSecrets secrets,
		ProjectAdoption projects, SavedProjectReader reader, ProjectEraser eraser) {

	/** Plans the copy, and changes nothing. */
	ProjectCopy plan(RestoreRequest request, Consumer<String> warn, RequestContext context) {
		BackupManifest saved = request.manifest();
		RestoreOptions options = request.options();
		String name = Objects.requireNonNull(options.copy());
		SavedProject original = request.project();
		// only the nodes can remove all of a copy that a user owns
		if (original == null || (!original.owner().isEmpty() && !options.isNightly()) || original.name().equals(name)) {
			throw DataHost.refusal("Nothing was restored, because " + ((original == null)
					? "only the backup of a project with its compose files can start under another name"
					: original.owner().isEmpty() ? "the copy needs another name than " + original.name()
							: "the files of " + original.owner()
									+ " must not start with the rights of an administrator"));
		}
		MoveOrder.checkMatched(options.leave()
			.stream()
			.filter((left) -> !saved.matches(left)
					&& saved.mounts().stream().noneMatch((mount) -> mount.source().equals(left)))
			.toList(), "the archive");
		if (!this.resources.nodes(ResourceEntry.Kind.VOLUME, name + "_" + IsolatedModel.FOLDERS).isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because there is a copy " + name
					+ " already: remove it with 'docker compose -p " + name
					+ " down --volumes', or choose another name");
		}
		ProjectCopy copy = new ProjectCopy(request,
				this.projects.layoutOfCopy(name, original.owner(), ProjectCopy.FILE), this.resources);
		Map<String, Secret> secrets = new HashMap<>(this.store.of(original.owner(), original.name()));
		secrets.putAll(this.store.of(original.owner(), name));
		// without its placeholder, compose would read a missing secret as an empty
		// variable
		List<String> missing = saved.secrets().stream().filter((secret) -> !secrets.containsKey(secret)).toList();
		if (!missing.isEmpty()) {
			throw DataHost.refusal("Nothing was restored, because " + RestoreSecrets.lackOfSecrets(missing, name));
		}
		copy.describe(
				new IsolatedModel(
						this.reader.parse(original, secrets, ProjectStarts.asOwner(original.owner(), context)),
						original.name(), copy),
				!MountFeature.SUBPATH.isMissingIn(this.hosts.nodes().get(request.home()).engine()));
		this.secrets.warnOfNewSecrets(request, warn);
		copy.warnings().forEach(warn);
		return copy;
	}

	/**
	 * Gives the unpacked data the names of the copy, and forgets an earlier copy. No
	 * rollback takes that back, so it comes after all refusals.
	 */
	void prepare(ProjectCopy copy, RestoreRun run) {
		run.unpacked().regroup(copy.trees());
		this.eraser.forgetDeploys(new ProjectName(copy.original().owner(), copy.name()));
		shareSecrets(copy, run.context().caller(), run.report()::warn);
	}

	/**
	 * Gives the copy the original's secrets. It replaces none, because somebody may have
	 * set it.
	 */
	private void shareSecrets(ProjectCopy copy, Caller caller, Consumer<String> warn) {
		Map<String, Secret> own = this.store.of(copy.original().owner(), copy.name());
		List<String> used = copy.secrets();
		this.store.of(copy.original().owner(), copy.original().name()).forEach((key, secret) -> {
			Secret has = own.get(key);
			if (!used.contains(key) || (has != null && Arrays.equals(has.bytes(), secret.bytes()))) {
				return;
			}
			if (has == null || has.name().project().isEmpty()) {
				this.store.copy(secret, copy.name(), caller);
			}
			else {
				warn.accept(
						"The copy keeps its own secret " + has.name() + ", which differs from " + secret.name() + ".");
			}
		});
	}

}
