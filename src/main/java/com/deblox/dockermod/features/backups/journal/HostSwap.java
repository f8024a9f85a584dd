package com.deblox.dockermod.features.backups.journal;

import java.io.ByteArrayInputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import com.deblox.dockermod.base.archive.BackupManifest;
import com.deblox.dockermod.base.client.DockerObject;
import com.deblox.dockermod.base.client.VolumeDetails;
import com.deblox.dockermod.base.engine.NodeName;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.features.backups.plan.HostPart;
import com.deblox.dockermod.features.backups.unpacked.UnpackedArchive;
import com.deblox.dockermod.features.helpers.DataHost;
import com.deblox.dockermod.features.helpers.HelperContainer;
import com.deblox.dockermod.features.helpers.HostVolumes;
import com.deblox.dockermod.features.helpers.MovedFolder;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Carries out one host's part of a {@link DataSwap}. The former data goes into one
 * volume, in the form of an unpacked backup. That volume is created first, and a rollback
 * removes it last, so the host is unchanged while it is missing.
 */
public record HostSwap(DataSwap swap, HostPart part, HostVolumes store) {

	private static final String FORMER = "former";

	public DataHost host() {
		return this.store.host();
	}

	/** Returns the name of the volume with the former data. */
	public String former() {
		return this.store.oldName(this.swap.project());
	}

	/** Returns a volume of this host with its part of an archive. */
	public VolumeDetails stage(UnpackedArchive unpacked) {
		if (unpacked.host().name().equals(host().name())) {
			return unpacked.volume();
		}
		UnpackedArchive own = UnpackedArchive.create(host(), this.swap.work());
		unpacked.copyTo(own, this.part.trees());
		return own.volume();
	}

	/**
	 * Replaces the data.
	 * @param specs the volumes to create, by their names
	 * @param manifest describes the former data
	 */
	public void write(VolumeDetails staged, Map<String, VolumeDetails> specs, NodeName home, BackupManifest manifest) {
		checkUnused();
		VolumeDetails former = this.store.createOld(this.swap.project(), this.swap.project(), this.swap.owner());
		if (!this.part.folders().isEmpty() || !this.part.replaced().isEmpty()) {
			// it stays until the end, so that no prune takes the former data
			HelperContainer helper = openFolders(
					Stream.of(new HelperContainer.Mount(staged.mountpoint(), "backup", false)));
			helper.feed(new ByteArrayInputStream(JsonMapper.shared().writeValueAsBytes(manifest.json())),
					List.of(FORMER), "describe_former");
			if (!this.part.folders().isEmpty()) {
				helper.open(arguments(this.part.replacedPaths()), "withdraw").text();
				helper.open(arguments(this.part.folders().keySet()), "deliver").text();
			}
		}
		List<String> names = List.copyOf(this.part.volumes().keySet());
		if (!names.isEmpty()) {
			try (HelperContainer helper = this.store.openFolders(former)) {
				names.stream()
					.filter((name) -> !this.part.replaced().contains(name))
					.forEach((name) -> this.store.createLike(Objects.requireNonNull(specs.get(name)), home.value()));
				helper
					.open(names.stream()
						.flatMap((name) -> Stream.of(HostVolumes.folder(name), inside(former, name)))
						.toList(), "set_aside")
					.text();
				this.store.moveDataInto(names, (name) -> inside(staged, this.part.volumes().getOrDefault(name, name)));
			}
		}
	}

	/**
	 * Brings the former data back.
	 * @param spares whether the restored data stays in another volume, because somebody
	 * can have added to it
	 */
	void rollBack(boolean spares, Consumer<String> output) {
		// this also ends the commands that have outlived their node
		HelperContainer.removeAll(host(), this.swap.work());
		VolumeDetails former = host().client().findVolume(former());
		if (former == null) {
			return;
		}
		checkUnused();
		VolumeDetails spare = spares
				? this.store.createOld(this.swap.project() + ".unfinished", this.swap.project(), this.swap.owner())
				: null;
		putVolumesBack(former, spare);
		if (!this.part.folders().isEmpty()) {
			try (HelperContainer helper = openFolders((spare != null)
					? Stream.of(new HelperContainer.Mount(spare.name(), "spare", true)) : Stream.empty())) {
				helper.open(arguments(this.part.replacedPaths()), "undeliver").text();
			}
		}
		if (spare != null && this.store.withData(List.of(spare)).isEmpty()) {
			host().delete("volumes", spare.name());
		}
		else if (spare != null) {
			output.accept("The data of the unfinished restore stays in the volume " + host().name() + "/" + spare.name()
					+ ", because somebody may have added to it: remove it if nobody needs it.");
		}
		host().delete("volumes", former.name());
	}

	private void putVolumesBack(VolumeDetails former, @Nullable VolumeDetails spare) {
		List<String> created = host().listVolumes()
			.stream()
			.filter((volume) -> volume.label(RequestId.LABEL).equals(this.swap.request()))
			.map(DockerObject::name)
			.filter(this.part.volumes()::containsKey)
			.toList();
		List<String> words = this.part.volumes()
			.keySet()
			.stream()
			.filter((name) -> created.contains(name) || this.part.replaced().contains(name))
			.flatMap((name) -> Stream.of(HostVolumes.folder(name), inside(former, name),
					(spare != null) ? inside(spare, name) : ""))
			.toList();
		if (!words.isEmpty()) {
			try (HelperContainer helper = this.store.openFolders(former)) {
				helper.open(words, "put_back").text();
			}
		}
		created.forEach((name) -> host().delete("volumes", name));
	}

	void confirm() {
		HelperContainer.removeAll(host(), this.swap.work());
		if (this.part.replaced().isEmpty()) {
			host().delete("volumes", former());
		}
	}

	private void checkUnused() {
		this.part.users(host().listContainers()).findFirst().ifPresent((row) -> {
			throw DataHost.refusal(row.name() + " uses data on " + host().name()
					+ " that a restore has to replace: stop that container");
		});
	}

	private HelperContainer openFolders(Stream<HelperContainer.Mount> more) {
		return HelperContainer.start(host(), this.swap.work(), "folders", Stream.of(more,
				Stream.of(new HelperContainer.Mount(former(), FORMER, true)),
				this.part.folders().values().stream().distinct().map((path) -> new MovedFolder(path, false).atTarget()))
			.flatMap(Function.identity())
			.toList());
	}

	private List<String> arguments(Collection<String> paths) {
		return MovedFolder.without(MovedFolder.treesOf(paths), this.part.left());
	}

	private static String inside(VolumeDetails unpacked, String volume) {
		return HostVolumes.folder(unpacked.name()) + "/" + HostVolumes.tree(volume);
	}

}
