package com.deblox.dockermod.features.updates;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.deblox.dockermod.base.client.ContainerDetails;
import com.deblox.dockermod.base.client.CreateRequest;
import com.deblox.dockermod.base.client.DaemonError;
import com.deblox.dockermod.base.client.EngineClient;
import com.deblox.dockermod.base.client.HostConfig;
import com.deblox.dockermod.base.client.ImageDetails;
import com.deblox.dockermod.base.engine.Caller;
import com.deblox.dockermod.base.engine.ErrorCode;
import com.deblox.dockermod.base.engine.RequestId;
import com.deblox.dockermod.base.labels.Labels;
import com.deblox.dockermod.base.labels.ReschedulePolicy;
import com.deblox.dockermod.base.labels.TemporaryName;
import com.deblox.dockermod.core.images.ComposeImage;
import com.deblox.dockermod.core.projects.Retirement;
import com.deblox.dockermod.core.recreation.ChangedFiles;
import com.deblox.dockermod.core.recreation.ContainerBuilder;
import com.deblox.dockermod.core.recreation.CopiedFiles;
import com.deblox.dockermod.core.recreation.CreateRecord;
import com.deblox.dockermod.core.recreation.CreateSpec;
import com.deblox.dockermod.core.recreation.ReplacesLabel;
import com.deblox.dockermod.core.recreation.SpecDiff;
import com.deblox.dockermod.core.recreation.SpecValue;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates the new container of one update, with a temporary name and no restart policy,
 * while the old one still runs.
 */
final class Replacement {

	private static final String IMAGE = "Image";

	private static final String HOST_CONFIG = "HostConfig";

	private static final String RESTART_POLICY = "RestartPolicy";

	private final EngineClient client;

	private final ContainerBuilder builder;

	private final ContainerDetails old;

	private final String name;

	private final SpecChange change;

	private final List<String> warnings = new ArrayList<>();

	private String doubts = "";

	Replacement(EngineClient client, ContainerDetails old, SpecChange change) {
		this.client = client;
		this.builder = new ContainerBuilder(client);
		this.old = old;
		this.name = old.name();
		this.change = change;
	}

	/**
	 * Creates the container, and compares it with the old one.
	 * @param runs whether the old one ran when the update began
	 * @param followers as in {@link ReplacesLabel}
	 * @throws DaemonError if there is no new container
	 */
	Recreation.Pair create(boolean runs, List<String> followers) {
		CreateRecord before = this.builder.describe(this.old, () -> ImageDefaults.of(this.old, this.client));
		ObjectNode spec = before.spec();
		ObjectNode asked = spec.deepCopy();
		this.change.apply(asked);
		checkOwner(asked);
		String imageName = new CreateRequest(asked).image();
		String reference = this.change.keepsImage() ? referenceToOwnImage(imageName) : imageName;
		ImageDetails image = this.client.image(reference);

		AmbiguousValues settled = AmbiguousValues.settle(before.doubts(), spec, image);
		dropLostSources(spec);
		SpecDiff differences = new SpecDiff(this.old, spec);
		ObjectNode unchanged = spec.deepCopy();
		this.change.apply(spec);
		ReschedulePolicy.followChange(this.old.config(), unchanged, spec);
		if (imageName.equals(before.image())) {
			ComposeImage.follow(this.old, spec, image, this.client);
		}
		this.doubts = settled.describe(this.name, spec);
		ReplacesLabel record = prepare(spec.put(IMAGE, reference), runs, followers);
		CreateRecord after = before.withImage(imageName, settled.open());
		String id = this.builder.create(TemporaryName.NEW.of(this.name), after);
		try {
			CopiedFiles files = this.builder.files(this.old, before, this.warnings::add);
			judge(differences.allow(spec).find(this.client.inspect(id)), files);
			fill(id, after, files);
			return new Recreation.Pair(id, record);
		}
		catch (RuntimeException ex) {
			this.client.removeWithVolumes(id);
			throw ex;
		}
	}

	/** Refuses a new owner, with which a user could take a container from a group. */
	private void checkOwner(JsonNode asked) {
		String owner = this.old.owner();
		if (!this.client.context().caller().isAdmin()
				&& !asked.path(SpecValue.LABELS).path(Caller.OWNER).asString("").equals(owner)) {
			throw new DaemonError(ErrorCode.FORBIDDEN.status(), this.name + " belongs to " + owner
					+ ", and an update cannot change that: leave the label " + Caller.OWNER + " as it is");
		}
	}

	private String referenceToOwnImage(String imageName) {
		if (this.client.findImageOf(this.old).isMissing()) {
			throw new DaemonError(ErrorCode.CONFLICT.status(), "The host has lost the image of " + this.name
					+ ", as it does when a build takes the tag: do not keep the image, and the container gets the new one");
		}
		return this.builder.referenceToImage(this.old, imageName);
	}

	/**
	 * Drops the removed containers from {@code VolumesFrom}. The new container loses no
	 * data, because the spec also lists their mounts.
	 */
	private void dropLostSources(ObjectNode spec) {
		if (spec.path(HOST_CONFIG).get("VolumesFrom") instanceof ArrayNode sources) {
			sources.removeIf((from) -> {
				String source = from.asString("").split(":", 2)[0];
				boolean isLost = this.client.find(source) == null;
				if (isLost) {
					this.warnings.add(this.name + " keeps the mounts of " + source
							+ ", but no longer names that container in VolumesFrom, because it is gone. "
							+ "Where that one mounted a subpath, this one now sees the whole volume.");
				}
				return isLost;
			});
		}
	}

	/** Writes what {@link RecreationRecovery} needs into the spec. */
	private ReplacesLabel prepare(ObjectNode spec, boolean runs, List<String> followers) {
		CreateSpec.exposeBoundPorts(spec);
		ObjectNode hostConfig = spec.withObjectProperty(HOST_CONFIG);
		if (new HostConfig(hostConfig).hasAutoRemove()) {
			throw new DaemonError(ErrorCode.BAD_REQUEST.status(),
					"A container with AutoRemove cannot be updated: leave the field out, or run the container anew");
		}
		ReplacesLabel record = new ReplacesLabel(this.old.id(), this.name, runs, this.old.restartPolicy(),
				hostConfig.path(RESTART_POLICY).deepCopy(), followers);
		record.write(spec);
		if (this.old.hasLabel(Labels.CONFIG_HASH) && !(this.change.env().isEmpty() && this.change.spec().isEmpty())) {
			spec.withObjectProperty(SpecValue.LABELS).put(Labels.EDITED, "true");
		}
		spec.withObjectProperty(SpecValue.LABELS).put(RequestId.LABEL, this.client.context().id().value());
		if (!this.client.context().caller().isAdmin()) {
			this.builder.removeDefaults(hostConfig);
		}
		hostConfig.set(RESTART_POLICY, Retirement.noRestart());
		return record;
	}

	private void judge(String settings, CopiedFiles files) {
		String lost = files.partial() ? "the files that were copied into it, which are more than " + ChangedFiles.MOST
				: "";
		SpecDiff.judge(this.name,
				Stream.of(settings, lost).filter((text) -> !text.isEmpty()).collect(Collectors.joining(", ")),
				this.change.acceptsDifferences(), this.warnings::add);
	}

	private void fill(String id, CreateRecord record, CopiedFiles files) {
		this.builder.copyFiles(files, this.old, id);
		if (!this.builder.complete(id, record, files) && record.hasOtherImageName()) {
			this.warnings.add("The node cannot store the record of " + this.name + ", which therefore names its image "
					+ "by its id. To update it later, name the image " + record.image() + ".");
		}
	}

	/**
	 * Returns the warning about the ambiguous values that the container keeps, or an
	 * empty string.
	 */
	String doubts() {
		return this.doubts;
	}

	List<String> warnings() {
		return Stream.concat(Stream.of(this.doubts), this.warnings.stream()).filter((text) -> !text.isEmpty()).toList();
	}

}
