package com.deblox.dockermod.features.backups.journal;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.ContainerSummary;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.linux.UnixPaths;
import com.deblox.dockermod.core.holds.ProjectChange;
import com.deblox.dockermod.features.backups.unpacked.FolderFiller;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostPaths;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import tools.jackson.databind.json.JsonMapper;

/**
 * What a restore without a start is going to write. Its JSON is the label
 * {@link Labels#RESTORE} of a helper, which other versions read. The restore counts once
 * that helper is removed.
 *
 * @param request the label {@link RequestId#LABEL} of its volumes and placeholders
 * @param folders their paths. The helper that fills them has the list of the files
 */
public record RestoreJournal(ProjectChange change, String request, List<String> volumes, List<String> folders) {

	static RestoreJournal of(ContainerSummary helper) {
		return JsonMapper.shared().readValue(helper.label(Labels.RESTORE), RestoreJournal.class);
	}

	/** Starts the helper, because a prune would remove one that does not run. */
	public HelperContainer write(DataHost self, String work) {
		return HelperContainer.start(self, work, "journal", List.of(),
				Map.of(Labels.RESTORE, JsonMapper.shared().writeValueAsString(this)));
	}

	/**
	 * Removes what the restore has written. It can be repeated after a crash.
	 * @param isLate whether others have had the time to use the data
	 * @param notes learns of the data that stays
	 */
	void rollBack(DataHost self, ContainerSummary helper, boolean isLate, Consumer<String> notes) {
		HostVolumes store = new HostVolumes(self, helper.label(Labels.HELPER));
		store.closeFolders();
		HelperContainer filler = FolderFiller.interrupt(self, store.work());
		List<VolumeDetails> created = self.listVolumes()
			.stream()
			.filter((one) -> isOwn(one) && this.volumes.contains(one.name()))
			.toList();
		List<ContainerSummary> rows = self.listContainers()
			.stream()
			.filter((row) -> !HelperContainer.isOfNode(row))
			.toList();
		created.forEach((volume) -> checkUnused(volume.name(), rows, helper));
		if (filler != null) {
			rows.stream()
				.filter((row) -> isLate && hasUsedFolders(self, row, helper))
				.findFirst()
				.map((row) -> row.name() + " has used them")
				.or(() -> Optional.of(filler.open(List.of(), "unfill").text())
					.filter((path) -> !path.isEmpty())
					.map((path) -> "somebody has written " + path))
				.ifPresent((reason) -> notes.accept("The files of an unfinished restore stay in "
						+ String.join(", ", this.folders) + ", because " + reason
						+ ". They can be incomplete: repeat the restore, which names those that differ."));
		}
		rows.stream().filter(this::isPlaceholder).forEach((row) -> self.client().remove(row.id()));
		if (isLate && !created.isEmpty()) {
			// a container that is gone again can have written to them
			store.retire(store.withData(created), this.change.scopes().getFirst().name(), "");
		}
		created.forEach((volume) -> self.delete("volumes", volume.name()));
		store.retired(this.volumes)
			.forEach((old) -> notes.accept("The data of an unfinished restore stays in the volume " + old
					+ ", because somebody may have changed it: remove it if nobody needs it."));
	}

	private boolean isOwn(DockerObject object) {
		return object.label(RequestId.LABEL).equals(this.request);
	}

	/** Older versions have created containers that kept the anonymous volumes. */
	private boolean isPlaceholder(ContainerSummary row) {
		return isOwn(row) && row.imageId().isEmpty();
	}

	private void checkUnused(String volume, List<ContainerSummary> rows, ContainerSummary helper) {
		for (ContainerSummary row : rows) {
			if (!isPlaceholder(row) && row.volumes().anyMatch(volume::equals)) {
				throw DataHost.refusal(row.name() + " uses the volume " + volume
						+ ", which an unfinished restore may have left empty or half loaded: "
						+ "remove that container with 'docker rm -f' and repeat the restore, or keep all as it is with 'docker rm -f "
						+ helper.name() + "'");
			}
		}
	}

	private boolean hasUsedFolders(DataHost self, ContainerSummary row, ContainerSummary helper) {
		boolean mounts = MovedFolder.bindsOf(row)
			.map(MovedFolder::pathOf)
			.filter((path) -> !HostPaths.isOfHost(path))
			.anyMatch((path) -> UnixPaths.isIn(path, this.folders)
					|| this.folders.stream().anyMatch((folder) -> UnixPaths.isIn(folder, List.of(path))));
		ContainerDetails user = mounts ? self.client().find(row.id()) : null;
		return user != null && (user.isRunningOrRestarting()
				|| Instant.parse(user.finishedAt()).getEpochSecond() >= helper.created());
	}

}
